package io.quorate.transport.grpc.internal.netty;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.quorate.transport.IdleStrategy;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The event loops of one transport or server. Knows which threads belong to it.
 *
 * <p>A callback may also run on a borrowed thread: the caller's, inside {@code send} or {@code close}, or gRPC's timer. Such a thread counts as
 * a transport thread during the callback.
 */
public final class TransportThreads {
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoopGroup group;
    private final ThreadLocal<Boolean> borrowed = new ThreadLocal<>();

    public TransportThreads(final String name, final int threadCount) {
        this(name, threadCount, IdleStrategy.SLEEP);
    }

    public TransportThreads(final String name, final int threadCount, final IdleStrategy idle) {
        final AtomicInteger created = new AtomicInteger();
        final ThreadFactory factory = task -> {
            final Thread thread = new LoopThread(this, task, name + '-' + created.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
        this.group = NettyIo.newLoops(threadCount, factory, idle);
    }

    public EventLoopGroup group() {
        return group;
    }

    /** The current thread's event loop, or any of them if it has none. */
    public EventExecutor currentLoop() {
        for (final EventExecutor loop : group) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        return group.next();
    }

    /** Runs a task later, always on the first event loop. Does not advance the round-robin that distributes connections. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    public void onFirstLoop(final Runnable task, final long delayNs) {
        group.iterator().next().schedule(task, delayNs, TimeUnit.NANOSECONDS);
    }

    public boolean isCurrent() {
        return isLoopThread() || borrowed.get() != null;
    }

    /** Marks the current thread as a transport thread; returns whether {@link #leave} has to undo that. */
    public boolean enter() {
        if (isCurrent()) {
            return false;
        }
        try {
            borrowed.set(Boolean.TRUE);
            return true;
        } catch (final OutOfMemoryError e) {
            // This must not prevent the callback that follows.
            return false;
        }
    }

    public void leave(final boolean entered) {
        if (entered) {
            borrowed.remove();
        }
    }

    /** Stops the threads, and waits for them unless the caller is one of them. Returns whether they have ended. */
    public boolean shutdown(final long timeoutNs) {
        final boolean onLoop = isLoopThread();
        // A close from a callback may overlap with sends of other threads, and only the loops can release what gRPC has
        // accepted from those.
        final long quietNs = onLoop ? QUIET_NS : 0;
        final Future<?> ended = group.shutdownGracefully(quietNs, Math.max(quietNs, timeoutNs), TimeUnit.NANOSECONDS);
        if (onLoop) {
            return false;
        }
        try {
            return ended.await(timeoutNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isLoopThread() {
        return Thread.currentThread() instanceof LoopThread loop && loop.owner == this;
    }

    /** A thread that knows its owner. */
    private static final class LoopThread extends FastThreadLocalThread {
        private final TransportThreads owner;

        LoopThread(final TransportThreads owner, final Runnable task, final String name) {
            super(task, name);
            this.owner = owner;
        }
    }
}
