package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.transport.grpc.internal.netty.TlsFlushes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes an accepted connection unless it starts with a TLS handshake. Tells HTTP/2 clients why, as their users could not guess it.
 */
public final class TlsGate extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(TlsGate.class);
    private static final int HANDSHAKE_RECORD = 22;
    /** The first byte of HTTP/2's preface. */
    private static final int PREFACE_START = 'P';

    private static final int GO_AWAY_FRAME = 7;
    private static final int SETTINGS_FRAME = 4;
    private static final int GO_AWAY_HEADER_BYTES = 8;
    private static final ByteBuf REFUSAL = refusal();

    private final ConnectionLimit limit;
    private final ServerLoops loops;
    private final Predicate<SSLEngine> isTrusted;

    public TlsGate(final ConnectionLimit limit, final ServerLoops loops, final Predicate<SSLEngine> isTrusted) {
        this.loops = loops;
        this.limit = limit;
        this.isTrusted = isTrusted;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int first = in.getUnsignedByte(in.readerIndex());
        if (first == HANDSHAKE_RECORD) {
            final ChannelHandlerContext tls = guard(context.pipeline(), limit, isTrusted);
            context.pipeline().addAfter(tls.name(), null, new PrefaceGate(limit, loops));
            TlsFlushes.addTo(context.pipeline());
            // Pass the bytes read so far to the next handler.
            context.pipeline().remove(this);
            return;
        }
        LOG.debug("{} does not speak TLS", context.channel().remoteAddress());
        in.skipBytes(in.readableBytes());
        if (first == PREFACE_START) {
            context.writeAndFlush(REFUSAL.duplicate()).addListener(ChannelFutureListener.CLOSE);
        } else {
            context.close();
        }
    }

    /** Checks and counts the client of a connection whose TLS handshake begins. Returns the place of its TLS handler. */
    public static ChannelHandlerContext guard(
            final ChannelPipeline pipeline, final ConnectionLimit limit, final Predicate<SSLEngine> isTrusted) {
        final ChannelHandlerContext tls = pipeline.context(SslHandler.class);
        pipeline.addAfter(tls.name(), null, new ResumptionGate(isTrusted, limit));
        limit.identify(pipeline.channel(), (SslHandler) tls.handler());
        return tls;
    }

    /** Empty settings, which must come first, and the end of the connection with its reason. */
    private static ByteBuf refusal() {
        final byte[] reason = "this node requires TLS".getBytes(StandardCharsets.US_ASCII);
        final ByteBuf frames = Unpooled.directBuffer();
        frames.writeMedium(0).writeByte(SETTINGS_FRAME).writeByte(0).writeInt(0);
        frames.writeMedium(GO_AWAY_HEADER_BYTES + reason.length)
                .writeByte(GO_AWAY_FRAME)
                .writeByte(0)
                .writeInt(0);
        frames.writeInt(0).writeInt((int) Http2Error.INADEQUATE_SECURITY.code()).writeBytes(reason);
        return Unpooled.unreleasableBuffer(
                Unpooled.copiedBuffer(ByteBufUtil.getBytes(frames)).asReadOnly());
    }
}
