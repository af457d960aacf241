package io.quorate.rocksdb.internal.database;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One kind of work that waits for the disk. It is stalled if some is in flight, and none has ended for {@link #STALL_TICKS} ticks.
 *
 * <p>It counts ticks, and reads no clock, so that a pause of the whole process is no stall.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free, but only one thread ticks.
 */
public final class DiskWork {
    /** A tick takes a second. */
    public static final int STALL_TICKS = 30;

    private static final long NOT_STALLED = -1;

    private final String name;
    private final AtomicLong begunCount = new AtomicLong();
    private final AtomicLong endedCount = new AtomicLong();

    /** The count of ends at which it has stalled. So the stall is over with the next end, and not only with the next tick. */
    private volatile long stalledAtCount = NOT_STALLED;

    private long seenCount;
    private int ticksInFlight;

    /** The name is a noun with its article, such as "a write". */
    public DiskWork(final String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** {@link #end} must follow, whatever happens. */
    public void begin() {
        begunCount.incrementAndGet();
    }

    public void end() {
        endedCount.incrementAndGet();
    }

    public void tick() {
        final long ended = endedCount.get();
        final boolean isInFlight = begunCount.get() != ended;
        ticksInFlight = isInFlight ? (ended == seenCount ? Math.min(ticksInFlight, STALL_TICKS) : 0) + 1 : 0;
        seenCount = ended;
        // The work may have begun just before the first of these ticks.
        stalledAtCount = ticksInFlight > STALL_TICKS ? ended : NOT_STALLED;
    }

    public boolean isStalled() {
        return stalledAtCount == endedCount.get();
    }
}
