package io.quorate.load.internal.health;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tells whether a closed loop has measured the generator. That is never late, so only processor time can show it. <b>Threads.</b> One. */
public final class BusiestThread {
    /** A thread that is so busy makes the target wait for it. */
    private static final double MAX_THREAD_SHARE = 0.7;

    private static final double MAX_MACHINE_SHARE = 0.85;
    private static final double PERCENT = 100;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final long beganNs = System.nanoTime();
    private final Map<Long, Long> before = new HashMap<>();
    private double share;

    /** Begins to measure. */
    public BusiestThread() {
        for (final long id : threads.getAllThreadIds()) {
            before.put(id, cpuNs(id));
        }
    }

    /** Looks at the threads. Those that have ended no longer count, so call it during the load too. */
    public void sample() {
        final double elapsedNs = (double) (System.nanoTime() - beganNs);
        for (final long id : threads.getAllThreadIds()) {
            share = Math.max(share, (cpuNs(id) - before.getOrDefault(id, 0L)) / elapsedNs);
        }
    }

    /** {@return why the generator was the limit; empty if there is no sign of that} */
    public Optional<String> limit(final HealthSummary health) {
        final double machine = health.busyShare().orElse(0);
        return share < MAX_THREAD_SHARE && machine < MAX_MACHINE_SHARE
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "the generator was the limit: its busiest thread used %.0f%% of a processor, and its machine was %.0f%% busy; for more, use quorate run --closed with --shard on several machines",
                        PERCENT * share,
                        PERCENT * machine));
    }

    private long cpuNs(final long id) {
        return threads.isThreadCpuTimeSupported() ? Math.max(0, threads.getThreadCpuTime(id)) : 0;
    }
}
