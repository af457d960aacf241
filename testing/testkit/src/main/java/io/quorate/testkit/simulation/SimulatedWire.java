package io.quorate.testkit.simulation;

import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages of one connection. They travel as frames, byte for byte as on a real stream. If a message does
 * not fit into a frame, or the node has no streams, it travels as an object, like a unary call. The receiver knows only
 * what it decodes.
 *
 * <p>A frame carries one message, because faults hit each message separately. A request's frame also carries the
 * cancels since the previous request. Replies that a loop reads together are {@linkplain #join joined}.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedWire {
    private static final byte GARBAGE = (byte) 0xA5;
    private static final int MAX_CANCELS = 64;
    private static final int MAX_JOINED = 128;
    private static final int CANCEL_BYTES = 16;
    /** The offset of the timestamp's upper half in a request entry. */
    private static final int TIMESTAMP_HIGH_AT = 36;

    private final boolean streams;
    private final PlantedBug bug;
    private final List<Long> cancels = new ArrayList<>();
    private final RequestFrameReader requestReader = new RequestFrameReader();
    private final ReplyFrameReader replyReader = new ReplyFrameReader();

    /** A message in flight, which may arrive several times. If it has no frame, the receiver gets its content. */
    record Message<T>(@Nullable ByteBuffer frame, long callId, T content) {}

    /** Receives a request at the node. */
    interface RequestSink {
        void onRequest(long callId, TestRequest request);
    }

    /** Receives an answer at the client. A reply is valid only during the call. */
    interface AnswerSink {
        /** Comes before the answers of a frame. */
        default void onFrame(final ReplyFrameReader frame) {}

        void onReply(long callId, ReplicaReply reply);

        void onFailure(long callId, int fate, int code, @Nullable String detail);
    }

    SimulatedWire(final boolean streams, final PlantedBug bug) {
        this.streams = streams;
        this.bug = bug;
    }

    boolean hasStreams() {
        return streams;
    }

    // ---- at the client

    /** Queues a cancel, which travels with the next request. */
    void cancel(final long callId) {
        if (streams && cancels.size() < MAX_CANCELS) {
            cancels.add(callId);
        }
    }

    /** Drops the queued cancels of a broken connection. */
    void reset() {
        cancels.clear();
    }

    Message<TestRequest> encode(final TestRequest request, final long callId, final long timeoutUs) {
        final long entryBytes = RequestFrameWriter.entryLength(request);
        return new Message<>(
                streams && entryBytes <= FrameFormat.MAX_ENTRY_BYTES
                        ? frame(request, (int) entryBytes, callId, timeoutUs)
                        : null,
                callId,
                request);
    }

    private ByteBuffer frame(final TestRequest request, final int entryBytes, final long callId, final long timeoutUs) {
        final int cancelBytes = cancels.size() * CANCEL_BYTES;
        final ByteBuffer to = ByteBuffer.allocate(FrameFormat.REQUEST_FRAME_HEADER_BYTES + cancelBytes + entryBytes);
        RequestFrameWriter.header(to, 0, cancels.size() + 1);
        int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        for (final long cancelled : cancels) {
            at += RequestFrameWriter.cancel(cancelled, to, at);
        }
        cancels.clear();
        RequestFrameWriter.entry(request, callId, to, at);
        RequestFrameWriter.timeout(to, at, timeoutUs);
        if (bug == PlantedBug.TIMESTAMP_CUT_IN_FRAME) {
            to.putInt(at + TIMESTAMP_HIGH_AT, 0);
        }
        return to;
    }

    /** Puts neighbouring replies into one frame where their node could have: if the frames' headers are equal. */
    static List<Message<SimulatedNode.Answer>> join(final List<Message<SimulatedNode.Answer>> messages) {
        final int header = FrameFormat.REPLY_FRAME_HEADER_BYTES;
        final List<Message<SimulatedNode.Answer>> joined = new ArrayList<>();
        int next = 0;
        while (next < messages.size()) {
            final Message<SimulatedNode.Answer> first = messages.get(next++);
            final ByteBuffer head = first.frame();
            final TestReply reply = first.content().reply();
            if (head == null || reply == null) {
                joined.add(first);
                continue;
            }
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.write(head.array(), head.arrayOffset(), head.limit());
            int count = 1;
            for (; next < messages.size() && count < MAX_JOINED; next++, count++) {
                final ByteBuffer more = messages.get(next).frame();
                if (more == null
                        || bytes.size() + more.limit() > FrameFormat.MAX_ENTRY_BYTES
                        || !more.slice(0, header).equals(head.slice(0, header))) {
                    break;
                }
                bytes.write(more.array(), more.arrayOffset() + header, more.limit() - header);
            }
            final ByteBuffer frame = ByteBuffer.wrap(bytes.toByteArray());
            ReplyFrameWriter.header(
                    frame,
                    0,
                    count,
                    reply.ringEpoch(),
                    reply.nodeWallMs(),
                    reply.incarnationHigh(),
                    reply.incarnationLow());
            joined.add(new Message<>(frame, first.callId(), first.content()));
        }
        return joined;
    }

    void decodeAnswer(final Message<SimulatedNode.Answer> message, final AnswerSink sink) {
        final ByteBuffer sent = message.frame();
        if (sent == null) {
            final SimulatedNode.Answer answer = message.content();
            final TestReply reply = answer.reply();
            if (reply == null) {
                sink.onFailure(message.callId(), answer.fate(), answer.code(), answer.detail());
            } else {
                // Pass a copy, because the message may arrive again.
                deliver(message.callId(), TestReply.copyOf(reply), sink);
            }
            return;
        }
        final byte[] frame = new byte[sent.limit()];
        sent.get(0, frame);
        replyReader.wrap(ByteBuffer.wrap(frame), 0, frame.length);
        sink.onFrame(replyReader);
        while (replyReader.next()) {
            if (replyReader.isFailure()) {
                final String detail = replyReader.detail();
                sink.onFailure(
                        replyReader.callId(), replyReader.fate(), replyReader.code(), detail.isEmpty() ? null : detail);
            } else {
                sink.onReply(replyReader.callId(), replyReader);
            }
        }
        // Exposes code that keeps the flyweight's bytes after the callback.
        Arrays.fill(frame, GARBAGE);
    }

    private static void deliver(final long callId, final TestReply reply, final AnswerSink sink) {
        sink.onReply(callId, reply);
        Arrays.fill(reply.bytes().array(), GARBAGE);
    }

    // ---- at the node

    /** Cancels are only hints, and are ignored here, so a cancelled request may stay in flight for a long time. */
    void decodeRequest(final Message<TestRequest> message, final RequestSink sink) {
        final ByteBuffer frame = message.frame();
        if (frame == null) {
            sink.onRequest(message.callId(), message.content());
            return;
        }
        requestReader.wrap(frame, 0, frame.limit());
        while (requestReader.next()) {
            if (!requestReader.isCancel()) {
                sink.onRequest(requestReader.callId(), TestRequest.copyOf(requestReader));
            }
        }
    }

    Message<SimulatedNode.Answer> encode(final SimulatedNode.Answer answer, final long callId) {
        return new Message<>(streams ? frame(answer, callId) : null, callId, answer);
    }

    private static @Nullable ByteBuffer frame(final SimulatedNode.Answer answer, final long callId) {
        final TestReply reply = answer.reply();
        final long entryBytes =
                reply == null ? ReplyFrameWriter.MAX_BARE_ENTRY_BYTES : ReplyFrameWriter.entryLength(reply);
        if (entryBytes > FrameFormat.MAX_ENTRY_BYTES) {
            return null;
        }
        final ByteBuffer to = ByteBuffer.allocate(FrameFormat.REPLY_FRAME_HEADER_BYTES + (int) entryBytes);
        final int at = FrameFormat.REPLY_FRAME_HEADER_BYTES;
        if (reply == null) {
            // The client does not need to know which store refused.
            ReplyFrameWriter.header(to, 0, 1, 0, 0, 0, 0);
            final int length = ReplyFrameWriter.failure(callId, answer.fate(), answer.code(), answer.detail(), to, at);
            return ByteBuffer.wrap(Arrays.copyOf(to.array(), at + length));
        }
        ReplyFrameWriter.header(
                to, 0, 1, reply.ringEpoch(), reply.nodeWallMs(), reply.incarnationHigh(), reply.incarnationLow());
        ReplyFrameWriter.entry(reply, callId, to, at);
        return to;
    }
}
