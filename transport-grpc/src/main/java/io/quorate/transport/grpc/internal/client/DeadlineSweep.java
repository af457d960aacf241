package io.quorate.transport.grpc.internal.client;

import io.quorate.thread.internal.FaultLog;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends overdue calls with one shared timer. Most calls end long before their deadline, and a timer per call would cost more than everything else
 * about it.
 *
 * <p>Sends register their deadlines on any thread; sweeps run on one event loop. A sweep checks every call, so the timer needs only the earliest
 * deadline, and most sends find an earlier sweep already scheduled.
 */
final class DeadlineSweep {
    /** No deadline. */
    static final long NONE = Long.MIN_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(DeadlineSweep.class);
    private static final long MIN_GAP_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Checks the calls. */
    @FunctionalInterface
    interface Sweeper {
        /** Ends overdue calls; returns the earliest remaining deadline, or {@link #NONE}. */
        long sweep(long nowNs);
    }

    /** Runs a task later, always on the same thread. */
    @FunctionalInterface
    interface Timer {
        /** Runs the task once, after the delay. */
        void schedule(Runnable task, long delayNs);
    }

    private final LongSupplier clock;
    private final Timer timer;
    private final Sweeper sweeper;
    private volatile long plannedNs = NONE;

    DeadlineSweep(final LongSupplier clock, final Timer timer, final Sweeper sweeper) {
        this.clock = clock;
        this.timer = timer;
        this.sweeper = sweeper;
    }

    /** The earlier of two deadlines, each of which may be {@link #NONE}. */
    static long earlier(final long aNs, final long bNs) {
        if (aNs == NONE || bNs == NONE) {
            return aNs == NONE ? bNs : aNs;
        }
        return bNs - aNs < 0 ? bNs : aNs;
    }

    /** Makes sure that there is a sweep at this deadline. Call this only when the sweeper can already find the call. */
    void by(final long deadlineNs) {
        final long planned = plannedNs;
        if (planned == NONE || deadlineNs - planned < 0) {
            planBy(deadlineNs);
        }
    }

    private void planBy(final long deadlineNs) {
        final long atNs = deadlineNs == NONE ? deadlineNs + 1 : deadlineNs;
        final long planned;
        synchronized (this) {
            planned = plannedNs;
            if (planned != NONE && atNs - planned >= 0) {
                return;
            }
            plannedNs = atNs;
        }
        schedule(atNs, planned);
    }

    /** Schedules a sweep. If that fails, restores the previous schedule, and the next send tries again. */
    private void schedule(final long atNs, final long plannedBeforeNs) {
        try {
            timer.schedule(() -> run(atNs), Math.max(MIN_GAP_NS, atNs - clock.getAsLong()));
        } catch (final Throwable e) {
            // The request is already on its way, so this must not fail the send.
            synchronized (this) {
                if (plannedNs == atNs) {
                    plannedNs = plannedBeforeNs;
                }
            }
            if (!(e instanceof RejectedExecutionException)) {
                FaultLog.error(LOG, "a sweep could not be planned", e);
            }
        }
    }

    /** First clears the schedule, so that a concurrent send is either seen here or schedules a sweep itself. */
    private void run(final long atNs) {
        if (plannedNs != atNs) {
            // Another sweep, scheduled later, has already run.
            return;
        }
        final long nowNs = clock.getAsLong();
        if (atNs - nowNs > 0) {
            schedule(atNs, NONE);
            return;
        }
        plannedNs = NONE;
        long firstNs;
        try {
            firstNs = sweeper.sweep(nowNs);
        } catch (final Throwable e) {
            FaultLog.error(LOG, "a check of deadlines failed, and will be repeated", e);
            firstNs = nowNs + RETRY_NS;
        }
        if (firstNs != NONE) {
            by(firstNs);
        }
    }
}
