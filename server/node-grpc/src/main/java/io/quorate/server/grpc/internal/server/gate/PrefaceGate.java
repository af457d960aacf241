package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.serving.internal.requests.Share;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes an accepted connection unless it starts with the HTTP/2 preface.
 *
 * <p>Every port sooner or later gets port scanners, web browsers and TLS clients. gRPC would log a stack trace for each of them.
 */
public final class PrefaceGate extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(PrefaceGate.class);
    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();

    private final ConnectionLimit limit;
    private final ServerLoops loops;

    public PrefaceGate(final ConnectionLimit limit, final ServerLoops loops) {
        this.loops = loops;
        this.limit = limit;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int known = Math.min(in.readableBytes(), PREFACE.readableBytes());
        if (!ByteBufUtil.equals(in, in.readerIndex(), PREFACE, PREFACE.readerIndex(), known)) {
            LOG.debug("{} does not speak HTTP/2", context.channel().remoteAddress());
            in.skipBytes(in.readableBytes());
            // The settings of HTTP/2 are still queued. From them, a TLS client learns that this is no TLS server.
            context.flush();
            context.close();
        } else if (known == PREFACE.readableBytes()) {
            final Http2ConnectionHandler http2 = context.pipeline().get(Http2ConnectionHandler.class);
            if (http2 != null) {
                http2.encoder().lifecycleManager(new QuietLifecycle(http2));
                limit.guard(context.channel(), http2);
            }
            context.pipeline().addAfter(context.name(), null, new CallPace(new Share(loops.current())));
            // Pass the bytes read so far to the next handler.
            context.pipeline().remove(this);
        }
    }
}
