package io.quorate.server.grpc.internal.direct;

import io.quorate.node.NodeReply;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.limits.MessageBudget;
import io.quorate.serving.internal.requests.ReplyPacker;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.packet.LargeBuffers;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.PieceWindow;
import io.quorate.transport.internal.packet.Pieces;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The large frames of one direct connection: the request that is arriving, and the answers that wait to leave in pieces.
 * They take their memory from the node's budget, and are refused as overloaded if there is none.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None in steady state.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class LargeFrames {

    private final MessageBudget budget;
    private final ClientLoad client;
    private final LargeBuffers buffers;
    private final ReplyPacker failures;
    private final int maxRequestBytes;
    private final int maxAnswerBytes;

    private final Pieces pieces = new Pieces();
    private @Nullable ByteBuffer request;

    private final PieceWindow window = new PieceWindow();
    private final ArrayDeque<Answer> waiting = new ArrayDeque<>(1);
    private final ArrayDeque<Answer> spare = new ArrayDeque<>(1);
    /** How much of the first answer has left. */
    private int sentBytes;

    private final Progress arriving = new Progress();
    private final Progress leaving = new Progress();

    LargeFrames(
            final MessageBudget budget,
            final ClientLoad client,
            final LargeBuffers buffers,
            final ReplyPacker failures,
            final int maxRequestBytes,
            final int maxAnswerBytes) {
        this.budget = budget;
        this.client = client;
        this.buffers = buffers;
        this.failures = failures;
        this.maxRequestBytes = maxRequestBytes;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /** A buffer whose limit is that many bytes; null if the budget has no capacity. */
    private @Nullable ByteBuffer take(final int bytes) {
        if (!budget.take(client, bytes)) {
            return null;
        }
        ByteBuffer buffer = null;
        try {
            buffer = buffers.take(bytes);
            return buffer.limit(bytes);
        } finally {
            if (buffer == null) {
                budget.give(client, bytes);
            }
        }
    }

    private void give(final @Nullable ByteBuffer buffer) {
        if (buffer != null) {
            budget.give(client, buffer.limit());
            buffers.give(buffer.clear());
        }
    }

    // ---- requests

    void onLarge(final PacketReader packet) {
        give(pieces.takeFrame());
        pieces.onLarge(packet);
        final ByteBuffer frame =
                pieces.length() > 0 && pieces.length() <= maxRequestBytes ? take(pieces.length()) : null;
        if (frame != null) {
            pieces.collectIn(frame);
        }
    }

    /** Returns the frame that this piece completes, up to its limit; it is valid until {@link #endRequest}. */
    @Nullable
    ByteBuffer onPiece(final PacketReader packet, final PacketOutput out) {
        final boolean isWhole = pieces.onPiece(packet);
        arriving.moved();
        final int credit = pieces.takeCredit();
        if (credit > 0) {
            out.begin(Packets.CREDIT, Packets.CREDIT_BYTES).writeIntLE(credit);
        }
        request = isWhole ? pieces.takeFrame() : null;
        if (isWhole && request == null) {
            refuse();
        }
        return request;
    }

    /** Only after the last piece: until then, the client expects no answer. */
    private void refuse() {
        if (pieces.length() > maxRequestBytes) {
            failures.failure(
                    pieces.callId(),
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_TOO_LARGE,
                    "request too large: " + pieces.length() + " bytes, the node takes " + maxRequestBytes);
        } else {
            failures.failure(
                    pieces.callId(),
                    ReplicaListener.OVERLOADED,
                    ReplicaListener.CODE_OVERLOADED,
                    MessageBudget.NO_MEMORY);
        }
    }

    void endRequest() {
        if (request != null) {
            give(request);
            request = null;
        }
    }

    // ---- answers

    void add(final long callId, final NodeReply reply, final long deadlineNs) {
        final long length = ReplyPacker.lengthAlone(reply);
        if (length > maxAnswerBytes) {
            failures.responseTooLarge(callId, reply, maxAnswerBytes);
            return;
        }
        final Answer answer = spare.isEmpty() ? new Answer() : spare.removeFirst();
        waiting.addLast(answer);
        answer.frame = take((int) length);
        if (answer.frame == null) {
            spare.addFirst(waiting.removeLast());
            failures.failure(
                    callId,
                    reply.result() < ReplicaReply.STORED ? ReplicaListener.OVERLOADED : ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_OVERLOADED,
                    MessageBudget.NO_MEMORY_FOR_ANSWER);
            return;
        }
        answer.callId = callId;
        answer.deadlineNs = deadlineNs;
        ReplyPacker.writeAlone(callId, reply, answer.frame);
    }

    void onCredit(final PacketReader packet) {
        window.onCredit(packet.intAt(0), System.nanoTime());
    }

    boolean canWrite() {
        return !waiting.isEmpty() && window.isOpen();
    }

    /** Writes the next piece, and returns its length. Drops an answer that its client has given up, unless it has begun. */
    int writePiece(final PacketOutput out, final long nowNs) {
        final Answer answer = waiting.getFirst();
        final ByteBuffer frame = answer.frame;
        if (frame == null || (sentBytes == 0 && nowNs - answer.deadlineNs > 0)) {
            removeFirst();
            return 0;
        }
        if (sentBytes == 0) {
            out.begin(Packets.LARGE, Packets.LARGE_BYTES)
                    .writeIntLE(frame.limit())
                    .writeLongLE(answer.callId);
        }
        final int bytes = window.take(frame.limit() - sentBytes, nowNs);
        out.begin(Packets.PIECE, bytes).writeBytes(frame.array(), sentBytes, bytes);
        sentBytes += bytes;
        leaving.moved();
        if (sentBytes == frame.limit()) {
            removeFirst();
        }
        return bytes;
    }

    private void removeFirst() {
        final Answer answer = waiting.removeFirst();
        give(answer.frame);
        answer.frame = null;
        sentBytes = 0;
        spare.addFirst(answer);
    }

    boolean hasAnswers() {
        return !waiting.isEmpty();
    }

    /** For how long a frame that holds memory has not moved, as far as the calls of this method have seen it. */
    long stuckNs(final long nowNs) {
        return Math.max(arriving.stuckNs(pieces.isCollecting(), nowNs), leaving.stuckNs(hasAnswers(), nowNs));
    }

    /** Gives all memory back. */
    void release() {
        give(pieces.takeFrame());
        endRequest();
        while (!waiting.isEmpty()) {
            removeFirst();
        }
    }

    /** Notices that pieces have stopped, without reading a clock for each. */
    private static final class Progress {
        private boolean isWatched;
        private long sinceNs;

        void moved() {
            isWatched = false;
        }

        long stuckNs(final boolean isDue, final long nowNs) {
            if (!isWatched || !isDue) {
                sinceNs = nowNs;
            }
            isWatched = isDue;
            return nowNs - sinceNs;
        }
    }

    /** An answer that waits. */
    private static final class Answer {
        private @Nullable ByteBuffer frame;
        private long callId;
        private long deadlineNs;
    }
}
