package io.quorate.jackson;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The names whose values in JSON say nothing about the stored state: derived properties, and those that each write changes, as a random IV does. */
final class FleetingNames {

    private final StoredClasses classes;
    private final Set<Object> unstable = new HashSet<>();
    private final Map<String, Boolean> isDerived = new HashMap<>();

    /** {@code first} and {@code second} are two writes of the same stored value. */
    FleetingNames(final StoredClasses classes, final Object first, final Object second) {
        this.classes = classes;
        if (!first.equals(second)) {
            final Map<Json.Leaf, Integer> again = Json.leavesOf(second);
            Json.leavesOf(first).forEach((leaf, count) -> {
                if (leaf.parent() != null && !count.equals(again.get(leaf))) {
                    unstable.add(leaf.parent().value());
                }
            });
        }
    }

    boolean contains(final String name) {
        return unstable.contains(name) || isDerived.computeIfAbsent(name, classes::isDerived);
    }

    /** What tells a part from others, whatever the order of its sets. */
    Map<Json.Leaf, Integer> lastingLeavesOf(final Object tree) {
        final Map<Json.Leaf, Integer> leaves = Json.leavesOf(tree);
        leaves.keySet()
                .removeIf(leaf ->
                        leaf.parent() != null && contains((String) leaf.parent().value()));
        return leaves;
    }
}
