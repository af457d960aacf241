package io.quorate.transport.grpc.internal.netty;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.channel.IoHandle;
import io.grpc.netty.shaded.io.netty.channel.IoHandler;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.IoRegistration;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LastingLoopsTest {

    private static final int FAULTS = 3;
    private static final long PATIENCE_S = 30;

    @Test
    void shouldKeepItsThreadWhenATurnThrowsAnError() throws Exception {
        final AtomicInteger turns = new AtomicInteger();
        final LastingLoops loops = new LastingLoops(
                1, Thread::new, executor -> new Faulty(NioIoHandler.newFactory().newHandler(executor), turns));
        try {
            final Thread before = loops.submit(Thread::currentThread).get(PATIENCE_S, TimeUnit.SECONDS);
            Thread last = before;
            while (turns.get() <= FAULTS) {
                last = loops.submit(Thread::currentThread).get(PATIENCE_S, TimeUnit.SECONDS);
            }
            assertSame(before, last);
            assertFalse(loops.isShuttingDown());
        } finally {
            loops.shutdownGracefully(0, PATIENCE_S, TimeUnit.SECONDS).await(PATIENCE_S, TimeUnit.SECONDS);
        }
        assertTrue(loops.isTerminated());
    }

    /** Has no memory for the first turns. */
    private record Faulty(IoHandler handler, AtomicInteger turns) implements IoHandler {
        @Override
        public int run(final IoHandlerContext context) {
            if (turns.incrementAndGet() <= FAULTS) {
                throw new OutOfMemoryError("planted");
            }
            return handler.run(context);
        }

        @Override
        public IoRegistration register(final IoHandle handle) throws Exception {
            return handler.register(handle);
        }

        @Override
        public void wakeup() {
            handler.wakeup();
        }

        @Override
        public boolean isCompatible(final Class<? extends IoHandle> type) {
            return handler.isCompatible(type);
        }

        @Override
        public void destroy() {
            handler.destroy();
        }
    }
}
