package io.quorate.testkit.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for what no event announces. Conditions run on the caller's thread, and their exceptions end the wait. */
public final class Poll {
    /** Long enough for a very busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final long EAGER_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LONG_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private Poll() {}

    /**
     * What is waited for.
     *
     * @param <E> what a check may throw
     */
    public interface Condition<E extends Exception> {
        boolean holds() throws E;
    }

    /** Fails the test unless the condition holds within a minute. */
    public static <E extends Exception> void until(final String what, final Condition<E> condition) throws E {
        until(() -> what, condition);
    }

    /** For a message that shows the last state. */
    public static <E extends Exception> void until(final Supplier<String> what, final Condition<E> condition) throws E {
        if (!within(TIMEOUT, condition)) {
            throw new AssertionError("waited in vain until " + what.get());
        }
    }

    /** False if the condition does not hold in time, or if the thread is interrupted, which it then remains. */
    public static <E extends Exception> boolean within(final Duration timeout, final Condition<E> condition) throws E {
        final long startNs = System.nanoTime();
        while (!condition.holds()) {
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs > timeout.toNanos() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            // A long wait leaves the processor to the server that it waits for.
            LockSupport.parkNanos(waitedNs < EAGER_NS ? SHORT_PAUSE_NS : LONG_PAUSE_NS);
        }
        return true;
    }

    public static <E extends Exception> boolean withinSeconds(final long timeoutS, final Condition<E> condition)
            throws E {
        return within(Duration.ofSeconds(timeoutS), condition);
    }
}
