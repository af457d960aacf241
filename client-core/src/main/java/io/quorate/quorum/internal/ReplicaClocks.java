package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.Clocks;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of an atomic key's replicas in one phase. Only its replies count: an earlier reading would run on by the client's clock, which
 * may be the wrong one.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link Pairs}. <b>Allocation.</b> Only the result.
 */
final class ReplicaClocks {

    /** A smaller difference makes a TTL too little longer to be worth a wait. */
    private static final long TOLERANCE_MS = 250;

    private final long[] readingsMs = new long[OperationLimits.MAX_REPLICAS];
    private final long[] sortedMs = new long[OperationLimits.MAX_REPLICAS];
    private int heardMask;
    private long slowestMs;
    private long fastestMs;

    void clear() {
        heardMask = 0;
    }

    /** Takes the clock in a reply; 0 if the replica tells none. */
    void add(final int replica, final long wallMs) {
        if (wallMs != 0) {
            slowestMs = heardMask == 0 ? wallMs : Math.min(slowestMs, wallMs);
            fastestMs = heardMask == 0 ? wallMs : Math.max(fastestMs, wallMs);
            readingsMs[replica] = wallMs;
            heardMask |= 1 << replica;
        }
    }

    /** 0 if no replica has told its clock. */
    long slowestMs() {
        return heardMask == 0 ? 0 : slowestMs;
    }

    /** Whether they differ by more than the phase's time explains. Either may then be wrong, so a TTL would begin by the later, and end by the earlier. */
    boolean disagree(final long elapsedNs) {
        return heardMask != 0 && fastestMs - slowestMs > TimeUnit.NANOSECONDS.toMillis(elapsedNs) + TOLERANCE_MS;
    }

    /**
     * The cluster's time.
     *
     * @param held null unless replicas may have held the phase. It then counts as if all had just answered, or a TTL would grow by the wait
     * @param ownMs the client's clock at {@code askedNs}, which serves if no replica tells its own
     */
    Clocks result(
            final int majority,
            final @Nullable QueueAnswers held,
            final long ownMs,
            final long askedNs,
            final long nowNs) {
        if (heardMask == 0) {
            return new Clocks(ownMs, ownMs, askedNs, nowNs);
        }
        final long fromNs = held == null ? askedNs : nowNs - held.uncertainNs(heardMask, nowNs);
        int count = 0;
        for (int rest = heardMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            sortedMs[count++] = readingsMs[replica] + (held == null ? 0 : held.msSinceAnswer(replica, nowNs));
        }
        return new Clocks(
                Clocks.lowOf(sortedMs, count, majority), Clocks.highOf(sortedMs, count, majority), fromNs, nowNs);
    }
}
