package io.quorate.load.internal.cli.session;

import io.quorate.load.internal.trace.Action;
import io.quorate.load.internal.trace.Lengths;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.workload.Replay;
import io.quorate.target.Capabilities;
import io.quorate.target.Target;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a trace needs and a target lacks. TTLs are not among that: without them, values stay. */
final class TraceFit {

    /** The objects that generator and client keep for each key of a multi-get. */
    private static final int BYTES_PER_PART = 1_024;

    /** A client copies what it sends, into a buffer that grows by doubling. */
    private static final int COPIES = 2;

    /** The line, the value, and the buffers of a connection grow to the longest value. */
    static final long SHARED_COPIES = 8;

    private TraceFit() {}

    /** Returns why the heap is too small if the largest operations are in flight together, or null. */
    static @Nullable String heapProblem(
            final Replay replay, final boolean keepsValues, final int inFlight, final long heapBytes) {
        final Trace trace = replay.trace();
        final Lengths parts = trace.multiGetKeys();
        final long keyBytes =
                trace.keyLengths().sumOfGreatest((int) Math.min(Integer.MAX_VALUE, parts.sumOfGreatest(inFlight)));
        long neededBytes = parts.sumOfGreatest(inFlight) * BYTES_PER_PART + (1 + COPIES) * keyBytes;
        long maxBytes = neededBytes;
        String cause = "line " + parts.lineOfMax() + " has a multi-get of " + parts.max() + " keys";
        for (final Lengths values : keepsValues ? replay.valueLengths() : List.of(trace.writtenLengths())) {
            final long bytes =
                    keepsValues ? COPIES * values.sumOfGreatest(inFlight) + SHARED_COPIES * values.max() : values.max();
            neededBytes += bytes;
            if (bytes > maxBytes) {
                maxBytes = bytes;
                cause = "line " + values.lineOfMax() + " has a value of " + values.max() + " bytes";
            }
        }
        // The rest is for the check, and for the collector.
        neededBytes += neededBytes / 2;
        return neededBytes <= heapBytes
                ? null
                : String.format(
                        Locale.ROOT,
                        "%s; with %,d operations in flight, the replay needs %,d MiB, and the Java heap has %,d:"
                                + " raise -Xmx in QUORATE_JAVA_OPTS, or remove such lines",
                        cause,
                        inFlight,
                        (neededBytes >> 20) + 1,
                        heapBytes >> 20);
    }

    /**
     * Returns the first problem with its fix, or null.
     *
     * @param canBeBinary whether {@code --binary} lifts the target's limits
     */
    static @Nullable String problem(
            final Replay replay, final Target target, final String name, final boolean canBeBinary) {
        final Trace trace = replay.trace();
        final Capabilities can = target.capabilities();
        final Set<Action> actions = trace.counts().byAction().keySet();
        if (actions.contains(Action.DELETE) && !can.deletes()) {
            return "it has deletes, which " + name + " cannot do: remove their lines";
        }
        if (actions.contains(Action.MGET) && !target.hasMultiGets()) {
            return "it has multi-gets, which " + name + " cannot do: remove their lines";
        }
        final String fix = canBeBinary && !can.binary() ? ": add --binary" : ": remove such lines";
        if (trace.lineOfBinaryKey() > 0 && !can.binary()) {
            return "line " + trace.lineOfBinaryKey() + " has a key that is not printable ASCII, which " + name
                    + " does not take" + fix;
        }
        if (trace.keyLengths().max() > can.maxKeyBytes()) {
            return tooLong("key", trace.keyLengths(), name, can.maxKeyBytes()) + fix;
        }
        if (trace.keyLengths().max() + trace.keyPrefix().length() > can.maxKeyBytes()) {
            return tooLong(
                            "key",
                            trace.keyLengths(),
                            name,
                            can.maxKeyBytes() - trace.keyPrefix().length()) + " after the prefix " + trace.keyPrefix()
                    + fix + "; or add --overwrite, which replaces the values under the real names";
        }
        for (final Lengths values : replay.valueLengths()) {
            if (values.max() > can.maxValueBytes()) {
                return tooLong("value", values, name, can.maxValueBytes()) + fix;
            }
        }
        return null;
    }

    private static String tooLong(final String what, final Lengths lengths, final String name, final int most) {
        return "line " + lengths.lineOfMax() + " has a " + what + " of " + lengths.max() + " bytes, and " + name
                + " takes at most " + most;
    }
}
