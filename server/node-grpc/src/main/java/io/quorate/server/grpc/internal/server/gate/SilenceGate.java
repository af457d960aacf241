package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connection of a client that has vanished without a word. gRPC finds that out by pings, and ends the client's calls; but then the
 * connection would stay open until TCP gives up, which takes a quarter of an hour.
 */
final class SilenceGate extends ReadTimeoutHandler {

    /** The time must be longer than gRPC waits for the answer to a ping. */
    SilenceGate(final long silenceNs) {
        super(silenceNs, TimeUnit.NANOSECONDS);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    protected void readTimedOut(final ChannelHandlerContext context) {
        context.close();
    }
}
