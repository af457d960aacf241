package io.quorate.engine.internal.node;

import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.time.Env;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * What a node's wall clock said lately.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for operations.
 */
public final class NodeClock {

    public static final long UNKNOWN = 0;

    private static final long SAMPLE_GAP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Two refreshes of the ring, so that even an idle client knows the clocks. */
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(60);

    /** A slower reply says too little of when the clock was read. */
    private static final long MAX_REPLY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long ROUNDING_MS = 2;

    private final Env env;
    private volatile long heardNs;
    private long askedNs;
    private long nodeMs = UNKNOWN;
    private long ownMs;

    NodeClock(final Env env) {
        this.env = env;
        this.heardNs = env.nowNs() - SAMPLE_GAP_NS;
    }

    /** Takes the clock in a reply that has just arrived. */
    public void heard(final long wallMs, final long nowNs, final long replyNs) {
        if (nowNs - heardNs >= SAMPLE_GAP_NS && wallMs != UNKNOWN) {
            keep(wallMs, nowNs, replyNs);
        }
    }

    private synchronized void keep(final long wallMs, final long nowNs, final long replyNs) {
        final long aheadMs = replyNs > MAX_REPLY_NS ? latestMs(nowNs, env.wallMs()) - wallMs + ROUNDING_MS : -1;
        if (aheadMs >= 0 && aheadMs <= TimeUnit.NANOSECONDS.toMillis(replyNs) + 2 * ROUNDING_MS) {
            // It agrees with a better reading. Without that, sets would need two phases just when the nodes are behind.
            // A step of its clock within the reply's time shows only in the next quick reply.
            return;
        }
        nodeMs = wallMs;
        ownMs = env.wallMs();
        askedNs = nowNs - replyNs;
        heardNs = nowNs;
    }

    /** The latest that it can say now, or {@link #UNKNOWN}. {@code nowMs} is this client's wall clock. */
    public synchronized long latestMs(final long nowNs, final long nowMs) {
        final boolean isUsable = isKnown(nowNs, nowMs) && heardNs - askedNs <= MAX_REPLY_NS;
        return isUsable ? nodeMs + TimeUnit.NANOSECONDS.toMillis(nowNs - askedNs) : UNKNOWN;
    }

    /** How far it is ahead of this client's clock, or if negative behind. A slow reply makes it seem closer, never further. */
    public synchronized OptionalLong offsetMs() {
        final long lowestMs = nodeMs - ownMs;
        final long highestMs = lowestMs + TimeUnit.NANOSECONDS.toMillis(heardNs - askedNs);
        return isKnown(env.nowNs(), env.wallMs())
                ? OptionalLong.of(Math.max(lowestMs, Math.min(0, highestMs)))
                : OptionalLong.empty();
    }

    private boolean isKnown(final long nowNs, final long nowMs) {
        return nodeMs != UNKNOWN && nowNs - heardNs < MAX_AGE_NS && Clocks.haveKeptPace(nowMs - ownMs, nowNs - heardNs);
    }
}
