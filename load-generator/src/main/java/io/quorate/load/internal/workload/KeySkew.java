package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceKeys;
import io.quorate.load.internal.trace.TraceReader;
import java.util.Arrays;
import org.agrona.collections.Int2IntCounterMap;

/**
 * How unevenly a load uses its keys, as counted, not as configured.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Shares from 0 to 1; NaN of no operations.
 *
 * @param operations how many operations were counted
 * @param distinct how many keys they use
 * @param hottestKeyShare which part of them goes to the most used key; 0 if there are none
 * @param hottestPercentShare which part of them goes to the most used hundredth of the keys, rounded up to whole keys
 */
public record KeySkew(long operations, int distinct, double hottestKeyShare, double hottestPercentShare) {

    private static final double HUNDREDTH = 0.01;

    /**
     * Counts the keys of a load without making it; takes some 100 ns for each operation and memory for each key that is used.
     *
     * @param operations how many of them, from the first on
     */
    public static KeySkew of(final Workload workload, final long operations) {
        final Replay replay = workload.replay();
        if (replay != null) {
            return of(replay.trace(), Math.min(operations, replay.trace().operations()));
        }
        final Int2IntCounterMap uses = new Int2IntCounterMap(0);
        final PlannedOperation operation = workload.newOutline();
        for (long i = 0; i < operations; i++) {
            workload.outline(i, operation);
            // The drawn key of a create only chooses its shard.
            uses.incrementAndGet(operation.type() == OperationType.CREATE ? ~(int) i : operation.keyIndex());
        }
        return of(uses, operations, workload.maxKeys(operations));
    }

    private static KeySkew of(final Trace trace, final long operations) {
        final Int2IntCounterMap uses = new Int2IntCounterMap(0);
        try (TraceReader reader = trace.read()) {
            for (long i = 0; i < operations && reader.next(); i++) {
                final long hash = reader.keyHash(0);
                final int index = trace.keys().indexOf(hash);
                uses.incrementAndGet(index == TraceKeys.NOT_SAMPLED ? (int) hash | Integer.MIN_VALUE : index);
            }
        }
        return of(uses, operations, uses.size());
    }

    private static KeySkew of(final Int2IntCounterMap uses, final long operations, final int keys) {
        final int[] sorted = new int[uses.size()];
        final int[] filled = new int[1];
        uses.forEach((key, count) -> sorted[filled[0]++] = count);
        Arrays.sort(sorted);
        final int hundredth = (int) Math.ceil(HUNDREDTH * keys);
        return new KeySkew(
                operations, sorted.length, share(sorted, 1, operations), share(sorted, hundredth, operations));
    }

    private static double share(final int[] sorted, final int keys, final long operations) {
        long uses = 0;
        for (int i = Math.max(0, sorted.length - keys); i < sorted.length; i++) {
            uses += sorted[i];
        }
        return (double) uses / operations;
    }
}
