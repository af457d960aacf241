package io.quorate.jackson;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a reader has skipped of a stored value, by comparing that with its base: what the reader writes of it unchanged.
 *
 * <p>A name that the base lacks may still have been read: as an alias, by a setter without a getter, or with a value that is not written. Jackson does not
 * tell. So the name is given a value that fits no property. If the reader's result stays the same, it skips that name.
 */
final class SkippedProperties {

    /** Reads a changed base. */
    interface Reader {
        boolean readsAsBase(byte[] json);
    }

    /** Which values keep their stored form, where the reader writes another. */
    enum Forms {
        /** Also an unknown constant that is read as a default, or the name of an unknown subtype. */
        OF_ALL_VALUES,
        OF_NUMBERS
    }

    /** The property that holds an object, and the object's names, stand for its class. */
    private record Candidate(String name, String holder, int names) {}

    private static final Object MISFIT = List.of(List.of("?"), "?");

    /** Each reads the whole value, on a thread that the client needs. */
    private static final int MAX_PROBES = 256;

    private final Object stored;
    private final Object base;
    private final Reader reader;
    private final Predicate<String> isProperty;
    private final FleetingNames fleeting;
    private final Origins origins;
    private final Map<Candidate, Boolean> isSkipped = new HashMap<>();
    private final Set<Candidate> open = new LinkedHashSet<>();
    private Forms forms = Forms.OF_NUMBERS;
    private int probes;

    SkippedProperties(
            final Object stored,
            final Object base,
            final Reader reader,
            final Predicate<String> isProperty,
            final FleetingNames fleeting) {
        this.stored = stored;
        this.base = base;
        this.reader = reader;
        this.isProperty = isProperty;
        this.fleeting = fleeting;
        this.origins = new Origins(fleeting);
    }

    /** The base with the skipped properties, and with the stored forms of its values. Its lists keep their order. */
    Object addedToBase(final Forms kind) throws IOException {
        forms = kind;
        while (true) {
            open.clear();
            final Object kept = walk(stored, base, "", Set.of());
            if (open.isEmpty()) {
                return kept;
            }
            // The next walk also looks below the aliases that this finds.
            judge(List.copyOf(open));
        }
    }

    private void judge(final List<Candidate> candidates) throws IOException {
        if (++probes > MAX_PROBES) {
            throw new UnknownPlaceException(
                    List.of(), "is stored with too many names that its class does not write, to tell which it skips");
        }
        final boolean areSkipped = reader.readsAsBase(Json.write(walk(stored, base, "", Set.copyOf(candidates))));
        if (areSkipped || candidates.size() == 1) {
            candidates.forEach(candidate -> isSkipped.put(candidate, areSkipped));
        } else {
            judge(candidates.subList(0, candidates.size() / 2));
            judge(candidates.subList(candidates.size() / 2, candidates.size()));
        }
    }

    /** With {@code probed} names, the result is the base and their misfits alone. */
    private Object walk(
            final @Nullable Object from, final Object to, final String holder, final Set<Candidate> probed) {
        if (from instanceof Json.Fields storedFields && to instanceof Json.Fields fields) {
            return walk(storedFields, fields, holder, probed);
        }
        if (from instanceof List<?> storedList && to instanceof List<?> list && !from.equals(to)) {
            final List<@Nullable Object> elements = origins.ofElements(storedList, list);
            final List<Object> kept = new ArrayList<>();
            for (int i = 0; i < list.size(); i++) {
                kept.add(walk(elements.get(i), list.get(i), holder, probed));
            }
            if (storedList.size() > list.size()) {
                judgeEnd(kept, holder, probed);
            }
            return kept;
        }
        if (from == null || !probed.isEmpty() || !Json.isScalar(to) || from.equals(to)) {
            return to;
        }
        return (forms == Forms.OF_ALL_VALUES && !fleeting.contains(holder)) || Origins.isRounding(from, to) ? from : to;
    }

    /** A set merges elements, but a class that is written as an array skips those of a newer one. */
    private void judgeEnd(final List<Object> list, final String holder, final Set<Candidate> probed) {
        final Candidate end = new Candidate("", holder, 0);
        final Boolean verdict = isSkipped.get(end);
        if (probed.contains(end)) {
            list.add(MISFIT);
        } else if (verdict == null) {
            open.add(end);
        } else if (verdict) {
            throw new UnknownPlaceException(List.of(holder), "is stored with more elements than its class reads");
        }
    }

    private Json.Fields walk(
            final Json.Fields from, final Json.Fields to, final String holder, final Set<Candidate> probed) {
        final Json.Fields added = new Json.Fields();
        final List<Object> renamed = new ArrayList<>();
        final int storedNames = from.keySet().hashCode();
        final int writtenNames = to.keySet().hashCode();
        from.forEach((name, value) -> {
            if (to.containsKey(name)) {
                return;
            }
            // A class that leaves nulls out writes other names for each object.
            final Candidate candidate =
                    new Candidate(name, holder, Json.NULL.equals(value) ? storedNames : writtenNames);
            final Boolean verdict = isSkipped.get(candidate);
            if (probed.contains(candidate)) {
                added.put(name, MISFIT);
            } else if (verdict == null) {
                open.add(candidate);
            } else if (!verdict) {
                renamed.add(value);
            } else if (probed.isEmpty()) {
                added.put(name, value);
            }
        });
        final List<String> unstored =
                to.keySet().stream().filter(name -> !from.containsKey(name)).toList();
        final List<@Nullable Object> aliases =
                origins.closest(renamed, unstored.stream().map(to::get).toList());
        final Json.Fields kept = new Json.Fields();
        int next = 0;
        for (final Map.Entry<String, Object> field : to.entrySet()) {
            final Object origin = from.containsKey(field.getKey()) ? from.get(field.getKey()) : aliases.get(next++);
            kept.put(
                    field.getKey(),
                    walk(origin, field.getValue(), isProperty.test(field.getKey()) ? field.getKey() : holder, probed));
        }
        kept.putAll(added);
        return kept;
    }
}
