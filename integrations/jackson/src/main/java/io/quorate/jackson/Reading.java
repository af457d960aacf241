package io.quorate.jackson;

import io.quorate.jackson.Json.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells what a class has read of a stored value, by comparing that with its <i>base</i>: the value decoded and encoded again. A part is <i>whole</i> if its
 * base lacks nothing that is stored, be it a name, an element or a constant.
 */
final class Reading {

    /** From the best to the worst. */
    private enum Match {
        WHOLE,
        LACKS_NAMES,
        DIFFERS
    }

    /** Keeps the search for an element linear. One that it does not find makes its list count as not whole. */
    private static final int MOST_CANDIDATES = 64;

    private final StoredClasses classes;
    /** The scalars of the base that each write changes, as a random IV does. */
    private final Set<Object> fleeting = Collections.newSetFromMap(new IdentityHashMap<>());

    /** {@code again} is a second write of the object that {@code base} was written from. */
    Reading(final StoredClasses classes, final Object base, final Object again) {
        this.classes = classes;
        noteFleeting(base, again);
    }

    private void noteFleeting(final Object base, final Object again) {
        if (Json.isScalar(base) && !base.equals(again)) {
            fleeting.add(base);
        }
        final Iterator<?> others = Json.childrenOf(again).iterator();
        Json.childrenOf(base).forEach(child -> noteFleeting(child, others.hasNext() ? others.next() : child));
    }

    boolean isWhole(final Object stored, final @Nullable Object base) {
        return match(stored, base) == Match.WHOLE;
    }

    private Match match(final Object stored, final @Nullable Object base) {
        if (stored instanceof Fields from && base instanceof Fields to) {
            return matchFields(from, to);
        }
        if (stored instanceof List<?> from && base instanceof List<?> to) {
            return pair(from, to, new Object[to.size()]);
        }
        final boolean isSame = Json.isEmpty(stored)
                ? Json.isEmpty(base) || fleeting.contains(base)
                : fleeting.contains(base) || Json.valueOf(stored).equals(Json.valueOf(base));
        return isSame ? Match.WHOLE : Match.DIFFERS;
    }

    private Match matchFields(final Fields stored, final Fields base) {
        final ClassNames names = classes.namesOf(base);
        Match worst = Match.WHOLE;
        for (final Map.Entry<String, Object> field : stored.entrySet()) {
            final String name = names.ownNameOf(field.getKey());
            if (!names.knows(name, base)) {
                worst = worse(worst, Match.LACKS_NAMES);
            } else if (names.holdsState(name)) {
                worst = worse(worst, match(field.getValue(), base.get(name)));
            }
        }
        return worst;
    }

    private static Match worse(final Match first, final Match second) {
        return first.compareTo(second) < 0 ? second : first;
    }

    /** For each element of the base the stored one, or null where the class has added one. Null if they do not surely correspond. */
    @Nullable
    Object @Nullable [] storedElementsOf(final List<?> stored, final List<?> base) {
        final @Nullable Object[] elements = new Object[base.size()];
        return pair(stored, base, elements) == Match.DIFFERS ? null : elements;
    }

    /** Two elements correspond if they agree in all that the class knows. A set has another order than the stored list. */
    private Match pair(final List<?> stored, final List<?> base, final @Nullable Object[] elements) {
        Match worst = stored.size() == base.size() ? Match.WHOLE : Match.DIFFERS;
        for (int i = 0; worst != Match.DIFFERS && i < base.size(); i++) {
            worst = worse(worst, match(stored.get(i), base.get(i)));
        }
        if (worst != Match.DIFFERS) {
            stored.toArray(elements);
            return worst;
        }
        final Map<Object, Set<Integer>> free = new HashMap<>();
        for (int i = 0; i < base.size(); i++) {
            free.computeIfAbsent(base.get(i), key -> new LinkedHashSet<>()).add(i);
        }
        final List<Object> unequal = new ArrayList<>();
        for (final Object element : stored) {
            final Iterator<Integer> equals =
                    free.getOrDefault(element, Set.of()).iterator();
            if (equals.hasNext()) {
                elements[equals.next()] = element;
                equals.remove();
            } else {
                unequal.add(element);
            }
        }
        return pairUnequal(unequal, base, elements);
    }

    private Match pairUnequal(final List<?> stored, final List<?> base, final @Nullable Object[] elements) {
        final List<String> keyNames = keyNamesOf(stored, base);
        final Map<Object, Set<Integer>> free = new HashMap<>();
        for (int i = 0; i < base.size(); i++) {
            if (elements[i] == null) {
                free.computeIfAbsent(keyOf(base.get(i), keyNames), key -> new LinkedHashSet<>())
                        .add(i);
            }
        }
        Match worst = Match.WHOLE;
        for (int i = 0; worst != Match.DIFFERS && i < stored.size(); i++) {
            final Iterator<Integer> candidates =
                    free.getOrDefault(keyOf(stored.get(i), keyNames), Set.of()).iterator();
            Match found = Match.DIFFERS;
            for (int tries = 0; found == Match.DIFFERS && tries < MOST_CANDIDATES && candidates.hasNext(); tries++) {
                final int index = candidates.next();
                found = match(stored.get(i), base.get(index));
                if (found != Match.DIFFERS) {
                    elements[index] = stored.get(i);
                    candidates.remove();
                }
            }
            worst = worse(worst, found);
        }
        return worst;
    }

    /** The names under which every object of both lists has a lasting scalar. */
    private List<String> keyNamesOf(final List<?> stored, final List<?> base) {
        final Set<String> names =
                new HashSet<>(!base.isEmpty() && base.get(0) instanceof Fields first ? first.keySet() : Set.of());
        for (final List<?> list : List.of(stored, base)) {
            for (final Object element : list) {
                names.removeIf(name -> element instanceof Fields fields
                        && (!Json.isScalar(fields.get(name))
                                || fleeting.contains(fields.get(name))
                                || !classes.namesOf(fields).holdsState(name)));
            }
        }
        return new ArrayList<>(names);
    }

    private static Object keyOf(final Object element, final List<String> names) {
        if (element instanceof Fields fields) {
            return names.stream().map(name -> Json.valueOf(fields.get(name))).toList();
        }
        return element instanceof List<?> list ? list.size() : Json.valueOf(element);
    }

    /** Adds the objects and lists of the base that are not known to be whole. {@code stored} is null if its stored form cannot be told. */
    void addIncomplete(final @Nullable Object stored, final Object base, final Set<Object> parts) {
        if (Json.isScalar(base) || List.of().equals(base) || (stored != null && isWhole(stored, base))) {
            return;
        }
        parts.add(base);
        if (stored instanceof Fields from && base instanceof Fields to) {
            from.forEach((name, value) ->
                    addIncomplete(value, to.getOrDefault(classes.namesOf(to).ownNameOf(name), Json.NULL), parts));
            return;
        }
        final @Nullable Object[] elements =
                stored instanceof List<?> from && base instanceof List<?> to ? storedElementsOf(from, to) : null;
        int index = 0;
        for (final Object child : Json.childrenOf(base)) {
            addIncomplete(elements == null ? null : elements[index++], child, parts);
        }
    }
}
