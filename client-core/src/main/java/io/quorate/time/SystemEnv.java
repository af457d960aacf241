package io.quorate.time;

import io.quorate.thread.internal.LoopFaults;
import io.quorate.thread.internal.Pauses;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The production {@link Env}: system clocks, a seeded random generator, and one daemon timer thread.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #wakeAt} is lock-free, and costs one volatile read if an earlier wake-up is already scheduled.
 *
 * <p><b>Guarantee.</b> A wake-up runs at or after its instant, usually within a millisecond.
 */
public final class SystemEnv implements Env {

    private static final long NOTHING_DUE = Long.MAX_VALUE;
    private static final long LONGEST_PARK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long AFTER_FAULT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    /** One for the process, so that all its clients agree. */
    private static final FineClock WALL = new FineClock(System::currentTimeMillis, System::nanoTime, () -> {
        final Instant now = Instant.now();
        return TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(now.getNano());
    });

    /** Instants are relative to this origin, so that plain comparison works although {@code nanoTime} may wrap. */
    private final long originNs = System.nanoTime();

    private final AtomicLong dueNs = new AtomicLong(NOTHING_DUE);
    /** The generators of threads are seeded from clocks: without this, two processes could draw the same ids. */
    private final long secret = new SecureRandom().nextLong();

    private final AtomicBoolean closed = new AtomicBoolean();
    private final LoopFaults faults = new LoopFaults(SystemEnv.class);
    private final String threadName;
    private volatile @Nullable Thread thread;

    /**
     * Creates the environment; its thread starts with {@link #start}.
     *
     * @param threadName name of the timer thread
     */
    public SystemEnv(final String threadName) {
        this.threadName = threadName;
    }

    @Override
    public long nowNs() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }

    /** {@inheritDoc} Java tells them only in a new object, so they are counted on from the monotonic clock. */
    @Override
    public long wallUs() {
        return WALL.nowUs();
    }

    /** {@inheritDoc} The thread's own generator, which needs no atomic step, mixed with a secure random number. */
    @Override
    public long random() {
        return ThreadLocalRandom.current().nextLong() ^ secret;
    }

    @Override
    public void wakeAt(final long atNs) {
        final long relativeNs = Math.max(0, atNs - originNs);
        long current = dueNs.get();
        while (relativeNs < current) {
            if (dueNs.compareAndSet(current, relativeNs)) {
                LockSupport.unpark(thread);
                return;
            }
            current = dueNs.get();
        }
    }

    @Override
    public void start(final Runnable onWake) {
        if (thread != null) {
            throw new IllegalStateException(
                    "the environment was started already: one environment serves one client or node");
        }
        final Thread timer = new Thread(() -> run(onWake), threadName);
        timer.setDaemon(true);
        thread = timer;
        timer.start();
    }

    @Override
    public void close() {
        closed.set(true);
        final Thread timer = thread;
        if (timer == null || timer == Thread.currentThread()) {
            return;
        }
        LockSupport.unpark(timer);
        try {
            timer.join(CLOSE_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(final Runnable onWake) {
        while (!closed.get()) {
            final long due = dueNs.get();
            final long waitNs = due == NOTHING_DUE ? LONGEST_PARK_NS : due - (System.nanoTime() - originNs);
            if (waitNs > 0) {
                Pauses.onOwnThread(Math.min(waitNs, LONGEST_PARK_NS));
            } else if (dueNs.compareAndSet(due, NOTHING_DUE)) {
                wake(onWake);
            }
        }
    }

    /** Survives exceptions that the handler must not throw: without the timer thread no deadline would work. */
    private void wake(final Runnable onWake) {
        try {
            onWake.run();
        } catch (final Throwable fault) {
            faults.report("the timer continues after a fault", fault, System.nanoTime());
            wakeAt(System.nanoTime() + AFTER_FAULT_NS);
        }
    }
}
