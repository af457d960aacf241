package io.quorate.server.grpc.internal.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.node.NodeReply;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.requests.ReplyPacker;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.grpc.internal.wire.FrameStream;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import io.quorate.transport.internal.frame.FrameFormat;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a node's answers on a stream, and counts what the client has not read. Confined to one event loop. */
final class ReplyFrames {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyFrames.class);
    private static final ByteBuffer NO_FRAME = ByteBuffer.allocate(0);
    private static final int MAX_BYTES_AHEAD = 256 << 10;

    private final ServerCall<InputStream, InputStream> call;
    private final int maxFrameBytes;
    private final ClientLoad.Part client;
    private final ClientLimits limits;
    private final FrameStream outgoing = new FrameStream();
    private final ReplyPacker packer = new ReplyPacker(this::send);
    private long bytesAhead;

    ReplyFrames(
            final ServerCall<InputStream, InputStream> call,
            final Metadata headers,
            final ClientLoad.Part client,
            final ClientLimits limits) {
        this.call = call;
        this.maxFrameBytes = maxFrameBytesOf(headers);
        this.client = client;
        this.limits = limits;
    }

    private static int maxFrameBytesOf(final Metadata headers) {
        final String told = headers.get(StreamMethod.MAX_FRAME_BYTES);
        try {
            return told == null
                    ? FrameFormat.MAX_FRAME_BYTES
                    : Math.max(FrameFormat.MAX_FRAME_BYTES, Integer.parseInt(told));
        } catch (final NumberFormatException e) {
            LOG.debug("a client does not say how large frames may be", e);
            return FrameFormat.MAX_FRAME_BYTES;
        }
    }

    /** Whether gRPC has so much unwritten data, of this stream or of all the client's, that the node should get no more requests. */
    boolean isTooFarAhead() {
        if (hasTooMuchAhead() && call.isReady()) {
            caughtUp();
        }
        return hasTooMuchAhead();
    }

    private boolean hasTooMuchAhead() {
        return bytesAhead > MAX_BYTES_AHEAD || (bytesAhead > 0 && client.isFull(limits));
    }

    /** The client has read most of what was sent, or never will. */
    void caughtUp() {
        if (bytesAhead > 0) {
            client.give(0, bytesAhead);
            bytesAhead = 0;
        }
    }

    /** Collects small answers and failures. */
    ReplyPacker packer() {
        return packer;
    }

    /** A large read can be repeated by a unary call. The previous value of a store cannot, so it gets its own frame. */
    void reply(final long callId, final NodeReply reply) {
        if (!ReplyPacker.isLarge(reply)) {
            packer.reply(callId, reply);
        } else if (reply.result() < ReplicaReply.STORED) {
            packer.askAgainUnary(callId);
        } else if (ReplyPacker.lengthAlone(reply) > maxFrameBytes) {
            packer.responseTooLarge(callId, reply, maxFrameBytes);
        } else {
            packer.send();
            final ByteBuffer frame = ByteBuffer.allocate((int) ReplyPacker.lengthAlone(reply));
            ReplyPacker.writeAlone(callId, reply, frame);
            send(frame, frame.capacity());
        }
    }

    private void send(final ByteBuffer frame, final int length) {
        call.sendMessage(outgoing.of(frame, length));
        // gRPC has copied it. A stream must not keep the buffer alive.
        outgoing.of(NO_FRAME, 0);
        if (call.isReady()) {
            caughtUp();
        } else {
            bytesAhead += length;
            client.addUnread(length);
        }
    }
}
