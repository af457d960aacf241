package io.quorate.jackson;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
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
    private final Map<Class<?>, ClassNames> names = new ConcurrentHashMap<>();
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

    /** The names of the class that an object was written from. */
    ClassNames namesOf(final Json.Fields fields) {
        final Object owner = fields.owner();
        return owner == null ? ClassNames.NONE : names.computeIfAbsent(owner.getClass(), this::inspectNames);
    }

    private ClassNames inspectNames(final Class<?> type) {
        if (!get(type).isBean()) {
            return ClassNames.NONE;
        }
        final Mapping.ReadNames read = mapping.namesReadBy(type);
        final Set<String> written = new HashSet<>();
        final Set<String> derived = new HashSet<>();
        for (final StoredClass.Property property : get(type).properties()) {
            written.add(property.name());
            if (property.field() == null
                    && !read.aliases().containsKey(property.name())
                    && !mayBeFilled(get(type), property)) {
                derived.add(property.name());
            }
        }
        final Map<String, String> ownNames = new HashMap<>();
        read.aliases().forEach((name, aliases) -> aliases.forEach(alias -> ownNames.put(alias, name)));
        return new ClassNames(written, derived, ownNames, read.ignored());
    }

    /** Jackson 2 reads a collection or a map through its getter, whatever its field is called. */
    private static boolean mayBeFilled(final StoredClass owner, final StoredClass.Property property) {
        return !owner.hidden().isEmpty()
                && property.getter() instanceof Method getter
                && (Collection.class.isAssignableFrom(getter.getReturnType())
                        || Map.class.isAssignableFrom(getter.getReturnType()));
    }

    /** Other names in JSON are keys of maps. Those are users' data, which no message may show. */
    boolean isProperty(final String name) {
        return properties.contains(name);
    }
}
