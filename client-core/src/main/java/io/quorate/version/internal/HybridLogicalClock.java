package io.quorate.version.internal;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A hybrid logical clock: its timestamps follow wall time, never repeat and never go back, even if the wall clock jumps.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free.
 *
 * <p><b>Units.</b> A timestamp has milliseconds since 1970 in its upper 48 bits and a counter in its lower 16, and is compared <b>unsigned</b>.
 * The caller passes in the wall time.
 *
 * <p><b>Allocation.</b> None.
 *
 * <p><b>Errors.</b> A wall time outside 48 bits is refused. At the end of the range, {@link #next(long)} throws instead of wrapping around.
 *
 * <p><b>Guarantee.</b> Every result of {@code next} is higher than all earlier results, and higher than every timestamp that
 * {@link #observe(long, long)} has followed.
 *
 * <p>{@link #nextAtUs} puts the microsecond into the counter's upper 10 bits, so that writers with good clocks keep their order within a
 * millisecond. With {@link #next}, in each millisecond the counter starts at a value derived from the writer id, in the lower half of its range, so that different writers
 * rarely produce the same timestamp. An overflow carries into the milliseconds.
 *
 * <p>Source: Kulkarni, Demirbas, Madappa, Avva, Leone: <i>Logical Physical Clocks and Consistent Snapshots in Globally Distributed
 * Databases</i>, 2014.
 */
public final class HybridLogicalClock {
    /** Default limit for how far a followed timestamp may be ahead of the wall clock, in milliseconds. */
    public static final long DEFAULT_MAX_AHEAD_MS = 10_000;

    /** Highest wall time in a timestamp, in milliseconds since 1970: the year 10889. */
    public static final long MAX_WALL_MS = (1L << 48) - 1;

    /** Highest counter in a timestamp. */
    public static final int MAX_COUNTER = (1 << 16) - 1;

    private static final int COUNTER_BITS = 16;
    private static final long LAST_TIMESTAMP = -1L;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
    private static final int START_BITS = COUNTER_BITS - 1;
    private static final int US_PER_MS = 1_000;
    /** The counter's bits that order timestamps within a microsecond. The other ten hold the microsecond. */
    private static final int SUB_US_BITS = 6;

    private static final VarHandle LATEST = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "latest", VarHandle.class, HybridLogicalClock.class, long.class);

    @SuppressWarnings("unused") // written through LATEST
    private volatile long latest;

    private final long writerId;
    private final long startCounter;
    private final long maxAheadMs;

    /**
     * Creates a clock that follows timestamps up to {@link #DEFAULT_MAX_AHEAD_MS} ahead.
     *
     * @param writerId id of the writer that uses this clock
     */
    public HybridLogicalClock(final long writerId) {
        this(writerId, DEFAULT_MAX_AHEAD_MS);
    }

    /**
     * Creates a clock with another limit for timestamps that it follows.
     *
     * @param writerId id of the writer that uses this clock
     * @param maxAheadMs how far a followed timestamp may be ahead of wall time, in milliseconds, 0 to {@link #MAX_WALL_MS}
     * @throws IllegalArgumentException if {@code maxAheadMs} is out of range
     */
    public HybridLogicalClock(final long writerId, final long maxAheadMs) {
        if (maxAheadMs < 0 || maxAheadMs > MAX_WALL_MS) {
            throw new IllegalArgumentException("maxAheadMs=" + maxAheadMs + " must be 0 to " + MAX_WALL_MS);
        }
        // The multiplication spreads similar ids over the upper bits; the unsigned shift keeps the result in the lower
        // half of the range.
        this.writerId = writerId;
        this.startCounter = (writerId * GOLDEN_RATIO) >>> (Long.SIZE - START_BITS);
        this.maxAheadMs = maxAheadMs;
    }

    /**
     * Creates a new timestamp.
     *
     * @param wallMs wall time now, 0 to {@link #MAX_WALL_MS}
     * @return a timestamp higher (unsigned) than every one returned or followed before
     * @throws IllegalArgumentException if {@code wallMs} is out of range
     * @throws IllegalStateException if no higher timestamp exists
     */
    public long next(final long wallMs) {
        checkWallMs(wallMs);
        return nextFrom((wallMs << COUNTER_BITS) | startCounter);
    }

    /**
     * Creates a new timestamp that also holds the microsecond.
     *
     * @param wallUs wall time now, in microseconds since 1970
     * @return a timestamp higher (unsigned) than every one returned or followed before
     * @throws IllegalArgumentException if {@code wallUs} is out of range
     * @throws IllegalStateException if no higher timestamp exists
     */
    public long nextAtUs(final long wallUs) {
        final long wallMs = Math.floorDiv(wallUs, US_PER_MS);
        checkWallMs(wallMs);
        final long microsecond = wallUs - wallMs * US_PER_MS;
        return nextFrom((wallMs << COUNTER_BITS)
                | (microsecond << SUB_US_BITS)
                | (startCounter >>> (COUNTER_BITS - SUB_US_BITS)));
    }

    private long nextFrom(final long byWallClock) {
        while (true) {
            final long last = latest;
            final long candidate;
            if (Long.compareUnsigned(byWallClock, last) > 0) {
                candidate = byWallClock;
            } else if (last != LAST_TIMESTAMP) {
                candidate = last + 1;
            } else {
                throw new IllegalStateException("hybrid logical clock is exhausted: no timestamp is higher than "
                        + Long.toHexString(last) + " (hex)");
            }
            if (LATEST.compareAndSet(this, last, candidate)) {
                return candidate;
            }
        }
    }

    /**
     * Follows a timestamp from elsewhere, so that the next one from this clock is higher.
     *
     * @param timestamp the observed timestamp
     * @param wallMs wall time now, 0 to {@link #MAX_WALL_MS}
     * @return true if followed; false if ignored because it is too far ahead of {@code wallMs}
     * @throws IllegalArgumentException if {@code wallMs} is out of range
     */
    public boolean observe(final long timestamp, final long wallMs) {
        checkWallMs(wallMs);
        if (wallMsOf(timestamp) - wallMs > maxAheadMs) {
            return false;
        }
        while (true) {
            final long last = latest;
            if (Long.compareUnsigned(timestamp, last) <= 0 || LATEST.compareAndSet(this, last, timestamp)) {
                return true;
            }
        }
    }

    /** {@return the id of the writer that uses this clock} */
    public long writerId() {
        return writerId;
    }

    /** {@return the highest timestamp returned or followed so far, 0 before the first} */
    public long latest() {
        return latest;
    }

    /**
     * The wall time in a timestamp.
     *
     * @param timestamp any timestamp
     * @return milliseconds since 1970, 0 to {@link #MAX_WALL_MS}
     */
    public static long wallMsOf(final long timestamp) {
        return timestamp >>> COUNTER_BITS;
    }

    /**
     * The counter in a timestamp.
     *
     * @param timestamp any timestamp
     * @return the counter, 0 to {@link #MAX_COUNTER}
     */
    public static int counterOf(final long timestamp) {
        return (int) timestamp & MAX_COUNTER;
    }

    /**
     * Composes a timestamp.
     *
     * @param wallMs milliseconds since 1970, 0 to {@link #MAX_WALL_MS}
     * @param counter the counter, 0 to {@link #MAX_COUNTER}
     * @return the timestamp
     * @throws IllegalArgumentException if either is out of range
     */
    public static long of(final long wallMs, final int counter) {
        checkWallMs(wallMs);
        if (counter < 0 || counter > MAX_COUNTER) {
            throw new IllegalArgumentException("counter=" + counter + " must be 0 to " + MAX_COUNTER);
        }
        return (wallMs << COUNTER_BITS) | counter;
    }

    private static void checkWallMs(final long wallMs) {
        if (wallMs < 0 || wallMs > MAX_WALL_MS) {
            throw new IllegalArgumentException(
                    "wallMs=" + wallMs + " must be 0 to " + MAX_WALL_MS + ": set the machine's clock");
        }
    }
}
