package io.quorate.time;

/**
 * The only source of time, random numbers and timer wake-ups for a client or a node. Simulations replace it.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks: it waits a bounded time for the timer thread.
 *
 * <p><b>Units.</b> Compare {@code Ns} instants by subtraction only. {@code wallMs} counts from 1970 and may jump.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
public interface Env extends AutoCloseable {

    /** What {@link #wallUs()} returns if the clock has only milliseconds. */
    long NO_MICROSECONDS = Long.MIN_VALUE;

    /**
     * Monotonic clock, used for all deadlines.
     *
     * @return nanoseconds from an arbitrary origin
     */
    long nowNs();

    /**
     * Wall clock, used only for versions.
     *
     * @return milliseconds since 1970-01-01T00:00:00Z
     */
    long wallMs();

    /**
     * The wall clock with microseconds, which order the writes of different clients within a millisecond.
     *
     * @return microseconds since 1970-01-01T00:00:00Z, or {@link #NO_MICROSECONDS}
     */
    default long wallUs() {
        return NO_MICROSECONDS;
    }

    /**
     * A random number, for ids and jitter.
     *
     * @return 64 uniformly distributed bits
     */
    long random();

    /**
     * Schedules the wake handler. The earliest request since the last wake-up wins. A wake-up clears all earlier requests, so the handler must
     * ask again for what is still due. Wake-ups may be early or spurious.
     *
     * @param atNs instant on the clock of {@link #nowNs()}
     */
    void wakeAt(long atNs);

    /**
     * Sets the wake handler; called once, before the first {@link #wakeAt}.
     *
     * @param onWake runs on the timer thread, one call at a time; must not block or throw
     */
    void start(Runnable onWake);

    /** Stops the timer. When this returns, the handler is not running and never runs again, unless the handler itself is the caller. */
    @Override
    void close();
}
