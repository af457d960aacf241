package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.quorate.serving.internal.requests.ServerLoop;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.transport.internal.packet.Preface;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the first byte of each accepted connection, and gives it to gRPC or to the direct transport. It stands
 * just before the last handler of the listening channel, which sets gRPC up, because gRPC speaks first and never lets
 * go of a connection.
 *
 * <p>To read, a connection must be on an event loop. gRPC wants to put it on one itself, so it gets {@link #workers},
 * which leave it where it is.
 */
public final class ProtocolChoice extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(ProtocolChoice.class);

    private final ServerLoops loops;
    private final DirectServer direct;
    private final long timeoutNs;

    /** A connection that sends nothing for {@code timeoutNs} is closed. */
    public ProtocolChoice(final ServerLoops loops, final DirectServer direct, final long timeoutNs) {
        this.loops = loops;
        this.direct = direct;
        this.timeoutNs = timeoutNs;
    }

    /** The event loops as gRPC must see them. A proxy, because the interface differs between Netty 4.1 and 4.2. */
    public static EventLoopGroup workers(final EventLoopGroup group) {
        return (EventLoopGroup) Proxy.newProxyInstance(
                EventLoopGroup.class.getClassLoader(), new Class<?>[] {EventLoopGroup.class}, (proxy, method, with) -> {
                    if (method.getName().equals("register") && with[0] instanceof final Channel connection) {
                        return connection.newSucceededFuture();
                    }
                    try {
                        return method.invoke(group, with);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Netty closes a connection that it cannot register
    public void channelRead(final ChannelHandlerContext context, final Object accepted) {
        if (accepted instanceof final Channel connection) {
            final ServerLoop loop = loops.next();
            connection.pipeline().addFirst(new FirstBytes(context.pipeline().lastContext(), loop));
            loop.executor().register(connection);
        } else {
            context.fireChannelRead(accepted);
        }
    }

    /** Puts the handlers of a connection's protocol in place when its first bytes arrive. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    private final class FirstBytes extends ChannelInboundHandlerAdapter {

        private final ChannelHandlerContext grpc;
        private final ServerLoop loop;
        private @Nullable Future<?> timeout;

        FirstBytes(final ChannelHandlerContext grpc, final ServerLoop loop) {
            this.grpc = grpc;
            this.loop = loop;
        }

        @Override
        public void handlerAdded(final ChannelHandlerContext context) {
            final Runnable close = context::close;
            timeout = context.executor().schedule(close, timeoutNs, TimeUnit.NANOSECONDS);
        }

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) throws Exception {
            final ByteBuf bytes = (ByteBuf) message;
            try {
                choose(context, bytes.getByte(bytes.readerIndex()));
                context.pipeline().remove(this);
                context.pipeline().fireChannelRead(bytes.retain());
            } finally {
                bytes.release();
            }
        }

        private void choose(final ChannelHandlerContext context, final byte first) throws Exception {
            if (first == Preface.FIRST_BYTE) {
                // The gates behind this one are those of HTTP/2.
                while (context.pipeline().last() != this) {
                    context.pipeline().removeLast();
                }
                direct.accept(context.channel(), loop);
            } else {
                final KeepOpen keepOpen = new KeepOpen();
                context.pipeline().addFirst(keepOpen);
                try {
                    // Not through the listening channel's loop: the connection could end before gRPC has seen its
                    // bytes.
                    ((ChannelInboundHandler) grpc.handler()).channelRead(grpc, context.channel());
                } finally {
                    context.pipeline().remove(keepOpen);
                }
            }
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
            LOG.debug(
                    "the connection of {} broke at its start", context.channel().remoteAddress(), cause);
            context.close();
        }

        @Override
        public void handlerRemoved(final ChannelHandlerContext context) {
            if (timeout != null) {
                timeout.cancel(false);
            }
        }
    }

    /**
     * Holds back whatever could close a connection, until it is removed. Netty sets a connection's options after gRPC's
     * handlers, and logs warnings if these have closed it: because the node stops, or because the client has gone.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // whoever closes has the promise
    private static final class KeepOpen extends ChannelOutboundHandlerAdapter {

        private final List<ChannelPromise> closes = new ArrayList<>();

        @Override
        public void flush(final ChannelHandlerContext context) {}

        @Override
        public void close(final ChannelHandlerContext context, final ChannelPromise promise) {
            closes.add(promise);
        }

        @Override
        public void handlerRemoved(final ChannelHandlerContext context) {
            // Later, so that the first bytes still find their handlers.
            context.executor().execute(() -> {
                context.flush();
                closes.forEach(context::close);
            });
        }
    }
}
