package io.quorate.load.internal.report;

import java.time.Instant;
import org.agrona.concurrent.NanoClock;

/**
 * Wall-clock time that advances steadily from the start of a run: setting the machine's clock in the meantime does not change the run's
 * length.
 *
 * <p><b>Threads.</b> Any.
 */
public final class EvenTime {

    private final Instant startedAt;
    private final NanoClock clock;
    private final long startNs;

    /**
     * Begins to count.
     *
     * @param startedAt now
     * @param clock tells how long ago that was
     */
    public EvenTime(final Instant startedAt, final NanoClock clock) {
        this.startedAt = startedAt;
        this.clock = clock;
        this.startNs = clock.nanoTime();
    }

    /** {@return the start of the count} */
    public Instant startedAt() {
        return startedAt;
    }

    /** {@return the current time, never before the start} */
    public Instant now() {
        return startedAt.plusNanos(clock.nanoTime() - startNs);
    }
}
