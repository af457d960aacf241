package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.Clocks;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of an atomic key's replicas in one phase. Of two that disagree, either may be wrong, so a TTL would begin by the later one and end
 * by the earlier one. What the other replicas have said lately settles that without a wait.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link Pairs}. <b>Allocation.</b> Only the result.
 */
final class ReplicaClocks {

    /** A smaller difference makes a TTL too little longer to be worth a further clock. */
    private static final long TOLERANCE_MS = 20;

    private final long[] readingsMs = new long[OperationLimits.MAX_REPLICAS];
    private final @Nullable Clocks[] recalled = new Clocks[OperationLimits.MAX_REPLICAS];
    private final long[] lowsMs = new long[OperationLimits.MAX_REPLICAS];
    private final long[] highsMs = new long[OperationLimits.MAX_REPLICAS];
    private int heardMask;
    private int recalledMask;
    private long slowestMs;
    private long fastestMs;

    void clear() {
        heardMask = 0;
        recalledMask = 0;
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

    /**
     * Recalls the clocks of the replicas that have not answered, if those that have disagree by more than the phase's time explains.
     *
     * @return bit mask of the replicas whose clocks are needed, and not known
     */
    int consult(final int replicaCount, final long elapsedNs, final Effects out) {
        if (heardMask == 0 || fastestMs - slowestMs <= TimeUnit.NANOSECONDS.toMillis(elapsedNs) + TOLERANCE_MS) {
            return 0;
        }
        final int silent = ((1 << replicaCount) - 1) & ~heardMask;
        for (int rest = silent & ~recalledMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            recalled[replica] = out.recentClockOf(replica);
            recalledMask |= recalled[replica] == null ? 0 : 1 << replica;
        }
        return silent & ~recalledMask;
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
        for (int rest = heardMask | recalledMask; rest != 0; rest &= rest - 1, count++) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if ((heardMask & 1 << replica) != 0) {
                lowsMs[count] = readingsMs[replica] + (held == null ? 0 : held.msSinceAnswer(replica, nowNs));
                highsMs[count] = lowsMs[count];
            } else {
                final Clocks recent = Objects.requireNonNull(recalled[replica]);
                lowsMs[count] = recent.earliestMs(nowNs);
                highsMs[count] = recent.latestMs(fromNs);
            }
        }
        return new Clocks(
                Clocks.lowOf(lowsMs, count, majority), Clocks.highOf(highsMs, count, majority), fromNs, nowNs);
    }
}
