package io.quorate.engine.internal;

import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.slot.StuckShards;
import io.quorate.thread.internal.StallWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells users of stuck threads: in the log, once each and with its stack, in the client's health, and in a gauge.
 *
 * <p><b>Threads.</b> The {@link Watchdog} updates it; any thread reads it.
 */
final class StuckThreads {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.QuorateClient");

    /** Longer than the watchdog takes to act, so that a cold JVM on a busy machine raises no alarm. */
    private static final long REPORT_AFTER_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile List<Thread> threads = List.of();

    void update(final List<StallWatch> watches, final Executor logging) {
        List<Thread> found = List.of();
        for (int i = 0; i < watches.size(); i++) {
            final StallWatch watch = watches.get(i);
            if (watch.stalledNs() >= REPORT_AFTER_NS && !found.contains(watch.thread())) {
                found = new ArrayList<>(found);
                found.add(watch.thread());
                if (!threads.contains(watch.thread())) {
                    log(watch.thread(), logging);
                }
            }
        }
        threads = found;
    }

    private static void log(final Thread thread, final Executor logging) {
        final Throwable stack = new Throwable("the stack of " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        final String message = StuckShards.describe(thread);
        logging.execute(() -> LOG.warn(message, stack));
    }

    int count() {
        return threads.size();
    }

    /** A stuck thread comes first, since it can be the cause of a problem with the ring. */
    RingHealth addTo(final RingHealth ring) {
        final List<Thread> stuck = threads;
        return stuck.isEmpty()
                ? ring
                : new RingHealth(
                        false,
                        StuckShards.describe(stuck.get(0)) + (ring.problem() == null ? "" : "; " + ring.problem()),
                        ring.warning(),
                        ring.epoch(),
                        ring.members(),
                        ring.lastUpdatedWallMs(),
                        ring.lastSuccessAgoNs(),
                        ring.failuresInRow());
    }
}
