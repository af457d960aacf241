package io.quorate.thread.internal;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long the owner of some state has made no progress. It adds up the watchdog's planned pauses instead
 * of reading a clock, so a pause of the whole process, however long, counts as one of them.
 *
 * <p><b>Threads.</b> The watchdog's. <b>Allocation.</b> None.
 */
public final class StallWatch {
    /** A false alarm costs little: it moves work elsewhere, and ends only calls that are overdue. */
    private static final long STUCK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Ownership ownership;
    private @Nullable Thread owner;
    private int progress;
    private long stalledNs;

    public StallWatch(final Ownership ownership) {
        this.ownership = ownership;
    }

    /** Compares with the last check, and updates {@link Ownership#isStuck}. */
    public void check(final long pauseNs) {
        final Thread ownerNow = ownership.owner();
        final int progressNow = ownership.progress();
        stalledNs = ownerNow != null && ownerNow == owner && progressNow == progress ? stalledNs + pauseNs : 0;
        owner = ownerNow;
        progress = progressNow;
        // In between, the mark may come from another client of the same transport.
        if ((stalledNs == 0 || isStuck()) && ownership.isStuck() != isStuck()) {
            ownership.markStuck(isStuck());
        }
    }

    public boolean isStuck() {
        return stalledNs >= STUCK_NS;
    }

    public long stalledNs() {
        return stalledNs;
    }

    /** The thread that has stalled; there must be one. */
    public Thread thread() {
        return Objects.requireNonNull(owner);
    }
}
