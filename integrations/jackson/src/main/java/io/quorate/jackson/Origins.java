package io.quorate.jackson;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tells from which stored parts a reader has made the parts that it writes. A set has another order than the stored list, and an alias another name. */
final class Origins {

    /** A leaf that more parts share tells little, and would make the search quadratic. */
    private static final int MOST_CANDIDATES = 32;

    private final FleetingNames fleeting;

    Origins(final FleetingNames fleeting) {
        this.fleeting = fleeting;
    }

    /** For each written element the stored one, or null. */
    List<@Nullable Object> ofElements(final List<?> stored, final List<?> written) {
        if (stored.size() == 1 && written.size() == 1) {
            return new ArrayList<>(stored);
        }
        final List<Set<Json.Leaf>> from = leavesOf(stored);
        final List<Set<Json.Leaf>> to = leavesOf(written);
        // Skipped properties, defaults and rounded numbers are on only one side, and tell nothing.
        final Set<Json.Leaf> shared = from.stream().flatMap(Set::stream).collect(Collectors.toCollection(HashSet::new));
        shared.retainAll(to.stream().flatMap(Set::stream).collect(Collectors.toSet()));
        from.forEach(leaves -> leaves.retainAll(shared));
        to.forEach(leaves -> leaves.retainAll(shared));
        if (from.size() == to.size()
                && IntStream.range(0, to.size()).allMatch(i -> to.get(i).containsAll(from.get(i)))) {
            return new ArrayList<>(stored);
        }
        final Map<Set<Json.Leaf>, Deque<Object>> byLeaves = new LinkedHashMap<>();
        for (int i = 0; i < stored.size(); i++) {
            byLeaves.computeIfAbsent(from.get(i), leaves -> new ArrayDeque<>()).add(stored.get(i));
        }
        final List<@Nullable Object> origins = new ArrayList<>();
        final List<Integer> unplaced = new ArrayList<>();
        final Map<Set<Json.Leaf>, Object> taken = new HashMap<>();
        for (int i = 0; i < written.size(); i++) {
            final Object origin =
                    byLeaves.getOrDefault(to.get(i), new ArrayDeque<>()).poll();
            origins.add(origin);
            if (origin == null) {
                unplaced.add(i);
            } else {
                taken.put(to.get(i), origin);
            }
        }
        final List<Object> left =
                byLeaves.values().stream().flatMap(Deque::stream).toList();
        final List<@Nullable Object> closest =
                closest(left, unplaced.stream().map(written::get).toList());
        for (int i = 0; i < unplaced.size(); i++) {
            origins.set(unplaced.get(i), closest.get(i));
        }
        taken.forEach((leaves, twin) -> {
            if (byLeaves.getOrDefault(leaves, new ArrayDeque<>()).stream()
                    .anyMatch(
                            other -> other instanceof Json.Fields && !other.equals(twin) && !closest.contains(other))) {
                throw new UnknownPlaceException(
                        List.of(), "has a set that merges stored elements which differ only in what its class skips");
            }
        });
        return origins;
    }

    /** For each written part the stored one that has most in common with it, or null. */
    List<@Nullable Object> closest(final List<?> stored, final List<?> written) {
        final List<@Nullable Object> origins = new ArrayList<>(Collections.nCopies(written.size(), null));
        if (stored.isEmpty()) {
            return origins;
        }
        final List<Set<Json.Leaf>> from = leavesOf(stored);
        final List<Set<Json.Leaf>> to = leavesOf(written);
        // That both are objects is no likeness.
        to.forEach(leaves -> leaves.removeIf(leaf -> leaf.parent() == null && leaf.value() == Json.Fields.class));
        final Map<Json.Leaf, Set<Integer>> free = new HashMap<>();
        for (int j = 0; j < stored.size(); j++) {
            for (final Json.Leaf leaf : from.get(j)) {
                free.computeIfAbsent(leaf, any -> new LinkedHashSet<>()).add(j);
            }
        }
        final Set<Integer> untaken =
                IntStream.range(0, stored.size()).boxed().collect(Collectors.toCollection(LinkedHashSet::new));
        for (int i = 0; i < written.size(); i++) {
            int best = -1;
            long most = 0;
            final Set<Integer> candidates = new TreeSet<>();
            untaken.stream().limit(MOST_CANDIDATES).forEach(candidates::add);
            to.get(i).forEach(leaf -> free.getOrDefault(leaf, Set.of()).stream()
                    .limit(MOST_CANDIDATES)
                    .forEach(candidates::add));
            for (final int j : candidates) {
                final long common = isRounding(stored.get(j), written.get(i))
                        ? 1
                        : from.get(j).stream().filter(to.get(i)::contains).count();
                best = common > most ? j : best;
                most = Math.max(most, common);
            }
            if (best >= 0) {
                final int taken = best;
                untaken.remove(taken);
                from.get(best)
                        .forEach(leaf -> Objects.requireNonNull(free.get(leaf)).remove(taken));
                origins.set(i, stored.get(best));
            }
        }
        return origins;
    }

    /** Whether both are numbers, and the written one is the stored one in another form or with fewer digits. */
    static boolean isRounding(final Object stored, final Object written) {
        return stored instanceof Json.Literal from
                && written instanceof Json.Literal to
                && from.value() instanceof BigDecimal exact
                && to.value() instanceof BigDecimal rounded
                && (exact.floatValue() == rounded.floatValue()
                        || Math.abs(exact.doubleValue() - rounded.doubleValue())
                                < Math.pow(10, -new BigDecimal(to.text()).scale()));
    }

    private List<Set<Json.Leaf>> leavesOf(final List<?> trees) {
        return trees.stream()
                .map(tree -> fleeting.lastingLeavesOf(tree).keySet())
                .toList();
    }
}
