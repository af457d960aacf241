package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.TimeUnit;

/**
 * How long a key's queue takes, and how much of it a call with too little time skips.
 *
 * <p>Ballots follow the clocks, so the age of the last ballot that was served is its client's wait. A call that cannot wait so long
 * takes an earlier ballot. Replicas sort that like any other. The call still waits for half of its time, which leaves turns to the others.
 */
final class QueueDelay {

    private static final int LONGEST_SKIP_TIMEOUTS = 8;
    private static final int MARGIN_SHARE = 8;

    private long delayNs;

    void clear() {
        delayNs = 0;
    }

    /** {@code endTimestamp} is that of the queue's end. */
    void observe(final Version served, final long endTimestamp, final KeyEffects out) {
        final long endMs = Math.max(HybridLogicalClock.wallMsOf(endTimestamp), out.wallMs());
        delayNs = served.equals(Version.NONE) ? 0 : TimeUnit.MILLISECONDS.toNanos(endMs - Ballots.wallMsOf(served));
    }

    /** How much earlier than the queue's end a ballot should be. One that has lost may have been too early, so the next skips less. */
    long skipNs(final long leftNs, final long timeoutNs, final int losses) {
        if (delayNs <= leftNs - leftNs / MARGIN_SHARE) {
            return 0;
        }
        final long longestNs = Math.min(Ballots.LONGEST_SKIP_NS, LONGEST_SKIP_TIMEOUTS * timeoutNs);
        return losses > 1
                ? 0
                : Math.max(0, Math.min(delayNs - (losses == 0 ? leftNs / 2 : leftNs - leftNs / 4), longestNs));
    }
}
