package io.quorate.jackson;

import io.quorate.jackson.Comparison.Difference;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a value has survived being written and read. Neither the objects nor their JSON can tell that alone. Objects differ where a serializer leaves
 * something out on purpose. JSON differs where a serializer encrypts, or a property is derived from the time. So a loss is a difference that both show.
 */
final class RoundTrip<V> {

    private final Mapping<V> mapping;
    private final StoredClasses classes;
    private final Sameness sameness;

    RoundTrip(final Mapping<V> mapping, final StoredClasses classes) {
        this.mapping = mapping;
        this.classes = classes;
        this.sameness = new Sameness(classes);
    }

    /** What {@code back} has lost of {@code value}, which was written as {@code json}; null if nothing. */
    @Nullable
    Difference lossOf(final V value, final byte[] json, final V back) throws IOException {
        if (sameness.isObvious(value, back)) {
            return null;
        }
        final List<Difference> differences = new Comparison(classes).compare(List.of(value), List.of(back));
        if (differences.isEmpty()) {
            return null;
        }
        for (final Difference difference : differences) {
            if (difference.isLoss()) {
                return difference;
            }
        }
        final byte[] again = mapping.write(back);
        if (Arrays.equals(json, again)) {
            return null;
        }
        final Map<Json.Leaf, Integer> balance = Json.leavesOf(Json.parse(json));
        Json.leavesOf(Json.parse(again)).forEach((leaf, count) -> balance.merge(leaf, -count, Integer::sum));
        final Set<Json.@Nullable Leaf> places = new HashSet<>();
        for (final Map.Entry<Json.Leaf, Integer> leaf : balance.entrySet()) {
            final Json.Leaf place = leaf.getKey().parent();
            final Difference cause = leaf.getValue() != 0 && places.add(place) ? causeOf(place, differences) : null;
            if (cause != null) {
                return cause;
            }
        }
        return null;
    }

    /** Goes by names and not by whole paths, since JSON has more levels for maps and types, and fewer for unwrapped objects. */
    private @Nullable Difference causeOf(final Json.@Nullable Leaf place, final List<Difference> differences) {
        final Set<Object> names = new HashSet<>();
        String innermost = null;
        for (Json.Leaf each = place; each != null; each = each.parent()) {
            names.add(each.value());
            if (innermost == null && classes.isProperty((String) each.value())) {
                innermost = (String) each.value();
            }
        }
        Difference near = null;
        for (final Difference difference : differences) {
            final List<String> path = difference.path();
            if (!path.isEmpty() && names.containsAll(path)) {
                return difference;
            }
            if (innermost == null || path.isEmpty() || path.contains(innermost)) {
                near = Objects.requireNonNullElse(near, difference);
            }
        }
        return near;
    }
}
