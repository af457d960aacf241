package io.quorate.call.internal;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The future of a blocking call whose thread runs tasks for it while it waits. A task is dropped if the call has ended, or was interrupted.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the result
 */
public final class LendingFuture<T> extends ManagedFuture<T> implements Executor {

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final long timeoutNs;

    public LendingFuture(final Calls calls, final long timeoutNs) {
        super(calls, null);
        this.timeoutNs = timeoutNs;
    }

    @Override
    public void execute(final Runnable task) {
        tasks.add(task);
    }

    @Override
    public void resolve(final T result) {
        super.resolve(result);
        wakeUp();
    }

    @Override
    public void reject(final Throwable error) {
        super.reject(error);
        wakeUp();
    }

    private void wakeUp() {
        tasks.add(() -> {});
    }

    @Override
    void awaitCapacityAsNeeded() throws InterruptedException {
        final Wait wait = new Wait();
        while (!isDone()) {
            wait.task = null;
            PoolWaits.block(wait);
            if (wait.task == null) {
                return;
            }
            wait.task.run();
        }
    }

    private final class Wait implements ForkJoinPool.ManagedBlocker {
        private @Nullable Runnable task;

        @Override
        public boolean block() throws InterruptedException {
            task = tasks.poll(timeoutNs, TimeUnit.NANOSECONDS);
            return true;
        }

        @Override
        public boolean isReleasable() {
            task = task == null ? tasks.poll() : task;
            return task != null;
        }
    }
}
