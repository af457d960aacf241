package io.quorate.transport.grpc.internal.requests;

import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.frame.FrameFormat;
import io.quorate.transport.frame.ReplyFrameWriter;
import io.quorate.transport.grpc.internal.wire.FrameSizes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Packs a node's answers into frames. Passes a frame on when it is full, when the next answer does not fit its header,
 * or on request. The header identifies the node once per frame, so an answer with another epoch starts a new frame.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None once its buffer has grown, except for failures.
 */
public final class ReplyPacker {

    /** Takes frames. */
    public interface Receiver {
        /** The frame starts at index 0 of a heap buffer, and is valid during the call. */
        void onFrame(ByteBuffer frame, int length);
    }

    private final Receiver receiver;
    private ByteBuffer frame = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
    private int count;
    private int at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
    private boolean attributed;
    private long ringEpoch;
    private long nodeWallMs;
    private long incarnationHigh;
    private long incarnationLow;

    public ReplyPacker(final Receiver receiver) {
        this.receiver = receiver;
    }

    /** Whether an answer is too large to share a frame. */
    public static boolean isLarge(final NodeReply reply) {
        return ReplyFrameWriter.entryLength(reply) > FrameFormat.MAX_ENTRY_BYTES;
    }

    /** The length of a frame with only this answer. */
    public static long lengthAlone(final NodeReply reply) {
        return FrameFormat.REPLY_FRAME_HEADER_BYTES + ReplyFrameWriter.entryLength(reply);
    }

    /** Writes a frame with only this answer. */
    public static void writeAlone(final long callId, final NodeReply reply, final ByteBuffer to) {
        ReplyFrameWriter.header(
                to, 0, 1, reply.ringEpoch(), reply.nodeWallMs(), reply.incarnationHigh(), reply.incarnationLow());
        ReplyFrameWriter.entry(reply, callId, to, FrameFormat.REPLY_FRAME_HEADER_BYTES);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Adds an answer that is not large. */
    public void reply(final long callId, final NodeReply reply) {
        if (attributed && !isSameNode(reply)) {
            send();
        }
        makeRoom((int) ReplyFrameWriter.entryLength(reply));
        attribute(reply);
        at += ReplyFrameWriter.entry(reply, callId, frame, at);
        count++;
    }

    public void failure(final long callId, final int fate, final int code, final @Nullable String detail) {
        makeRoom(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
        at += ReplyFrameWriter.failure(callId, fate, code, detail, frame, at);
        count++;
    }

    /** Fails a request whose answer is larger than its client takes. */
    public void responseTooLarge(final long callId, final NodeReply reply, final int maxFrameBytes) {
        failure(
                callId,
                reply.result() < ReplicaReply.STORED ? ReplicaListener.REFUSED : ReplicaListener.MAYBE_APPLIED,
                ReplicaListener.CODE_TOO_LARGE,
                "response too large: " + lengthAlone(reply) + " bytes, the client takes " + maxFrameBytes);
    }

    /** Answers a read with "too large", which makes a gRPC client repeat it as a unary call. */
    public void askAgainUnary(final long callId) {
        makeRoom(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
        at += ReplyFrameWriter.tooLarge(callId, frame, at);
        count++;
    }

    /** Passes the current frame on, unless it is empty. */
    public void send() {
        if (count == 0) {
            return;
        }
        ReplyFrameWriter.header(frame, 0, count, ringEpoch, nodeWallMs, incarnationHigh, incarnationLow);
        final int length = at;
        count = 0;
        at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
        attributed = false;
        receiver.onFrame(frame, length);
    }

    /** Lets go of a grown buffer, if it is empty. Nothing else bounds the buffers of clients that do not read. */
    public void shrink() {
        if (count == 0 && frame.capacity() > FrameSizes.INITIAL_BYTES) {
            frame = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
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
