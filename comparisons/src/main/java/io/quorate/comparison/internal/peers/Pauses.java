package io.quorate.comparison.internal.peers;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import io.quorate.testkit.contract.target.ServerProcess;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Stops a server for 100 ms of each second, as a garbage collector or a busy host does, until it is closed. */
final class Pauses implements AutoCloseable {

    private static final long PAUSE_MS = 100;
    private static final long PERIOD_MS = 1_000;
    private static final long TIMEOUT_SECONDS = 30;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> schedule;

    Pauses(final ServerProcess server) {
        schedule = timer.scheduleAtFixedRate(() -> pause(server), 0, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private static void pause(final ServerProcess server) {
        try {
            try {
                server.pause();
                Thread.sleep(PAUSE_MS);
            } finally {
                server.resume();
            }
        } catch (final IOException | InterruptedException e) {
            throw new IllegalStateException("a server could not be paused", e);
        }
    }

    /** Throws if the pauses have ended, since the measurement would then be of a healthy cluster. */
    void requireRunning() {
        if (schedule.isDone()) {
            Futures.getUnchecked(schedule);
        }
    }

    @Override
    public void close() throws IOException {
        if (!MoreExecutors.shutdownAndAwaitTermination(timer, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("a paused server has not resumed within " + TIMEOUT_SECONDS + " s");
        }
    }
}
