package io.quorate.transport.grpc.internal.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.frame.FrameFormat;
import io.quorate.transport.frame.ReplyFrameWriter;
import io.quorate.transport.grpc.internal.limits.ClientLimits;
import io.quorate.transport.grpc.internal.limits.ClientLoad;
import io.quorate.transport.grpc.internal.wire.FrameSizes;
import io.quorate.transport.grpc.internal.wire.FrameStream;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs a node's answers into frames. Sends a frame when it is full, when the next answer does not fit its header, or on request.
 *
 * <p>The header identifies the node once per frame, so an answer with another epoch starts a new frame. Confined to one event loop.
 */
final class ReplyFrames {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyFrames.class);
    private static final int MAX_BYTES_AHEAD = 256 << 10;

    private final ServerCall<InputStream, InputStream> call;
    private final int maxFrameBytes;
    private final ClientLoad.Part client;
    private final ClientLimits limits;
    private final FrameStream outgoing = new FrameStream();
    private ByteBuffer frame = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
    private int count;
    private long bytesAhead;
    private int at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
    private boolean attributed;
    private long ringEpoch;
    private long nodeWallMs;
    private long incarnationHigh;
    private long incarnationLow;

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

    boolean isEmpty() {
        return count == 0;
    }

    void reply(final long callId, final NodeReply reply) {
        final long entryBytes = ReplyFrameWriter.entryLength(reply);
        if (entryBytes > FrameFormat.MAX_ENTRY_BYTES) {
            large(callId, reply, entryBytes);
            return;
        }
        if (attributed && !isSameNode(reply)) {
            send();
        }
        makeRoom((int) entryBytes);
        attribute(reply);
        at += ReplyFrameWriter.entry(reply, callId, frame, at);
        count++;
    }

    void failure(final long callId, final int fate, final int code, final @Nullable String detail) {
        makeRoom(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
        at += ReplyFrameWriter.failure(callId, fate, code, detail, frame, at);
        count++;
    }

    /** Answers a read with "too large", which makes the client repeat it as a unary call. */
    void askAgainUnary(final long callId) {
        makeRoom(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
        at += ReplyFrameWriter.tooLarge(callId, frame, at);
        count++;
    }

    /**
     * Handles an answer that is too large for a shared frame. A read can be repeated by a unary call; the previous value of a store cannot, so
     * it gets a frame of its own.
     */
    private void large(final long callId, final NodeReply reply, final long entryBytes) {
        if (reply.result() < ReplicaReply.STORED) {
            askAgainUnary(callId);
            return;
        }
        send();
        final long frameBytes = FrameFormat.REPLY_FRAME_HEADER_BYTES + entryBytes;
        if (frameBytes > maxFrameBytes) {
            failure(
                    callId,
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_TOO_LARGE,
                    "response too large: " + frameBytes + " bytes, the client takes " + maxFrameBytes);
            return;
        }
        frame = FrameSizes.grown(frame, 0, (int) frameBytes);
        attribute(reply);
        at += ReplyFrameWriter.entry(reply, callId, frame, at);
        count++;
        send();
        frame = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
    }

    /** Sends the current frame, unless it is empty. */
    void send() {
        if (count == 0) {
            return;
        }
        ReplyFrameWriter.header(frame, 0, count, ringEpoch, nodeWallMs, incarnationHigh, incarnationLow);
        final int length = at;
        count = 0;
        at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
        attributed = false;
        call.sendMessage(outgoing.of(frame, length));
        if (call.isReady()) {
            caughtUp();
        } else {
            bytesAhead += length;
            client.addUnread(length);
        }
    }

    private void makeRoom(final int entryBytes) {
        if (at + entryBytes > FrameFormat.MAX_FRAME_BYTES) {
            send();
        }
        if (at + entryBytes > frame.capacity()) {
            frame = FrameSizes.grown(frame, at, at + entryBytes);
        }
    }

    private void attribute(final NodeReply reply) {
        if (!attributed) {
            attributed = true;
            ringEpoch = reply.ringEpoch();
            nodeWallMs = reply.nodeWallMs();
            incarnationHigh = reply.incarnationHigh();
            incarnationLow = reply.incarnationLow();
        }
    }

    private boolean isSameNode(final NodeReply reply) {
        return ringEpoch == reply.ringEpoch()
                && incarnationHigh == reply.incarnationHigh()
                && incarnationLow == reply.incarnationLow();
    }
}
