package io.quorate.transport.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.quorate.transport.grpc.internal.requests.ServerLoop;
import io.quorate.transport.grpc.internal.requests.ServerLoops;
import io.quorate.transport.internal.packet.Preface;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the first byte of each accepted connection, and gives it to gRPC or to the direct transport. It is the last
 * handler of the listening channel before gRPC's, because gRPC speaks first and never lets go of a connection.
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
                        return onTakenByGrpc(connection);
                    }
                    try {
                        return method.invoke(group, with);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** gRPC's handlers are in place by the time that this task runs. */
    private static ChannelFuture onTakenByGrpc(final Channel connection) {
        connection.eventLoop().execute(() -> {
            final FirstBytes first = connection.pipeline().get(FirstBytes.class);
            if (first != null) {
                first.passOn();
            }
        });
        return connection.newSucceededFuture();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Netty closes a connection that it cannot register
    public void channelRead(final ChannelHandlerContext context, final Object accepted) {
        if (accepted instanceof final Channel connection) {
            final ServerLoop loop = loops.next();
            connection.pipeline().addFirst(new FirstBytes(context, loop));
            loop.executor().register(connection);
        } else {
            context.fireChannelRead(accepted);
        }
    }

    /** Keeps the first bytes of a connection until the handlers of its protocol are in place. */
    private final class FirstBytes extends ChannelInboundHandlerAdapter {

        private final ChannelHandlerContext listening;
        private final ServerLoop loop;
        private final ArrayDeque<Object> kept = new ArrayDeque<>(1);
        private @Nullable ChannelHandlerContext own;
        private @Nullable Future<?> timeout;

        FirstBytes(final ChannelHandlerContext listening, final ServerLoop loop) {
            this.listening = listening;
            this.loop = loop;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
        public void handlerAdded(final ChannelHandlerContext context) {
            final Runnable close = context::close;
            own = context;
            timeout = context.executor().schedule(close, timeoutNs, TimeUnit.NANOSECONDS);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            kept.addLast(bytes);
            if (kept.size() > 1) {
                return;
            }
            final ByteBuf first = (ByteBuf) bytes;
            if (first.getByte(first.readerIndex()) == Preface.FIRST_BYTE) {
                // The gates behind this one are those of HTTP/2.
                while (context.pipeline().last() != this) {
                    context.pipeline().removeLast();
                }
                direct.accept(context.channel(), loop);
                passOn();
            } else if (!listening.channel().isOpen()) {
                context.close();
            } else {
                listening.fireChannelRead(context.channel());
                if (!context.isRemoved()) {
                    context.channel().config().setAutoRead(false);
                }
            }
        }

        void passOn() {
            final ChannelHandlerContext context = own;
            if (context == null) {
                return;
            }
            context.channel().config().setAutoRead(true);
            for (Object bytes = kept.pollFirst(); bytes != null; bytes = kept.pollFirst()) {
                context.fireChannelRead(bytes);
            }
            context.fireChannelReadComplete();
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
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
            kept.forEach(ReferenceCountUtil::release);
            kept.clear();
        }
    }
}
