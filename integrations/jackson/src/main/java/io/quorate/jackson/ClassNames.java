package io.quorate.jackson;

import java.util.Map;
import java.util.Set;

/**
 * What a class makes of the names in a stored object.
 *
 * @param written the names of its properties, which it may leave out while they are empty
 * @param derived those of them that it computes, and does not read
 * @param aliases the property's own name for each alias
 * @param dropped the names in its {@code @JsonIgnoreProperties}
 */
record ClassNames(Set<String> written, Set<String> derived, Map<String, String> aliases, Set<String> dropped) {

    /** Those of a map, and of a class with a serializer of its own. */
    static final ClassNames NONE = new ClassNames(Set.of(), Set.of(), Map.of(), Set.of());

    String ownNameOf(final String name) {
        return written.contains(name) ? name : aliases.getOrDefault(name, name);
    }

    boolean knows(final String name, final Json.Fields base) {
        return base.containsKey(name) || written.contains(name) || dropped.contains(name);
    }

    boolean isDropped(final String name) {
        return dropped.contains(name) && !written.contains(name);
    }

    boolean holdsState(final String name) {
        return !derived.contains(name) && !isDropped(name);
    }
}
