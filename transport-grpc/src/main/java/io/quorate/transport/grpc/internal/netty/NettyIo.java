package io.quorate.transport.grpc.internal.netty;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.quorate.transport.IdleStrategy;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.concurrent.ThreadFactory;

/**
 * Netty's I/O mechanism: epoll if its native library is allowed and loaded, otherwise NIO. Also hides whether the application's gRPC has Netty
 * 4.1 or 4.2 in it.
 */
public final class NettyIo {
    private static final boolean IS_NETTY_42 = hasTicker();
    private static final boolean EPOLL;

    static {
        NettyNatives.avoidWarning();
        EPOLL = Epoll.isAvailable();
    }

    private NettyIo() {}

    /** The loops of Netty 4.1 are final, so they cannot be made to survive an {@link Error}. */
    @SuppressWarnings("deprecation") // all that Netty 4.1 has
    static EventLoopGroup newLoops(final int threadCount, final ThreadFactory threads, final IdleStrategy idle) {
        final SelectStrategyFactory selects = IdleSelects.factory(idle, EPOLL);
        if (IS_NETTY_42) {
            return LastingLoops.create(threadCount, threads, EPOLL, selects);
        }
        return EPOLL
                ? new io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup(threadCount, threads, selects)
                : new io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup(
                        threadCount, threads, SelectorProvider.provider(), selects);
    }

    /** The time by which a loop plans its tasks, which tests can set. */
    public static long nowNs(final EventExecutor loop) {
        return IS_NETTY_42 ? loop.ticker().nanoTime() : System.nanoTime();
    }

    private static boolean hasTicker() {
        return Arrays.stream(EventExecutor.class.getMethods())
                .anyMatch(method -> method.getName().equals("ticker"));
    }

    /** Creates a channel that calls {@code heard} on its event loop after every read, long before an answer may be complete. */
    public static Channel newClientChannel(final Runnable heard) {
        final Channel channel = EPOLL ? new EpollSocketChannel() : new NioSocketChannel();
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            private boolean hasRead;

            @Override
            public void channelRead(final ChannelHandlerContext context, final Object message) {
                if (!hasRead) {
                    // gRPC has added its TLS handler by now, unless this is the answer of a proxy.
                    hasRead = true;
                    TlsFlushes.addTo(context.pipeline());
                }
                heard.run();
                context.fireChannelRead(message);
            }
        });
        return channel;
    }

    public static ServerChannel newServerChannel() {
        return EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }
}
