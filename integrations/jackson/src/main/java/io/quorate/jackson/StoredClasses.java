package io.quorate.jackson;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes that one codec has met.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StoredClasses {

    private final Mapping<?> mapping;
    private final Map<Class<?>, StoredClass> known = new ConcurrentHashMap<>();

    StoredClasses(final Mapping<?> mapping) {
        this.mapping = mapping;
    }

    StoredClass get(final Class<?> type) {
        final StoredClass stored = known.get(type);
        return stored != null ? stored : known.computeIfAbsent(type, this::inspect);
    }

    private StoredClass inspect(final Class<?> type) {
        try {
            return StoredClass.of(type, mapping.gettersOf(type), mapping.hasKotlinModule());
        } catch (final IOException | RuntimeException e) {
            // Jackson has no serializer for the class, so a property's own serializer writes it, or none.
            return StoredClass.of(type, null, false);
        }
    }

    /** Other names in JSON are keys of maps. Those are users' data, which no message may show. */
    boolean isProperty(final String name) {
        return known.values().stream().anyMatch(stored -> stored.hasProperty(name));
    }
}
