package io.quorate.load.internal.cli.run;

import io.quorate.load.internal.trace.Action;
import io.quorate.load.internal.trace.Lengths;
import io.quorate.load.internal.trace.OperationCounts;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceKeys;
import io.quorate.load.internal.workload.Replay;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reports what a trace holds, and what of it was not replayed as it was recorded. It tells of all shards together.
 *
 * @param hasTtls whether the target has TTLs
 */
record TraceReport(Replay replay, boolean hasTtls, boolean isChecked) {

    /** The member of {@code run.json}. */
    static final String MEMBER = "trace";

    private Trace trace() {
        return replay.trace();
    }

    /** For the summary. */
    List<String> lines() {
        final TraceKeys keys = trace().keys();
        final String about = keys.oneIn() == 1 ? "" : "about ";
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "trace (%s): %,d operations on %s%,d keys, of which %s%,d are read before they are written; puts of %,d bytes",
                trace().format(),
                trace().operations(),
                about,
                keys.all(),
                about,
                keys.allReadFirst(),
                trace().writtenLengths().sum()));
        lines.add("  replayed: " + names(named -> named.action() != null));
        final String skipped = names(named -> named.action() == null);
        if (!skipped.isEmpty()) {
            lines.add("  NOT replayed, without a counterpart: " + skipped);
        }
        notes().forEach(note -> lines.add("  " + note));
        return lines;
    }

    private String names(final Predicate<OperationCounts.Named> isShown) {
        return trace().counts().byName().stream()
                .filter(isShown)
                .map(named -> String.format(Locale.ROOT, "%,d %s%s", named.count(), named.name(), sentAs(named)))
                .collect(Collectors.joining(", "));
    }

    private static String sentAs(final OperationCounts.Named named) {
        final Action action = named.action();
        return action == null || label(action).equals(named.name()) ? "" : " as " + label(action);
    }

    private static String label(final Action action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    private List<String> notes() {
        final List<String> notes = new ArrayList<>();
        if (!trace().keyPrefix().isEmpty()) {
            notes.add("all keys have the prefix " + trace().keyPrefix()
                    + " to keep them apart from the target's own data");
        }
        if (trace().expiringPuts() > 0 && !hasTtls) {
            notes.add(String.format(
                    Locale.ROOT,
                    "%s no TTLs: %,d puts lose theirs, and their values stay",
                    replay.needsPlainKeys()
                            ? "the options for consistency and quorums need plain keys, which have"
                            : "the target has",
                    trace().expiringPuts()));
        }
        if (trace().writtenLengths().unknown() > 0) {
            notes.add(String.format(
                    Locale.ROOT,
                    "%,d puts have no size, and take that of --value-size",
                    trace().writtenLengths().unknown()));
        }
        if (isChecked && trace().keys().oneIn() > 1) {
            notes.add(String.format(
                    Locale.ROOT,
                    "the check covers a sample of 1 in %,d keys, %,d in all; for more, raise -Xmx in QUORATE_JAVA_OPTS",
                    trace().keys().oneIn(),
                    trace().keys().sampled()));
        }
        notes.addAll(trace().notes());
        return notes;
    }

    /** For {@code run.json}. */
    Map<String, Object> members() {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("format", trace().format());
        members.put("operations", trace().operations());
        members.put(
                "byName",
                trace().counts().byName().stream().map(TraceReport::members).toList());
        members.put("keys", trace().keys().all());
        members.put("keyPrefix", trace().keyPrefix());
        members.put("keysReadFirst", trace().keys().allReadFirst());
        members.put("sampleOneIn", trace().keys().oneIn());
        members.put("keyBytes", members(trace().keyLengths()));
        members.put("putBytes", members(trace().writtenLengths()));
        members.put("putsWithTtl", trace().expiringPuts());
        members.put("ttlsReplayed", trace().expiringPuts() > 0 && hasTtls);
        members.put("notes", notes());
        return members;
    }

    private static Map<String, Object> members(final OperationCounts.Named named) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", named.name());
        members.put("count", named.count());
        if (named.action() != null) {
            members.put("sentAs", label(Objects.requireNonNull(named.action())));
        }
        return members;
    }

    private static Map<String, Object> members(final Lengths lengths) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("sum", lengths.sum());
        members.put("min", Math.min(lengths.min(), lengths.max()));
        members.put("max", lengths.max());
        return members;
    }
}
