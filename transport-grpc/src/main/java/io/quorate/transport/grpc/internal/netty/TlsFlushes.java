package io.quorate.transport.grpc.internal.netty;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;

/**
 * Keeps flushes without data from the TLS handler. HTTP/2 flushes after every read. A plain socket ignores that, but the TLS handler takes a buffer
 * and two promises, and calls its engine to encrypt nothing. It flushes its own records, such as key updates, by itself.
 */
public final class TlsFlushes extends ChannelOutboundHandlerAdapter {
    /** True at first, for writes that came before this handler. */
    private boolean hasWrites = true;

    /** Does nothing on a connection without TLS. */
    public static void addTo(final ChannelPipeline pipeline) {
        final ChannelHandlerContext tls = pipeline.context(SslHandler.class);
        if (tls != null) {
            pipeline.addAfter(tls.name(), null, new TlsFlushes());
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it is the caller's promise
    public void write(final ChannelHandlerContext context, final Object message, final ChannelPromise promise) {
        // First, since a write that fills the buffer may cause a flush before it returns.
        hasWrites = true;
        context.write(message, promise);
    }

    @Override
    public void flush(final ChannelHandlerContext context) {
        if (hasWrites) {
            // First, since a listener may write again during the flush.
            hasWrites = false;
            context.flush();
        }
    }
}
