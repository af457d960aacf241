package io.quorate.transport.inprocess;

import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.internal.TransportTime;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;

/**
 * The system's time, plus all that a test has skipped. It keeps running, so timeouts and waits work as usual.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClusterTime implements TransportTime {

    /** Far less than differences of nanoseconds can hold. */
    private static final Duration MAX_SKIPPED = Duration.ofDays(10_000);

    private final Set<SystemEnv> timers = new CopyOnWriteArraySet<>();
    private volatile long skippedMs;

    @Override
    public Env newEnv(final String threadName) {
        return new ShiftedEnv(new SystemEnv(threadName));
    }

    synchronized void advance(final Duration time) {
        final Duration left = MAX_SKIPPED.minusMillis(skippedMs);
        if (time.isNegative() || time.compareTo(left) > 0) {
            throw new IllegalArgumentException("time=" + time + " must be 0 to " + left.toDays()
                    + " days: for an earlier or a later time, start a new cluster");
        }
        skippedMs += time.toMillis();
        // Each then asks for its next wake-up by the new time.
        timers.forEach(timer -> timer.wakeAt(timer.nowNs()));
    }

    private final class ShiftedEnv implements Env {

        private final SystemEnv system;

        ShiftedEnv(final SystemEnv system) {
            this.system = system;
        }

        @Override
        public long nowNs() {
            return system.nowNs() + TimeUnit.MILLISECONDS.toNanos(skippedMs);
        }

        @Override
        public long wallMs() {
            return system.wallMs() + skippedMs;
        }

        @Override
        public long wallUs() {
            final long us = system.wallUs();
            return us == NO_MICROSECONDS ? us : us + TimeUnit.MILLISECONDS.toMicros(skippedMs);
        }

        @Override
        public long random() {
            return system.random();
        }

        @Override
        public void wakeAt(final long atNs) {
            long usedMs;
            do {
                usedMs = skippedMs;
                system.wakeAt(atNs - TimeUnit.MILLISECONDS.toNanos(usedMs));
            } while (usedMs != skippedMs);
        }

        @Override
        public void start(final Runnable onWake) {
            timers.add(system);
            system.start(onWake);
        }

        @Override
        public void close() {
            timers.remove(system);
            system.close();
        }
    }
}
