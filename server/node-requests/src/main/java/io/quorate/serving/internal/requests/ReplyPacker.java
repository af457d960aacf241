package io.quorate.serving.internal.requests;

import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Packs a node's answers into frames. Passes a frame on when it is full, when the next answer does not fit its header,
 * or on request. The header identifies the node once per frame, so an answer with another epoch starts a new frame.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None in steady state, except for failures.
 */
public final class ReplyPacker implements NodeFrame.Output {

    /** Takes frames. */
    public interface Receiver {
        /** The frame starts at index 0 of the lent buffer, or of a heap buffer that is valid during the call. */
        void onFrame(ByteBuffer frame, int length);

        /** Lends the buffer in which the next frame will leave, with space for the largest. Null if there is none. */
        default @Nullable ByteBuffer lend() {
            return null;
        }
    }

    /** Buffers for the largest frame, which the packers of an event loop borrow when their own is too small. */
    private static final ThreadLocal<ArrayDeque<ByteBuffer>> SPARES = ThreadLocal.withInitial(ArrayDeque::new);

    private static final int MAX_SPARES = 32;
    /** Enough for a few dozen small answers. */
    private static final int OWN_BYTES = 4 << 10;

    private final Receiver receiver;
    private final ByteBuffer own = ByteBuffer.allocate(OWN_BYTES);
    private ByteBuffer frame = own;
    private boolean isLent;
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

    @Override
    public boolean place(
            final NodeReply reply, final boolean isStore, final byte[] source, final int offset, final int length) {
        final int headerBytes = ReplyFrameWriter.valueOffset(isStore);
        if (length > Math.min(FrameFormat.MAX_ENTRY_BYTES, frame.capacity() - at) - headerBytes) {
            return false;
        }
        frame.put(at + headerBytes, source, offset, length);
        reply.wrapValue(frame, at + headerBytes, length);
        return true;
    }

    /** Adds an answer that is not large. */
    public void reply(final long callId, final NodeReply reply) {
        if (attributed && !isSameNode(reply)) {
            // Copy the value first: it may lie in the buffer that is about to be sent.
            reply.setValue(reply.bytes(), reply.valueOffset(), reply.valueLength());
            send();
        }
        ensureCapacity((int) ReplyFrameWriter.entryLength(reply));
        attribute(reply);
        at += ReplyFrameWriter.entry(reply, callId, frame, at);
        count++;
    }

    public void failure(final long callId, final int fate, final int code, final @Nullable String detail) {
        ensureCapacity(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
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
        ensureCapacity(ReplyFrameWriter.MAX_BARE_ENTRY_BYTES);
        at += ReplyFrameWriter.tooLarge(callId, frame, at);
        count++;
    }

    /** Passes the current frame on, unless it is empty. */
    public void send() {
        if (count == 0) {
            return;
        }
        ReplyFrameWriter.header(frame, 0, count, ringEpoch, nodeWallMs, incarnationHigh, incarnationLow);
        final ByteBuffer full = frame;
        final int length = at;
        clear();
        receiver.onFrame(full, length);
    }

    /** Discards the current frame, and a buffer that the receiver has lent for it. */
    public void clear() {
        count = 0;
        at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
        attributed = false;
        if (isLent) {
            isLent = false;
            frame = own;
        }
    }

    /** Gives a borrowed buffer back, if it is empty. Kept, those of a thousand streams would fill a small heap. */
    public void rest() {
        if (count == 0 && !isLent && frame.capacity() > own.capacity()) {
            final ArrayDeque<ByteBuffer> spares = SPARES.get();
            if (spares.size() < MAX_SPARES) {
                spares.push(frame);
            }
            frame = own;
        }
    }

    private void ensureCapacity(final int entryBytes) {
        if (at + entryBytes > FrameFormat.MAX_FRAME_BYTES) {
            send();
        }
        // Only now that an entry is certain, so that an idle connection holds no buffer of the receiver.
        final ByteBuffer lent = count == 0 && frame.capacity() == OWN_BYTES ? receiver.lend() : null;
        if (lent != null) {
            frame = lent;
            isLent = true;
        } else if (at + entryBytes > frame.capacity()) {
            final ByteBuffer spare = SPARES.get().poll();
            frame = (spare == null ? ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES) : spare).put(0, frame, 0, at);
        }
    }

    private void attribute(final NodeReply reply) {
        // The latest reading, since that of a held request must be from after its hold.
        nodeWallMs = reply.nodeWallMs() > nodeWallMs || !attributed ? reply.nodeWallMs() : nodeWallMs;
        if (!attributed) {
            attributed = true;
            ringEpoch = reply.ringEpoch();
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
