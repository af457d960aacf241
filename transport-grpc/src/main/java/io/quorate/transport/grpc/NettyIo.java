package io.quorate.transport.grpc;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;

/** Netty's I/O mechanism: epoll if its native library is allowed and loaded, otherwise NIO. */
final class NettyIo {
    private static final boolean EPOLL;

    static {
        NettyNatives.avoidWarning();
        EPOLL = Epoll.isAvailable();
    }

    private NettyIo() {}

    static IoHandlerFactory handlers() {
        return EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** Creates a channel that calls {@code heard} on its event loop after every read, long before an answer may be complete. */
    static Channel newClientChannel(final Runnable heard) {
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

    static ServerChannel newServerChannel() {
        return EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }
}
