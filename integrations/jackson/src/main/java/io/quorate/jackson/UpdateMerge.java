package io.quorate.jackson;

import io.quorate.jackson.Json.Fields;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies an update to the stored JSON, by the rules of {@code docs/json.md}. JSON has no identity, so nobody can tell a changed object from another one in
 * its place. Therefore what a class does not know stays only in parts that are unchanged, and in the root.
 *
 * <p>A null stands for a property that is absent.
 */
final class UpdateMerge {

    private static final String CHANGED =
            "has changed, but is stored with properties, elements or constants that its class does not read";
    private static final String COPIED =
            "equals a part that is stored with more than its class reads, and may be a copy of it";

    private final StoredClasses classes;
    private final Reading reading;
    private final Object root;
    private final boolean writesDefaults;
    private final Set<Object> incomplete = new HashSet<>();
    private final List<String> path = new ArrayList<>();

    /** {@code root} is the object that the base was written from. {@code writesDefaults}: a changed object gets the properties that it was stored without. */
    UpdateMerge(final StoredClasses classes, final Reading reading, final Object root, final boolean writesDefaults) {
        this.classes = classes;
        this.reading = reading;
        this.root = root;
        this.writesDefaults = writesDefaults;
    }

    Object of(final Object stored, final Object base, final Object next) {
        reading.addIncomplete(stored, base, incomplete);
        if (base instanceof Fields to && stored instanceof Fields from && next instanceof Fields changed) {
            return mergeFields(from, to, changed, true);
        }
        // Jackson may write a value behind the name of its type.
        if (stored instanceof List<?> from
                && base instanceof List<?> to
                && next instanceof List<?> changed
                && List.of(2, 2, 2).equals(List.of(from.size(), to.size(), changed.size()))
                && isRoot(to.get(1))) {
            return List.of(
                    mergePart(from.get(0), to.get(0), changed.get(0)),
                    mergePart(from.get(1), to.get(1), changed.get(1)));
        }
        return mergePart(stored, base, next);
    }

    @SuppressWarnings("ReferenceEquality") // an equal object may be a part of the value
    private boolean isRoot(final Object base) {
        return base instanceof Fields fields && fields.owner() == root;
    }

    private Object mergePart(final @Nullable Object stored, final @Nullable Object base, final Object next) {
        final boolean isEqual = next.equals(base);
        // The order of a map's keys may be what has changed.
        if (stored != null && isEqual && next.toString().equals(String.valueOf(base))) {
            return stored;
        }
        if (stored instanceof Fields from && base instanceof Fields to && next instanceof Fields changed) {
            require(isEqual || !incomplete.contains(next), incomplete.contains(base) ? CHANGED : COPIED);
            return mergeFields(from, to, changed, isRoot(base));
        }
        if (stored instanceof List<?> from && base instanceof List<?> to && next instanceof List<?> changed) {
            require(isEqual || !incomplete.contains(next), incomplete.contains(base) ? CHANGED : COPIED);
            return mergeLists(from, to, changed);
        }
        requireReplaceable(stored, base);
        requireNoCopy(next);
        return next;
    }

    private Fields mergeFields(final Fields stored, final Fields base, final Fields next, final boolean isRoot) {
        final ClassNames names = classes.namesOf(base);
        final Map<String, String> storedNames = new HashMap<>();
        final Fields merged = new Fields(null);
        for (final String storedName : stored.keySet()) {
            final String name = names.ownNameOf(storedName);
            require(isRoot || names.knows(name, base), CHANGED);
            if (!names.isDropped(name)) {
                storedNames.put(name, storedName);
            }
            // The class has not seen it, or leaves it out as it is.
            if (!names.isDropped(name) && !base.containsKey(name) && !next.containsKey(name)) {
                merged.put(storedName, stored.get(storedName));
            }
        }
        final Set<String> all = new LinkedHashSet<>(next.keySet());
        all.addAll(base.keySet());
        for (final String name : all) {
            final Object before = storedNames.containsKey(name) ? stored.get(storedNames.get(name)) : null;
            final Object after = next.get(name);
            final int depth = path.size();
            if (names.written().contains(name)) {
                path.add(name);
            }
            if (names.derived().contains(name)) {
                merged.compute(name, (key, none) -> after);
            } else if (after == null) {
                requireReplaceable(before, base.get(name));
            } else if (after.equals(base.get(name)) && before != null) {
                merged.put(storedNames.getOrDefault(name, name), mergePart(before, base.get(name), after));
            } else if (!after.equals(base.get(name)) || writesDefaults) {
                merged.put(name, mergePart(before, base.get(name), after));
            }
            path.subList(depth, path.size()).clear();
        }
        return names.written().isEmpty() ? merged : merged.inOrderOf(stored);
    }

    private List<Object> mergeLists(final List<?> stored, final List<?> base, final List<?> next) {
        final @Nullable Object[] elements = reading.storedElementsOf(stored, base);
        if (elements == null) {
            throw new UnsafeUpdateException(path, CHANGED);
        }
        final Map<Object, Deque<Integer>> left = new HashMap<>();
        for (int i = 0; i < base.size(); i++) {
            left.computeIfAbsent(base.get(i), element -> new ArrayDeque<>()).add(i);
        }
        final List<Object> merged = new ArrayList<>();
        for (final Object element : next) {
            final Deque<Integer> equals = left.get(element);
            final Integer index = equals == null ? null : equals.poll();
            merged.add(
                    index == null
                            ? mergePart(null, null, element)
                            : mergePart(elements[index], base.get(index), element));
        }
        // An element that has gone may have been changed, or moved elsewhere.
        left.forEach((element, indexes) -> require(indexes.isEmpty() || !incomplete.contains(element), CHANGED));
        return merged;
    }

    /** A scalar is replaced on purpose. */
    private void requireReplaceable(final @Nullable Object stored, final @Nullable Object base) {
        require(stored == null || Json.isScalar(stored) || reading.isWhole(stored, base), CHANGED);
    }

    private void requireNoCopy(final Object next) {
        require(!incomplete.contains(next), COPIED);
        Json.childrenOf(next).forEach(this::requireNoCopy);
    }

    private void require(final boolean isSafe, final String problem) {
        if (!isSafe) {
            throw new UnsafeUpdateException(path, problem);
        }
    }
}
