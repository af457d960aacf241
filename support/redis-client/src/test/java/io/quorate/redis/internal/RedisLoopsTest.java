package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.SelectStrategy;
import io.netty.channel.nio.NioIoHandler;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RedisLoopsTest {

    @Test
    void shouldRunTasksWhenAPassHasThrownAnError() throws Exception {
        final AtomicBoolean hasThrown = new AtomicBoolean();
        final SelectStrategy faulty = (selectNow, hasTasks) -> {
            if (!hasThrown.getAndSet(true)) {
                throw new OutOfMemoryError("planted");
            }
            return hasTasks ? selectNow.get() : SelectStrategy.SELECT;
        };
        final LastingLoops loops =
                new LastingLoops(1, Thread::new, NioIoHandler.newFactory(SelectorProvider.provider(), () -> faulty));
        try {
            assertFalse(loops.submit(loops::isShuttingDown).get(30, TimeUnit.SECONDS));
            assertTrue(hasThrown.get());
        } finally {
            assertTrue(loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).await(30, TimeUnit.SECONDS));
        }
    }
}
