package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.serving.internal.limits.ConnectionPace;
import io.quorate.transport.grpc.internal.netty.NettyIo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the connection limit and pace of a listening channel. Runs before all other handlers, so that excess connections cost no more than the accept.
 * gRPC itself has no such limit.
 *
 * <p>If the operating system refuses to accept, usually because file descriptors ran out, it logs that and continues a second later.
 */
public final class ConnectionGate extends ChannelInboundHandlerAdapter {
    static final long RETRY_MS = 1_000;
    static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);

    private final List<Channel> held = new ArrayList<>();
    private final Set<Channel> waiting = new HashSet<>();
    private final ConnectionLimit limit;
    private final ConnectionPace pace;
    private final Supplier<ChannelHandler> protocolGates;
    private final long silenceNs;
    private boolean hasLogged;
    private long loggedNs;

    /** Gives each connection a gate that checks its first bytes, and closes it when nothing has come for {@code silenceNs}. */
    public ConnectionGate(
            final ConnectionLimit limit,
            final ConnectionPace pace,
            final Supplier<ChannelHandler> protocolGates,
            final long silenceNs) {
        this.limit = limit;
        this.pace = pace;
        this.protocolGates = protocolGates;
        this.silenceNs = silenceNs;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object accepted) {
        if (!(accepted instanceof final Channel connection)) {
            context.fireChannelRead(accepted);
        } else if (limit.admit(connection)) {
            passWhenDue(context, connection);
        } else {
            refuse(context, connection);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does nothing once the gate is removed
    private void passWhenDue(final ChannelHandlerContext context, final Channel connection) {
        final long waitNs = pace.nextWaitNs(connection.remoteAddress(), NettyIo.nowNs(context.executor()));
        waiting.add(connection);
        if (waitNs == 0) {
            pass(context, connection);
        } else {
            limit.delayed(connection);
            context.executor().schedule(() -> pass(context, connection), waitNs, TimeUnit.NANOSECONDS);
        }
    }

    private void pass(final ChannelHandlerContext context, final Channel connection) {
        if (waiting.remove(connection)) {
            connection.pipeline().addFirst(new SilenceGate(silenceNs), protocolGates.get());
            context.fireChannelRead(connection);
        }
    }

    /** A blocked address would reconnect as soon as its connection is closed. So its connection stays open for a while, and is never read. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    private void refuse(final ChannelHandlerContext context, final Channel connection) {
        if (held.size() < limit.maxHeld() && limit.isBlocked(connection)) {
            if (held.isEmpty()) {
                context.executor().schedule(this::closeHeld, RETRY_MS, TimeUnit.MILLISECONDS);
            }
            held.add(connection);
        } else {
            connection.unsafe().closeForcibly();
        }
    }

    private void closeHeld() {
        held.forEach(connection -> connection.unsafe().closeForcibly());
        held.clear();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connections
    public void handlerRemoved(final ChannelHandlerContext context) {
        closeHeld();
        for (final Channel connection : waiting) {
            // Only a registered connection tells the limit that it has closed.
            context.channel().eventLoop().register(connection).addListener(ChannelFutureListener.CLOSE);
        }
        waiting.clear();
    }

    /** Stops the exception here, because Netty would print a stack trace for every failed attempt. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the next attempt
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        final Channel listening = context.channel();
        final long nowNs = NettyIo.nowNs(listening.eventLoop());
        if (!hasLogged || nowNs - loggedNs >= LOG_GAP_NS) {
            hasLogged = true;
            loggedNs = nowNs;
            LOG.warn(
                    "{} cannot accept connections, and tries again every second; {} are open: {}",
                    listening.localAddress(),
                    limit.openCount(),
                    cause.getMessage());
        }
        if (listening.config().isAutoRead()) {
            listening.config().setAutoRead(false);
            listening.eventLoop().schedule(() -> listening.config().setAutoRead(true), RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }
}
