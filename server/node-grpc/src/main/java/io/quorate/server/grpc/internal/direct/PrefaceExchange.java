package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.transport.internal.packet.Preface;
import java.io.IOException;
import java.util.List;

/** Answers a client's preface with the node's, so that a client with the wrong idea of TLS can say what is wrong. */
final class PrefaceExchange extends ByteToMessageDecoder {

    /** Adds the handlers for what follows the preface. */
    interface Setup {
        void run(ChannelPipeline pipeline) throws IOException;
    }

    private final Preface own;
    private final Setup setup;
    private boolean isRefused;

    PrefaceExchange(final Preface own, final Setup setup) {
        this.own = own;
        this.setup = setup;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
            throws IOException {
        if (isRefused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() < Preface.BYTES) {
            return;
        }
        final byte[] theirs = new byte[Preface.BYTES];
        in.readBytes(theirs);
        // Until the setup has succeeded, nothing may reach the handlers behind this one.
        isRefused = true;
        final ChannelFuture written = context.writeAndFlush(Unpooled.wrappedBuffer(own.bytes()));
        if (Preface.of(theirs) == own) {
            setup.run(context.pipeline());
            context.pipeline().remove(this);
        } else {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }
}
