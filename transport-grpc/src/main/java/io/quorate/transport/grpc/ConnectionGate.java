package io.quorate.transport.grpc;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the connection limit of a listening channel. Runs before all other handlers, so that excess connections cost no more than the accept.
 * gRPC itself has no such limit.
 *
 * <p>If the operating system refuses to accept, usually because file descriptors ran out, it logs that and continues a second later.
 */
final class ConnectionGate extends ChannelInboundHandlerAdapter {
    static final long RETRY_MS = 1_000;
    static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);

    private static final int MAX_HELD = 64;

    private final List<Channel> held = new ArrayList<>();
    private final ConnectionLimit limit;
    private final boolean tls;
    private final long silenceNs;
    private boolean hasLogged;
    private long loggedNs;

    /** Closes connections from which nothing has come for a time. */
    ConnectionGate(final ConnectionLimit limit, final boolean tls, final long silenceNs) {
        this.limit = limit;
        this.tls = tls;
        this.silenceNs = silenceNs;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object accepted) {
        if (accepted instanceof final Channel connection) {
            if (!limit.admit(connection)) {
                refuse(context, connection);
                return;
            }
            connection
                    .pipeline()
                    .addFirst(new SilenceGate(silenceNs), tls ? new TlsGate(limit) : new PrefaceGate(limit));
        }
        context.fireChannelRead(accepted);
    }

    /** A blocked address would try again as soon as its connection is closed. So that waits, unread. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    private void refuse(final ChannelHandlerContext context, final Channel connection) {
        if (held.size() < MAX_HELD && limit.isBlocked(connection)) {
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
    public void handlerRemoved(final ChannelHandlerContext context) {
        closeHeld();
    }

    /** Stops the exception here, because Netty would print a stack trace for every failed attempt. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the next attempt
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        final Channel listening = context.channel();
        final long nowNs = listening.eventLoop().ticker().nanoTime();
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
