package io.quorate.quorum.internal;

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

    long msSinceAnswer(final int replica, final long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(nowNs - arrivedNs[replica]);
    }

    /** How old the clocks of some replicas may be, once each is advanced by {@link #msSinceAnswer}. */
    long uncertainNs(final int replicas, final long nowNs) {
        long uncertainNs = 0;
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final long sinceNs = nowNs - arrivedNs[replica];
            uncertainNs = Math.max(uncertainNs, roundTripsNs[replica] + sinceNs % TimeUnit.MILLISECONDS.toNanos(1));
        }
        return uncertainNs;
    }
}
