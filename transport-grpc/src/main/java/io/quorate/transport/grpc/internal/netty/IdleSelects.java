package io.quorate.transport.grpc.internal.netty;

import io.grpc.netty.shaded.io.netty.channel.DefaultSelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.channel.SelectStrategy;
import io.grpc.netty.shaded.io.netty.channel.SelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.util.IntSupplier;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.internal.Idler;

/** Makes one of Netty's event loops follow an {@link IdleStrategy}. Allocates nothing. */
final class IdleSelects implements SelectStrategy {

    private final Idler idler;
    private final int nothingReady;

    private IdleSelects(final IdleStrategy strategy, final boolean epoll) {
        this.idler = new Idler(strategy, System::nanoTime);
        // After many passes with 0, Netty takes NIO's selector for broken. It uses the number for nothing else.
        this.nothingReady = epoll ? 0 : 1;
    }

    static SelectStrategyFactory factory(final IdleStrategy strategy, final boolean epoll) {
        return strategy == IdleStrategy.SLEEP
                ? DefaultSelectStrategyFactory.INSTANCE
                : () -> new IdleSelects(strategy, epoll);
    }

    @Override
    public int calculateStrategy(final IntSupplier selectNow, final boolean hasTasks) throws Exception {
        if (!hasTasks && !idler.staysAwake()) {
            idler.reset();
            return SELECT;
        }
        final int ready = selectNow.get();
        if (ready > 0 || hasTasks) {
            idler.reset();
        }
        return Math.max(ready, nothingReady);
    }
}
