package io.quorate.engine.internal.operation;

import io.quorate.time.Env;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The source of new versions: a logical clock whose timestamps are unique for its writer id.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None, except when the clock is replaced.
 */
public final class Stamps {

    private static final long US_PER_MS = 1_000;

    private final Env env;
    private final AtomicLong unfollowedCount = new AtomicLong();
    private volatile HybridLogicalClock clock;

    public Stamps(final Env env) {
        this.env = env;
        this.clock = newClock(env);
    }

    /** The clock for new writes. */
    public HybridLogicalClock clock() {
        return clock;
    }

    /** The timestamp of a write that begins now, by the given {@link #clock()}. */
    public long next(final HybridLogicalClock stamping) {
        final long wallUs = env.wallUs();
        return wallUs == Env.NO_MICROSECONDS ? stamping.next(env.wallMs()) : stamping.nextAtUs(wallUs);
    }

    /** The wall clock, in microseconds since 1970. */
    long wallUs() {
        final long wallUs = env.wallUs();
        return wallUs == Env.NO_MICROSECONDS ? env.wallMs() * US_PER_MS : wallUs;
    }

    /**
     * Whether nodes would refuse a version above a timestamp. To be asked before the clock advances: a time that they refuse would stay in it after
     * the wall clock has been corrected.
     */
    boolean isTooFarAhead(final long aboveTimestamp, final long wallUs, final long nodeWallMs) {
        final long aboveMs = HybridLogicalClock.wallMsOf(aboveTimestamp);
        final long ownMs = Math.max(wallUs / US_PER_MS, HybridLogicalClock.wallMsOf(clock.latest()));
        return aboveMs == HybridLogicalClock.MAX_WALL_MS
                || (nodeWallMs != 0 && Math.max(aboveMs, ownMs) - nodeWallMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS);
    }

    /**
     * Gives a write a version above a timestamp.
     *
     * <p>The clock does not follow one that is far ahead of the wall clock: if that version is wrong, the writes of all other keys would fail. But
     * the wall clock may be the wrong one, so the write goes on. It takes the next timestamp, and a writer id of its own, since another write may
     * take that timestamp too.
     *
     * @return whether the version is from the clock
     */
    boolean stamp(final PendingWrite write, final long aboveTimestamp, final long wallUs) {
        final HybridLogicalClock stamping = clock;
        if (Long.compareUnsigned(aboveTimestamp, stamping.latest()) <= 0
                || stamping.observe(aboveTimestamp, wallUs / US_PER_MS)) {
            write.version(stamping.nextAtUs(wallUs), stamping.writerId());
            return true;
        }
        write.version(aboveTimestamp + 1, stamping.writerId() + unfollowedCount.incrementAndGet());
        return false;
    }

    /**
     * Handles a version that nodes refused as too far ahead.
     *
     * <p>If this machine's wall clock now agrees with the nodes, it was wrong before and has been set back. The logical clock never goes back,
     * so all writes would be refused until real time catches up. So a new clock starts at the right time; its new writer id keeps its versions
     * distinct from the old ones.
     */
    void refused() {
        final HybridLogicalClock refused = clock;
        if (isAhead(refused)) {
            synchronized (this) {
                if (clock == refused) {
                    clock = newClock(env);
                }
            }
        }
    }

    private boolean isAhead(final HybridLogicalClock stamping) {
        return HybridLogicalClock.wallMsOf(stamping.latest()) - env.wallMs() > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    private static HybridLogicalClock newClock(final Env env) {
        final long random = env.random();
        return new HybridLogicalClock(random == 0 ? 1 : random);
    }
}
