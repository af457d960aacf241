package io.quorate.transport.grpc.internal.netty;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.quorate.thread.internal.LoopFaults;
import io.quorate.thread.internal.Pauses;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Event loops that survive every exception.
 *
 * <p>Netty ends a loop on an {@link Error} such as {@link OutOfMemoryError} without telling its connections: they, and all later ones on that
 * loop, stay open but silent forever. These loops continue with the next iteration instead. An event of a connection may be lost; keepalive
 * detects that.
 */
final class LastingLoops extends MultiThreadIoEventLoopGroup {
    /** Pause after a fault, so that a persistent one does not use up a CPU. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    LastingLoops(final int threadCount, final ThreadFactory threads, final IoHandlerFactory handlers) {
        super(threadCount, threads, handlers);
    }

    /** Only this class names types of Netty 4.2, so that all others can be loaded with 4.1. */
    static EventLoopGroup create(
            final int threadCount,
            final ThreadFactory threads,
            final boolean epoll,
            final SelectStrategyFactory selects) {
        return new LastingLoops(
                threadCount,
                threads,
                epoll
                        ? EpollIoHandler.newFactory(0, selects)
                        : NioIoHandler.newFactory(SelectorProvider.provider(), selects));
    }

    @Override
    protected IoEventLoop newChild(final Executor executor, final IoHandlerFactory handlers, final Object... args) {
        return new Loop(this, executor, handlers);
    }

    private static final class Loop extends SingleThreadIoEventLoop {
        private final LoopFaults faults = new LoopFaults(LastingLoops.class);

        Loop(final IoEventLoopGroup parent, final Executor executor, final IoHandlerFactory handlers) {
            super(parent, executor, handlers);
        }

        @Override
        protected void run() {
            boolean ended = false;
            while (!ended) {
                try {
                    super.run();
                    ended = true;
                } catch (final Throwable e) {
                    faults.report("an event loop continues after a fault", e, System.nanoTime());
                    Pauses.onOwnThread(PAUSE_NS);
                }
            }
        }
    }
}
