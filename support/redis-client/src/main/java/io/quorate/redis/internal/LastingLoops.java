package io.quorate.redis.internal;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.internal.logging.InternalLoggerFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Event loops that survive an {@link Error}, on which Netty ends a loop and leaves its connections silent. The error is logged, and goes to the
 * application's default handler for uncaught exceptions. Only this class names types of Netty 4.2, so that all others can be loaded with 4.1.
 */
final class LastingLoops extends MultiThreadIoEventLoopGroup {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(1);

    LastingLoops(final int count, final ThreadFactory threads, final IoHandlerFactory handlers) {
        super(count, threads, handlers);
    }

    static EventLoopGroup create(final int count, final ThreadFactory threads) {
        return new LastingLoops(count, threads, NioIoHandler.newFactory());
    }

    @Override
    protected IoEventLoop newChild(final Executor executor, final IoHandlerFactory handlers, final Object... args) {
        return new SingleThreadIoEventLoop(this, executor, handlers) {
            private long nextLogNs = System.nanoTime();

            @Override
            protected void run() {
                while (true) {
                    try {
                        super.run();
                        return;
                    } catch (final Throwable fault) {
                        report(fault);
                        // A fault that stays must not use up a processor, and an interrupt would end the pause.
                        final boolean unused = Thread.interrupted();
                        LockSupport.parkNanos(PAUSE_NS);
                    }
                }
            }

            private void report(final Throwable fault) {
                try {
                    if (System.nanoTime() - nextLogNs >= 0) {
                        nextLogNs = System.nanoTime() + LOG_GAP_NS;
                        InternalLoggerFactory.getInstance(LastingLoops.class)
                                .error("an event loop continues after a fault", fault);
                    }
                    final Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
                    if (handler != null && fault instanceof Error) {
                        handler.uncaughtException(Thread.currentThread(), fault);
                    }
                } catch (final Throwable lost) {
                    // There is no other way to report it.
                }
            }
        };
    }
}
