package io.quorate.server.grpc.internal.server;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The thread that reads the pages of clients' scans. Peers' pulls have another, so neither waits for the other. While pages queue up, it rests as
 * long as it has worked, so that any number of scans take about half a processor.
 */
public final class PageWorker extends ThreadPoolExecutor {
    private static final int MAX_WAITING = 256;
    private static final long IDLE_S = 10;

    /** A page that has waited for the disk has used no processor meanwhile. */
    private static final long LONGEST_REST_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private long beganNs;

    public PageWorker() {
        super(1, 1, IDLE_S, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), task -> {
            final Thread thread = new Thread(task, "quorate-pages");
            thread.setDaemon(true);
            return thread;
        });
        allowCoreThreadTimeOut(true);
    }

    @Override
    protected void beforeExecute(final Thread thread, final Runnable page) {
        beganNs = System.nanoTime();
    }

    @Override
    protected void afterExecute(final Runnable page, final @Nullable Throwable fault) {
        // One waiting page is usually that of the same scan, on a replica that is a little behind the others.
        if (getQueue().size() > 1 && !isShutdown()) {
            LockSupport.parkNanos(Math.min(LONGEST_REST_NS, System.nanoTime() - beganNs));
        }
    }
}
