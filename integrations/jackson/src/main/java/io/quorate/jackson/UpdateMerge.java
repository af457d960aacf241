package io.quorate.jackson;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries what a reader has skipped over to the result of an update.
 *
 * <p>An object under a name keeps what was skipped there. An element of a list has no name, so it is known only by being unchanged. A changed element looks
 * just like another one in its place, which must not get the skipped properties of the first.
 */
final class UpdateMerge {

    static final String PROBLEM =
            "has a changed element with stored properties that its class skips, and their place cannot be told";

    /** A part of the base that has left its place. {@code list} is the list that has lost it or one of its owners, if any has. */
    private record Gone(
            Object base,
            Object kept,
            List<String> path,
            @Nullable Object list) {}

    private final List<Gone> gone = new ArrayList<>();
    private final Map<Object, List<Gone>> goneByValue = new HashMap<>();
    private final List<Runnable> arrivals = new ArrayList<>();
    private final Set<Object> listsWithNewObjects = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Set<String>> namesOfNewObjects = new HashSet<>();
    private final Set<Object> placed = Collections.newSetFromMap(new IdentityHashMap<>());
    /** How much more often an object is an element than before. */
    private final Map<Object, Integer> joinedLists = new HashMap<>();

    private final List<Runnable> undoings = new ArrayList<>();
    private final List<Object> root = new ArrayList<>();
    private final Object wholeBase;
    private final Object wholeKept;
    private final FleetingNames fleeting;

    /** {@code kept} is {@code base} with what {@link SkippedProperties} has added. */
    UpdateMerge(final Object base, final Object kept, final FleetingNames fleeting) {
        this.wholeBase = base;
        this.wholeKept = kept;
        this.fleeting = fleeting;
    }

    /** Changes {@code next}, and returns the result. Call it once. */
    Object into(final Object next) {
        root.add(next);
        countElements(wholeBase, -1);
        countElements(next, 1);
        merge(wholeBase, wholeKept, next, List.of(), result -> root.set(0, result));
        // Only now is it known what may have moved, also between lists.
        arrivals.forEach(Runnable::run);
        refuseIfUnplaced();
        return result();
    }

    Object result() {
        return root.get(0);
    }

    /**
     * Puts the base's elements back where they were known only apart from fleeting values. They were unchanged if the result still reads the same.
     *
     * @return whether there were any
     */
    boolean undoFleetingChanges() {
        undoings.forEach(Runnable::run);
        return !undoings.isEmpty();
    }

    private void countElements(final Object tree, final int step) {
        for (final Object child : Json.childrenOf(tree)) {
            if (tree instanceof List<?> list && child instanceof Json.Fields && !isTypeWrapper(list)) {
                joinedLists.merge(child, step, Integer::sum);
            }
            countElements(child, step);
        }
    }

    @SuppressWarnings("unchecked") // the lists of a tree hold any part
    private void merge(
            final Object base,
            final Object kept,
            final Object next,
            final List<String> path,
            final Consumer<Object> place) {
        if (base.equals(next)) {
            place.accept(kept);
        } else if (base instanceof Json.Fields from && next instanceof Json.Fields to && !hasLeftAList(to, path)) {
            noteChange(from, kept, to, path);
            mergeFields(from, (Json.Fields) kept, to, path);
        } else if (base instanceof List<?> from && next instanceof List<?> to) {
            mergeLists(from, (List<?>) kept, (List<Object>) to, path);
        } else {
            if (!(base instanceof Json.Literal)) {
                leave(base, kept, path, null);
            }
            arrivals.add(() -> arrive(next, path, place));
        }
    }

    private boolean hasLeftAList(final Json.Fields next, final List<String> path) {
        return !path.isEmpty() && joinedLists.getOrDefault(next, 0) < 0;
    }

    /** An object under a name may have been replaced instead of changed. That matters if a list is part of the exchange. */
    private void noteChange(
            final Json.Fields base, final Object kept, final Json.Fields next, final List<String> path) {
        if (path.isEmpty()) {
            return;
        }
        if (joinedLists.getOrDefault(base, 0) > 0 && Json.countNames(kept) > Json.countNames(base)) {
            throw new UnknownPlaceException(path, PROBLEM);
        }
        if (next.entrySet().stream()
                .anyMatch(field -> Json.isScalar(field.getValue())
                        && !fleeting.contains(field.getKey())
                        && !field.getValue().equals(base.get(field.getKey())))) {
            namesOfNewObjects.add(Set.copyOf(next.keySet()));
        }
    }

    private void mergeFields(
            final Json.Fields base, final Json.Fields kept, final Json.Fields next, final List<String> path) {
        for (final Map.Entry<String, Object> field : List.copyOf(next.entrySet())) {
            final String name = field.getKey();
            final Object before = base.get(name);
            if (before == null) {
                arrivals.add(() -> arrive(field.getValue(), below(path, name), field::setValue));
            } else {
                merge(before, kept.getOrDefault(name, before), field.getValue(), below(path, name), field::setValue);
            }
        }
        kept.forEach((name, value) -> {
            final Object before = base.get(name);
            if (before == null) {
                next.putIfAbsent(name, value);
            } else if (!next.containsKey(name)) {
                leave(before, value, below(path, name), null);
            }
        });
    }

    private void mergeLists(final List<?> base, final List<?> kept, final List<Object> next, final List<String> path) {
        if (isTypeWrapper(base) && isTypeWrapper(next) && base.get(0).equals(next.get(0))) {
            merge(base.get(1), kept.get(1), next.get(1), path, result -> next.set(1, result));
            return;
        }
        final Map<Object, List<Object>> twins = new HashMap<>();
        final Map<Object, Deque<Object>> left = new HashMap<>();
        for (int i = 0; i < base.size(); i++) {
            twins.computeIfAbsent(base.get(i), element -> new ArrayList<>()).add(kept.get(i));
        }
        twins.forEach((element, forms) -> left.put(element, new ArrayDeque<>(forms)));
        final List<Integer> unmatched = new ArrayList<>();
        for (int i = 0; i < next.size(); i++) {
            final Deque<Object> forms = left.get(next.get(i));
            if (forms != null && !forms.isEmpty()) {
                next.set(i, forms.remove());
            } else {
                unmatched.add(i);
            }
        }
        for (final int index : mergeRewritten(left, next, unmatched, path)) {
            arrivals.add(() -> {
                if (!arrive(next.get(index), path, result -> next.set(index, result))) {
                    listsWithNewObjects.add(base);
                }
            });
        }
        left.forEach((element, forms) -> {
            final List<Object> all = twins.getOrDefault(element, List.of());
            if (!forms.isEmpty() && forms.size() < all.size()) {
                requireOneForm(all, path);
            }
            forms.forEach(form -> leave(element, form, path, base));
        });
    }

    /** Two writes of an unchanged element may differ in fleeting values, and in the order of sets. Returns the indexes that are still unmatched. */
    private List<Integer> mergeRewritten(
            final Map<Object, Deque<Object>> left,
            final List<Object> next,
            final List<Integer> unmatched,
            final List<String> path) {
        final Map<Object, List<Object>> alike = new HashMap<>();
        left.forEach((element, forms) -> forms.forEach(
                form -> alike.computeIfAbsent(fleeting.lastingLeavesOf(element), leaves -> new ArrayList<>())
                        .add(element)));
        final List<Integer> rest = new ArrayList<>();
        final Map<Object, List<Integer>> arrived =
                unmatched.stream().collect(Collectors.groupingBy(index -> fleeting.lastingLeavesOf(next.get(index))));
        arrived.forEach((leaves, indexes) -> {
            final List<Object> bases = alike.getOrDefault(leaves, List.of());
            final Deque<Object> forms = bases.size() == 1 && indexes.size() == 1 ? left.get(bases.get(0)) : null;
            if (forms != null
                    && bases.get(0) instanceof Json.Fields base
                    && next.get(indexes.get(0)) instanceof Json.Fields element
                    && Json.countNames(forms.element()) > Json.countNames(base)) {
                mergeFields(base, (Json.Fields) forms.remove(), element, path);
                undoings.add(() -> next.set(indexes.get(0), base));
            } else {
                rest.addAll(indexes);
            }
        });
        return rest;
    }

    /** With {@code WRAPPER_ARRAY} and default typing, Jackson writes a value behind the name of its type. */
    private static boolean isTypeWrapper(final List<?> list) {
        return list.size() == 2 && list.get(0) instanceof String && !(list.get(1) instanceof String);
    }

    private void leave(final Object base, final Object kept, final List<String> path, final @Nullable Object list) {
        final Gone part = new Gone(base, kept, path, list);
        gone.add(part);
        goneByValue.computeIfAbsent(keyOf(base, path), key -> new ArrayList<>()).add(part);
        if (base instanceof Json.Fields fields && kept instanceof Json.Fields whole) {
            fields.forEach((name, value) -> leave(value, whole.getOrDefault(name, value), below(path, name), list));
        } else if (base instanceof List<?> elements && kept instanceof List<?> whole) {
            for (int i = 0; i < elements.size(); i++) {
                leave(elements.get(i), whole.get(i), path, list == null ? base : list);
            }
        }
    }

    /** Gives a new part what its equal has left elsewhere. Returns false if it is, or holds, an object that no equal has left. */
    @SuppressWarnings("unchecked") // the lists of a tree hold any part
    private boolean arrive(final Object next, final List<String> path, final Consumer<Object> place) {
        final List<Gone> equals = goneByValue.get(keyOf(next, path));
        if (equals != null) {
            if (placed.add(equals)) {
                requireOneForm(equals.stream().map(Gone::kept).toList(), path);
                equals.forEach(part -> markPlaced(part.kept()));
            }
            place.accept(equals.get(0).kept());
            return true;
        }
        if (next instanceof Json.Fields fields) {
            namesOfNewObjects.add(fields.keySet());
            fields.entrySet().forEach(field -> arrive(field.getValue(), below(path, field.getKey()), field::setValue));
            return false;
        }
        boolean isKnown = true;
        for (int i = 0; next instanceof List<?> elements && i < elements.size(); i++) {
            final int index = i;
            isKnown &= arrive(elements.get(i), path, result -> ((List<Object>) elements).set(index, result));
        }
        return isKnown;
    }

    /** A value that is equal by chance under another name has not moved. */
    private static Object keyOf(final Object part, final List<String> path) {
        return Json.isScalar(part) && !path.isEmpty() ? List.of(part, path.get(path.size() - 1)) : part;
    }

    private void markPlaced(final Object part) {
        placed.add(part);
        Json.childrenOf(part).forEach(this::markPlaced);
    }

    private static void requireOneForm(final List<Object> forms, final List<String> path) {
        if (forms.size() > 1 && forms.stream().map(Json::leavesOf).distinct().count() > 1) {
            throw new UnknownPlaceException(path, PROBLEM);
        }
    }

    /** Without a new object that it could have become, an element was removed, and its properties go with it. */
    private void refuseIfUnplaced() {
        final Map<Set<String>, Boolean> hasLikeness = new HashMap<>();
        for (final Gone part : gone) {
            if (part.list() != null
                    && part.base() instanceof Json.Fields base
                    && ((Json.Fields) part.kept()).size() > base.size()
                    && !placed.contains(part.kept())
                    && (listsWithNewObjects.contains(part.list())
                            || hasLikeness.computeIfAbsent(base.keySet(), this::resemblesANewObject))) {
                throw new UnknownPlaceException(part.path(), PROBLEM);
            }
        }
    }

    /** The names of one class vary if it leaves nulls out. */
    private boolean resemblesANewObject(final Set<String> names) {
        return namesOfNewObjects.stream()
                .anyMatch(other -> other.equals(names)
                        || 2 * other.stream().filter(names::contains).count() > Math.min(names.size(), other.size()));
    }

    private static List<String> below(final List<String> path, final String name) {
        final List<String> longer = new ArrayList<>(path);
        longer.add(name);
        return longer;
    }
}
