package io.quorate.redis.internal;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.quorate.internal.net.Hosts;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The event loops of connections; makes connections.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks. All threads are daemons.
 */
public final class RedisThreads implements AutoCloseable {
    private static final long CLOSE_MS = 5_000;

    private final EventLoopGroup group;
    private final Hosts hosts;

    /** A lookup or a silent address may block for seconds, which must not hold up connections or other dials. */
    private final ExecutorService lookups;

    /** A thread that knows whose it is. */
    private static final class LoopThread extends FastThreadLocalThread {
        private final RedisThreads owner;

        LoopThread(final RedisThreads owner, final Runnable task, final String name) {
            super(task, name);
            this.owner = owner;
        }
    }

    /**
     * Starts the event loops.
     *
     * @param name start of the threads' names
     * @param count number of event loops
     */
    public RedisThreads(final String name, final int count) {
        this(name, count, Hosts.SYSTEM);
    }

    RedisThreads(final String name, final int count, final Hosts hosts) {
        final AtomicInteger made = new AtomicInteger();
        this.hosts = hosts;
        this.group = newLoops(count, task -> daemon(new LoopThread(this, task, name + '-' + made.incrementAndGet())));
        this.lookups = Executors.newCachedThreadPool(task -> daemon(new Thread(task, name + "-lookup")));
    }

    @SuppressWarnings("deprecation") // Netty 4.1, which many applications have, lacks the replacement
    private static EventLoopGroup newLoops(final int count, final ThreadFactory threads) {
        final boolean isNetty42 = Arrays.stream(EventLoopGroup.class.getMethods())
                .anyMatch(method -> method.getName().equals("ticker"));
        return isNetty42
                ? LastingLoops.create(count, threads)
                : new io.netty.channel.nio.NioEventLoopGroup(count, threads);
    }

    private static Thread daemon(final Thread thread) {
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Connects to a server, once. Returns at once.
     *
     * @param server where and as whom
     * @param listener receives the connection, and its end
     */
    public void dial(final RedisServer server, final RedisLimits limits, final RedisListener listener) {
        dial(server, limits, listener, group.next());
    }

    /**
     * Connects to a server, once, on the event loop of another connection. Returns at once.
     *
     * @param server where and as whom
     * @param listener receives the connection, and its end
     * @param beside the other connection
     */
    public void dial(
            final RedisServer server,
            final RedisLimits limits,
            final RedisListener listener,
            final RedisConnection beside) {
        dial(server, limits, listener, beside.eventLoop());
    }

    private void dial(
            final RedisServer server, final RedisLimits limits, final RedisListener listener, final EventLoop loop) {
        try {
            new Dial(server, hosts, limits, listener, loop, System::nanoTime).start(lookups);
        } catch (final RejectedExecutionException e) {
            listener.onClosed(RedisFailure.CLOSED, "the client was closed");
        }
    }

    /**
     * Runs a task later on an event loop. Does nothing after {@link #close()}.
     *
     * @param task must not block or throw
     */
    public void schedule(final Runnable task, final long delayNs) {
        try {
            final var unused = group.schedule(task, delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            // Closed: nobody waits for it.
        }
    }

    /** {@return whether the current thread is one of these event loops} */
    public boolean isCurrent() {
        return Thread.currentThread() instanceof LoopThread thread && thread.owner == this;
    }

    /** Ends all connections, and waits up to 5 seconds for their callbacks, except on one of these threads. Idempotent. */
    @Override
    public void close() {
        lookups.shutdownNow();
        final var ended = group.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
        if (!isCurrent()) {
            ended.awaitUninterruptibly(CLOSE_MS);
        }
    }
}
