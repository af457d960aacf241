package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.TimeUnit;

/**
 * What replicas have said of their queues in one queued prepare, and when.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link Pairs}.
 */
final class QueueAnswers {
    private final long[] arrivedNs = new long[OperationLimits.MAX_REPLICAS];
    private final long[] roundTripsNs = new long[OperationLimits.MAX_REPLICAS];
    private final long[] lastTimestamps = new long[OperationLimits.MAX_REPLICAS];
    private int marks;
    private long roundTripNs;

    void clear() {
        marks = 0;
        roundTripNs = 0;
    }

    /** Returns whether the replica has promised. */
    boolean add(final int replica, final ReplicaReply reply, final long askedNs, final long nowNs) {
        arrivedNs[replica] = nowNs;
        roundTripsNs[replica] = TurnFields.withoutHold(reply, nowNs - askedNs);
        roundTripNs = Math.max(roundTripNs, roundTripsNs[replica]);
        lastTimestamps[replica] = reply.timestamp();
        marks |= TurnFields.marksOf(reply);
        return (TurnFields.marksOf(reply) & TurnFields.PROMISED) != 0;
    }

    int marks() {
        return marks;
    }

    /** The longest so far, without its hold. */
    long roundTripNs() {
        return roundTripNs;
    }

    /** The highest of a timestamp and the ends of some replicas' queues, as far as a ballot can follow them. */
    long lastTimestamp(final long atLeast, final int replicas, final long latestMs) {
        long last = atLeast;
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            final long told = lastTimestamps[Integer.numberOfTrailingZeros(rest)];
            last = Long.compareUnsigned(told, last) > 0 && HybridLogicalClock.wallMsOf(told) <= latestMs ? told : last;
        }
        return last;
    }

    /** The clocks as if all replicas had just answered, and held nothing. Otherwise a TTL would grow by the wait. */
    Clocks clocks(final long[] clocksMs, final int replicas, final long nowNs) {
        final long[] advancedMs = new long[Integer.bitCount(replicas)];
        long uncertainNs = 0;
        int count = 0;
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final long sinceNs = nowNs - arrivedNs[replica];
            advancedMs[count++] = clocksMs[replica] + TimeUnit.NANOSECONDS.toMillis(sinceNs);
            uncertainNs = Math.max(uncertainNs, roundTripsNs[replica] + sinceNs % TimeUnit.MILLISECONDS.toNanos(1));
        }
        return Clocks.ofFirst(count, advancedMs, nowNs - uncertainNs, nowNs);
    }
}
