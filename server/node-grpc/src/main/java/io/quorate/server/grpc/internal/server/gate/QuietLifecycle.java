package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LifecycleManager;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;

/**
 * Suppresses one kind of server-side write error: an answer that could not be sent because the client had cancelled its call or disconnected.
 * The call already knows that it is cancelled, and gRPC would only print a stack trace.
 */
final class QuietLifecycle implements Http2LifecycleManager {
    private final Http2LifecycleManager grpc;

    QuietLifecycle(final Http2LifecycleManager grpc) {
        this.grpc = grpc;
    }

    @Override
    public void onError(final ChannelHandlerContext context, final boolean outbound, final Throwable cause) {
        final boolean isTooLate = outbound
                && cause instanceof final Http2Exception.StreamException failure
                && failure.error() == Http2Error.STREAM_CLOSED;
        if (!isTooLate) {
            grpc.onError(context, outbound, cause);
        }
    }

    @Override
    public void closeStreamLocal(final Http2Stream stream, final ChannelFuture future) {
        grpc.closeStreamLocal(stream, future);
    }

    @Override
    public void closeStreamRemote(final Http2Stream stream, final ChannelFuture future) {
        grpc.closeStreamRemote(stream, future);
    }

    @Override
    public void closeStream(final Http2Stream stream, final ChannelFuture future) {
        grpc.closeStream(stream, future);
    }

    @Override
    public ChannelFuture resetStream(
            final ChannelHandlerContext context,
            final int streamId,
            final long errorCode,
            final ChannelPromise promise) {
        return grpc.resetStream(context, streamId, errorCode, promise);
    }

    @Override
    public ChannelFuture goAway(
            final ChannelHandlerContext context,
            final int lastStreamId,
            final long errorCode,
            final ByteBuf debugData,
            final ChannelPromise promise) {
        return grpc.goAway(context, lastStreamId, errorCode, debugData, promise);
    }
}
