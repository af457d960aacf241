package io.quorate.jackson;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes that one codec has met.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StoredClasses {

    private final Mapping<?> mapping;
    private final Map<Class<?>, StoredClass> known = new ConcurrentHashMap<>();
    private final Set<String> properties = ConcurrentHashMap.newKeySet();

    StoredClasses(final Mapping<?> mapping) {
        this.mapping = mapping;
    }

    StoredClass get(final Class<?> type) {
        final StoredClass stored = known.get(type);
        return stored != null ? stored : known.computeIfAbsent(type, this::inspect);
    }

    private StoredClass inspect(final Class<?> type) {
        try {
            final StoredClass stored = StoredClass.of(type, mapping.gettersOf(type), mapping.hasKotlinModule());
            stored.properties().forEach(property -> properties.add(property.name()));
            return stored;
        } catch (final IOException | RuntimeException e) {
            // Jackson has no serializer for the class, so a property's own serializer writes it, or none.
            return StoredClass.of(type, null, false);
        }
    }

    /** Whether the name belongs only to getters that show no state of their own. */
    boolean isDerived(final String name) {
        boolean isDerived = false;
        for (final StoredClass stored : known.values()) {
            for (final StoredClass.Property property : stored.properties()) {
                if (property.name().equals(name)) {
                    if (property.field() != null || !stored.hidden().isEmpty()) {
                        return false;
                    }
                    isDerived = true;
                }
            }
        }
        return isDerived;
    }

    /** Other names in JSON are keys of maps. Those are users' data, which no message may show. */
    boolean isProperty(final String name) {
        return properties.contains(name);
    }
}
