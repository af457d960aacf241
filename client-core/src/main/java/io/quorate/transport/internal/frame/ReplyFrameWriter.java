package io.quorate.transport.internal.frame;

import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a node's replies into frames.
 *
 * <p>The header identifies the node once per frame: replies with another epoch or store than {@link #header} wrote need a frame of their own.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> None, except for a failure's text. <b>Errors.</b>
 * The caller must check that there is space; writing beyond the buffer's limit throws an
 * {@link IndexOutOfBoundsException}. <b>Ownership.</b> Buffers are accessed by absolute index; their position, limit
 * and byte order are ignored and stay unchanged.
 */
public final class ReplyFrameWriter {
    /** Longest text of a failure, in bytes. */
    public static final int MAX_DETAIL_BYTES = 1_024;

    /** Largest entry without a value, failures included, in bytes. */
    public static final int MAX_BARE_ENTRY_BYTES = FrameFormat.FAILURE_HEADER_BYTES + MAX_DETAIL_BYTES;

    /** Leading bits of a UTF-8 continuation byte. */
    private static final int UTF8_CONTINUATION = 0x80;

    private static final int UTF8_LEAD_MASK = 0xC0;

    private ReplyFrameWriter() {}

    /**
     * Writes the header of a frame.
     *
     * @param frame target buffer
     * @param at start of the frame
     * @param count number of entries that follow
     * @param ringEpoch epoch of the node
     * @param nodeWallMs the node's wall clock
     * @param incarnationHigh high half of the store's UUID
     * @param incarnationLow low half of the store's UUID
     */
    public static void header(
            final ByteBuffer frame,
            final int at,
            final int count,
            final long ringEpoch,
            final long nodeWallMs,
            final long incarnationHigh,
            final long incarnationLow) {
        FrameHeaders.begin(frame, at, FrameFormat.TYPE_REPLIES, count);
        FrameFormat.putLong(frame, at + FrameFormat.FRAME_RING_EPOCH, ringEpoch);
        FrameFormat.putLong(frame, at + FrameFormat.FRAME_WALL_MS, nodeWallMs);
        FrameFormat.putLong(frame, at + FrameFormat.FRAME_INCARNATION_HIGH, incarnationHigh);
        FrameFormat.putLong(frame, at + FrameFormat.FRAME_INCARNATION_LOW, incarnationLow);
    }

    /**
     * The encoded length of a reply.
     *
     * @param reply the reply
     * @return length of its entry in bytes; if above {@link FrameFormat#MAX_ENTRY_BYTES}, a read's reply cannot travel in a frame, and a store's
     *     needs a frame of its own
     */
    public static long entryLength(final ReplicaReply reply) {
        return (long) headerBytes(reply.result()) + reply.valueLength();
    }

    /**
     * Where the value starts in an entry. {@link #entry} does not copy a value that is there already.
     *
     * @param isStore whether the entry answers a store
     * @return offset from the start of the entry
     */
    public static int valueOffset(final boolean isStore) {
        return isStore ? FrameFormat.STORE_REPLY_HEADER_BYTES : FrameFormat.READ_REPLY_HEADER_BYTES;
    }

    /**
     * Writes a reply.
     *
     * @param reply the reply; if larger than {@link FrameFormat#MAX_ENTRY_BYTES}, it must be the only one in its frame
     * @param callId id of the call
     * @param to target buffer
     * @param at start of the entry
     * @return bytes written
     */
    @SuppressWarnings("ReferenceEquality") // equal buffers are not the same memory
    public static int entry(final ReplicaReply reply, final long callId, final ByteBuffer to, final int at) {
        final int valueLength = reply.valueLength();
        final int result = reply.result();
        final int headerBytes = headerBytes(result);
        final boolean store = headerBytes == FrameFormat.STORE_REPLY_HEADER_BYTES;
        begin((byte) result, store ? (byte) reply.previous() : FrameFormat.PREVIOUS_UNKNOWN, callId, to, at);
        FrameFormat.putInt(to, at + FrameFormat.ENTRY_LENGTH, headerBytes + valueLength);
        FrameFormat.putShort(to, at + FrameFormat.REPLY_RESERVED, 0);
        FrameFormat.putLong(to, at + FrameFormat.REPLY_TIMESTAMP, reply.timestamp());
        FrameFormat.putLong(to, at + FrameFormat.REPLY_WRITER_ID, reply.writerId());
        if (store) {
            FrameFormat.putLong(to, at + FrameFormat.REPLY_PREVIOUS_TIMESTAMP, reply.previousTimestamp());
            FrameFormat.putLong(to, at + FrameFormat.REPLY_PREVIOUS_WRITER_ID, reply.previousWriterId());
        }
        if (valueLength > 0 && (reply.bytes() != to || reply.valueOffset() != at + headerBytes)) {
            to.put(at + headerBytes, reply.bytes(), reply.valueOffset(), valueLength);
        }
        return headerBytes + valueLength;
    }

    /**
     * Writes an entry that says the answer is too large for a frame and must be fetched by a separate call.
     *
     * @param callId id of the call
     * @param to target buffer
     * @param at start of the entry
     * @return bytes written
     */
    public static int tooLarge(final long callId, final ByteBuffer to, final int at) {
        begin(FrameFormat.KIND_TOO_LARGE, (byte) 0, callId, to, at);
        FrameFormat.putInt(to, at + FrameFormat.ENTRY_LENGTH, FrameFormat.ENTRY_MIN_BYTES);
        FrameFormat.putShort(to, at + FrameFormat.REPLY_RESERVED, 0);
        return FrameFormat.ENTRY_MIN_BYTES;
    }

    /**
     * Writes a failure.
     *
     * @param callId id of the call
     * @param fate a fate of {@link io.quorate.transport.ReplicaListener} that a node can report
     * @param code a {@code CODE_} constant of {@link io.quorate.transport.ReplicaListener}
     * @param detail human-readable cause, cut to {@link #MAX_DETAIL_BYTES} at a character boundary
     * @param to target buffer
     * @param at start of the entry
     * @return bytes written
     */
    public static int failure(
            final long callId,
            final int fate,
            final int code,
            final @Nullable String detail,
            final ByteBuffer to,
            final int at) {
        final byte[] text = detail == null ? new byte[0] : detail.getBytes(StandardCharsets.UTF_8);
        final int textLength = cutLength(text);
        begin(FrameFormat.KIND_FAILURE, (byte) fate, callId, to, at);
        FrameFormat.putInt(to, at + FrameFormat.ENTRY_LENGTH, FrameFormat.FAILURE_HEADER_BYTES + textLength);
        FrameFormat.putShort(to, at + FrameFormat.FAILURE_CODE, code);
        to.put(at + FrameFormat.FAILURE_HEADER_BYTES, text, 0, textLength);
        return FrameFormat.FAILURE_HEADER_BYTES + textLength;
    }

    private static void begin(
            final byte kind, final byte detail, final long callId, final ByteBuffer to, final int at) {
        to.put(at + FrameFormat.ENTRY_KIND, kind);
        to.put(at + FrameFormat.REPLY_PREVIOUS, detail);
        FrameFormat.putLong(to, at + FrameFormat.ENTRY_CALL_ID, callId);
    }

    private static int cutLength(final byte[] utf8) {
        if (utf8.length <= MAX_DETAIL_BYTES) {
            return utf8.length;
        }
        int length = MAX_DETAIL_BYTES;
        while ((utf8[length] & UTF8_LEAD_MASK) == UTF8_CONTINUATION) {
            length--;
        }
        return length;
    }

    private static int headerBytes(final int result) {
        return valueOffset(result >= ReplicaReply.STORED);
    }
}
