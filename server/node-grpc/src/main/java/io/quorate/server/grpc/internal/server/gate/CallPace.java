package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import io.quorate.serving.internal.requests.Share;
import java.util.ArrayDeque;

/**
 * Lets an HTTP/2 connection start only a few calls at a stretch. One read can hold a thousand, and gRPC would set them
 * all up before the event loop looks at another connection. The bytes behind the last one wait for a later iteration of
 * the loop.
 *
 * <p>It reads only the length and type of each frame, from the connection's preface on.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None while a connection stays within its share.
 */
final class CallPace extends ChannelDuplexHandler {

    static final int CALLS_PER_ITERATION = 32;

    private static final int PREFACE_BYTES =
            Http2CodecUtil.connectionPrefaceBuf().readableBytes();
    /** A frame begins with three bytes of length and one of type. */
    private static final int START_BYTES = 4;

    private final Share share;
    private final ArrayDeque<ByteBuf> held = new ArrayDeque<>(1);
    /** How many bytes there are before the next frame. */
    private int skipBytes = PREFACE_BYTES;

    private int start;
    private int startBytes;

    CallPace(final Share share) {
        this.share = share;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        final boolean waits = !held.isEmpty();
        held.addLast((ByteBuf) message);
        if (!waits) {
            passOn(context);
        }
    }

    private void passOn(final ChannelHandlerContext context) {
        for (ByteBuf bytes = held.peekFirst(); bytes != null; bytes = held.peekFirst()) {
            final int count = admit(bytes);
            if (count < bytes.readableBytes()) {
                context.channel().config().setAutoRead(false);
                share.defer(() -> onResume(context));
                if (count > 0) {
                    context.fireChannelRead(bytes.readRetainedSlice(count));
                }
                return;
            }
            context.fireChannelRead(held.removeFirst());
        }
    }

    /** How many of the bytes may pass now. They end where a frame does, once the share is used up. */
    private int admit(final ByteBuf bytes) {
        final int first = bytes.readerIndex();
        final int end = bytes.writerIndex();
        int at = first;
        while (true) {
            final int skipped = Math.min(skipBytes, end - at);
            skipBytes -= skipped;
            at += skipped;
            if (at == end || (startBytes == 0 && share.isUsedUp())) {
                return at - first;
            }
            start = start << Byte.SIZE | bytes.getUnsignedByte(at++);
            if (++startBytes == START_BYTES) {
                startBytes = 0;
                skipBytes = Http2CodecUtil.FRAME_HEADER_LENGTH - START_BYTES + (start >>> Byte.SIZE);
                if ((byte) start == Http2FrameTypes.HEADERS) {
                    share.spend(Share.SLICE_BYTES / CALLS_PER_ITERATION);
                }
            }
        }
    }

    private void onResume(final ChannelHandlerContext context) {
        // A closed connection keeps its handlers until a later task, but gRPC's server may have terminated with it.
        if (context.isRemoved() || !context.channel().isActive()) {
            return;
        }
        passOn(context);
        context.fireChannelReadComplete();
        if (held.isEmpty()) {
            context.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context) {
        share.rest();
        context.fireChannelReadComplete();
    }

    /** HTTP/2 asks for more whenever reading is off. */
    @Override
    public void read(final ChannelHandlerContext context) {
        if (held.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        held.forEach(ByteBuf::release);
        held.clear();
    }
}
