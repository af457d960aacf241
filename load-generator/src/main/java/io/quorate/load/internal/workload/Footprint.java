package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Action;
import io.quorate.load.internal.trace.Lengths;
import io.quorate.load.internal.trace.Trace;
import java.util.stream.IntStream;

/**
 * About what a load leaves on its target, all shards together. Deletes and expiry are not counted on.
 *
 * @param keys how many it writes
 * @param bytes of those keys and their values
 */
public record Footprint(double keys, double bytes) {
    private static final int DRAWS = 10_000;
    private static final int LOCKS_AT_ONCE = 1_000;

    /** {@return that of a load with at most so many operations} */
    public static Footprint of(final Workload workload, final boolean isPreloaded, final long operations) {
        final Replay replay = workload.replay();
        if (replay != null) {
            return of(replay);
        }
        final PlannedOperation drawn = workload.newOutline();
        double puts = 0;
        double counts = 0;
        double creates = 0;
        for (int i = 0; i < DRAWS; i++) {
            workload.outline(i, drawn);
            puts += drawn.type().writesValue() && drawn.type().isOnValue() ? 1 : 0;
            creates += drawn.type() == OperationType.CREATE ? 1 : 0;
            counts += drawn.type().isOnCounter() || drawn.type() == OperationType.LIMIT ? 1 : 0;
        }
        final double scale = (double) operations / DRAWS;
        final double inserts = workload.maxKeys(DRAWS) - workload.keyCount();
        // How far a closed loop creates is unknown. The watch stops it before a server is full.
        final double created = operations == Long.MAX_VALUE ? 0 : creates * scale;
        final double plain = inserts * scale
                + created
                + (isPreloaded && workload.mix().hasPlainKeys()
                        ? workload.keyCount()
                        : Math.min(workload.keyCount(), (puts - inserts) * scale));
        final double keys = plain
                + Math.min(workload.keyCount(), counts * scale)
                + (workload.mix().includes(OperationType.LOCK) ? Math.min(workload.keyCount(), LOCKS_AT_ONCE) : 0);
        return new Footprint(keys, keys * workload.keySize() + plain * meanOf(workload.valueSizes()));
    }

    private static Footprint of(final Replay replay) {
        final Trace trace = replay.trace();
        final double first = replay.isPreloaded() ? trace.keys().allReadFirst() : 0;
        final double others = Math.min(
                trace.keys().all() - first, (double) trace.counts().byAction().getOrDefault(Action.PUT, 0L));
        final double unknown = meanOf(replay.otherSizes());
        final double written = meanOf(trace.writtenLengths(), unknown);
        final double keyBytes = trace.keyPrefix().length() + meanOf(trace.keyLengths(), 0);
        return new Footprint(
                first + others,
                (first + others) * keyBytes
                        + first * Math.max(written, meanOf(trace.firstLengths(), unknown))
                        + others * written);
    }

    /** {@return the mean length of a workload's values} */
    public static double meanValueBytes(final Workload workload) {
        final Replay replay = workload.replay();
        return replay == null
                ? meanOf(workload.valueSizes())
                : replay.valueLengths().stream()
                        .mapToDouble(lengths -> meanOf(lengths, meanOf(replay.otherSizes())))
                        .max()
                        .orElse(0);
    }

    private static double meanOf(final Lengths lengths, final double ofUnknown) {
        return (lengths.sum() + lengths.unknown() * ofUnknown) / Math.max(1, lengths.count() + lengths.unknown());
    }

    private static double meanOf(final ValueSizes sizes) {
        return IntStream.rangeClosed(1, DRAWS)
                .map(i -> sizes.of(Draws.mix(i)))
                .average()
                .orElseThrow();
    }
}
