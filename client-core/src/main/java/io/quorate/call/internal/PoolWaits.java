package io.quorate.call.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Waits on the threads of a {@link ForkJoinPool}. A pool starts another thread for each one that waits, and throws once
 * it cannot. The operation is under way by then, so its caller must keep waiting, without a replacement.
 */
final class PoolWaits {
    private PoolWaits() {}

    static void block(final ForkJoinPool.ManagedBlocker blocker) throws InterruptedException {
        try {
            ForkJoinPool.managedBlock(blocker);
        } catch (final RejectedExecutionException | OutOfMemoryError noThread) {
            boolean isOver = blocker.isReleasable();
            while (!isOver) {
                isOver = blocker.block();
            }
        }
    }

    /**
     * Waits for a future. Unlike the future's own methods, this runs no other tasks of the pool meanwhile, which could
     * take any time.
     *
     * @return false on timeout
     */
    static boolean await(final CompletableFuture<?> future, final long timeoutNs) throws InterruptedException {
        final CountDownLatch done = new CountDownLatch(1);
        final var unused = future.whenComplete((result, error) -> done.countDown());
        block(new ForkJoinPool.ManagedBlocker() {
            @Override
            public boolean block() throws InterruptedException {
                final boolean unusedToo = done.await(timeoutNs, TimeUnit.NANOSECONDS);
                return true;
            }

            @Override
            public boolean isReleasable() {
                return future.isDone();
            }
        });
        return future.isDone();
    }

    /** For {@code join}, whose future has the deadline. An interrupt stays set. */
    static void awaitUninterruptibly(final CompletableFuture<?> future) {
        boolean wasInterrupted = false;
        while (!future.isDone()) {
            try {
                await(future, Long.MAX_VALUE);
            } catch (final InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
