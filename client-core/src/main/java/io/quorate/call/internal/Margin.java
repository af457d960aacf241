package io.quorate.call.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The wait after a deadline, before the client counts as stuck. It has several parts, each timed from its own start. A
 * pause of the whole process, however long, uses up only one of them.
 */
final class Margin {
    private static final int PARTS = 5;

    @FunctionalInterface
    interface Wait {
        /** Returns false on timeout. */
        boolean atMost(long ns) throws InterruptedException;
    }

    private Margin() {}

    static boolean await(final long marginNs, final Wait wait) throws InterruptedException {
        for (int part = 0; part < PARTS; part++) {
            if (wait.atMost(marginNs / PARTS)) {
                return true;
            }
        }
        return false;
    }

    static <T> T get(final CompletableFuture<T> future, final long timeoutNs, final long marginNs)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (int part = 1; ; part++) {
            try {
                final long waitNs = (part == 1 ? timeoutNs : 0) + marginNs / PARTS;
                if (ForkJoinTask.inForkJoinPool() && !PoolWaits.await(future, waitNs)) {
                    throw new TimeoutException();
                }
                return future.get(waitNs, TimeUnit.NANOSECONDS);
            } catch (final TimeoutException e) {
                if (part == PARTS) {
                    throw e;
                }
            }
        }
    }
}
