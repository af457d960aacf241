package io.quorate.engine.internal.operation;

import io.quorate.time.Env;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * The source of new versions: a logical clock whose timestamps are unique for its writer id.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None, except when the clock is replaced.
 */
public final class Stamps {

    private final Env env;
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

    /** A version for a write that begins later; null if the clock cannot get above the given timestamp. */
    public @Nullable Version newVersion(final long aboveTimestamp) {
        final HybridLogicalClock stamping = clock;
        return stamping.observe(aboveTimestamp, env.wallMs()) ? new Version(next(stamping), stamping.writerId()) : null;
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
