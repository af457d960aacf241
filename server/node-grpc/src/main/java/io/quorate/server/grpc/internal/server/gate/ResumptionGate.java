package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;

/**
 * Checks a client's certificate after its handshake. TLS skips the check when a client resumes a session, so an expired certificate, or one of a
 * removed authority, would work for days.
 */
final class ResumptionGate extends ChannelInboundHandlerAdapter {
    /**
     * Only a fatal error makes a client drop its session and show its present certificate. An engine cannot be told to send an alert, so this one is
     * unencrypted: the client fails on it either way.
     */
    private static final byte[] FATAL_ALERT = {21, 3, 3, 0, 2, 2, 42};

    private final Predicate<SSLEngine> isTrusted;
    private final ConnectionLimit limit;

    ResumptionGate(final Predicate<SSLEngine> isTrusted, final ConnectionLimit limit) {
        this.limit = limit;
        this.isTrusted = isTrusted;
    }

    /** gRPC begins HTTP/2 only when it hears of the handshake. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof final SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            final SSLEngine engine = context.pipeline().get(SslHandler.class).engine();
            if (!isTrusted.test(engine)) {
                limit.failedLogin(context.channel());
                engine.getSession().invalidate();
                final ChannelHandlerContext belowTls = context.pipeline().context(SslHandler.class);
                belowTls.writeAndFlush(Unpooled.wrappedBuffer(FATAL_ALERT));
                belowTls.close();
                return;
            }
            context.pipeline().remove(this);
        }
        context.fireUserEventTriggered(event);
    }
}
