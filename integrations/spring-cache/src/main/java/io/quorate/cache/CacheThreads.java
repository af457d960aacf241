package io.quorate.cache;

import io.quorate.QuorateClient;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** The threads of a manager, on which writes may block. */
final class CacheThreads implements Executor {
    static final boolean HAS_REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Mono", CacheThreads.class.getClassLoader());

    private static final String NAME = "quorate-cache";
    private static final int THREADS = 32;

    /** The pool adds a thread for each one that waits for a future, so an outage needs a limit. */
    private static final int MAX_THREADS = 512;

    private final WriteOrder order = new WriteOrder();
    private final Executor pool;
    private final BooleanSupplier isClientsThread;

    CacheThreads(final QuorateClient client, final @Nullable ClassLoader loader) {
        final ForkJoinPool.ForkJoinWorkerThreadFactory factory = owner -> {
            final ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(owner);
            thread.setName(NAME);
            thread.setContextClassLoader(loader);
            return thread;
        };
        this.pool =
                new ForkJoinPool(THREADS, factory, null, true, 0, MAX_THREADS, 1, full -> true, 1, TimeUnit.MINUTES);
        this.isClientsThread = client::needsCurrentThread;
    }

    static boolean isCurrent() {
        return Thread.currentThread().getName().equals(NAME);
    }

    @Override
    public void execute(final Runnable task) {
        pool.execute(task);
    }

    WriteOrder order() {
        return order;
    }

    boolean isOnClientsThread() {
        return isClientsThread.getAsBoolean();
    }

    /** Netty's threads go by their class name, since libraries bring copies of it. */
    boolean isOnEventLoop() {
        return isOnClientsThread()
                || Thread.currentThread().getClass().getName().endsWith(".FastThreadLocalThread")
                || (HAS_REACTOR && ReactorResults.isOnNonBlockingThread());
    }
}
