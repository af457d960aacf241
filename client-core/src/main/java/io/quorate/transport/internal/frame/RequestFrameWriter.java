package io.quorate.transport.internal.frame;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;

/**
 * Encodes requests into frames. You can write an entry first and put it into a frame later, with the timeout that is left by then.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Units.</b> Timeouts are microseconds. <b>Allocation.</b> None.
 * <b>Errors.</b> The caller must check that there is space ({@link #entryLength}); writing beyond the buffer's limit
 * throws an {@link IndexOutOfBoundsException}. <b>Ownership.</b> Buffers are accessed by absolute index; their
 * position, limit and byte order are ignored and stay unchanged.
 */
public final class RequestFrameWriter {
    private static final int MAX_FLAGS = 0xFF;

    private RequestFrameWriter() {}

    /** A request that keeps its own entry up to date, so that each of its sends needs only one copy. */
    public abstract static class Encoded implements ReplicaRequest {
        /** Where the key starts in the entry. The value follows it. */
        protected static final int KEY_OFFSET = FrameFormat.REQUEST_HEADER_BYTES;

        private static final byte[] NO_ENTRY = {};

        private byte[] entry = NO_ENTRY;
        private int length;

        /** Creates a request that must {@link #encode} before its first send. */
        protected Encoded() {}

        /**
         * Writes all fields but the kind and the roster, which may differ between sends.
         *
         * @param bytes has key and value at {@link #KEY_OFFSET}
         */
        protected final void encode(final byte[] bytes) {
            if (entry != bytes) {
                entry = bytes;
            }
            length = KEY_OFFSET + keyLength() + valueLength();
            fields(this, length, bytes, 0);
        }

        /** Lets go of the bytes. */
        protected final void releaseEntry() {
            entry = NO_ENTRY;
        }

        /**
         * Like {@link RequestFrameWriter#entry}.
         *
         * @param callId the client's id for the call
         * @param to the array
         * @param at the entry's offset
         */
        public final void copyTo(final long callId, final byte[] to, final int at) {
            System.arraycopy(entry, 0, to, at, length);
            to[at + FrameFormat.ENTRY_KIND] = kind();
            fieldsOfSend(callId, roster(), to, at);
        }
    }

    /**
     * Writes the header of a frame.
     *
     * @param frame target buffer
     * @param at start of the frame
     * @param count number of entries that follow
     */
    public static void header(final ByteBuffer frame, final int at, final int count) {
        FrameHeaders.begin(frame, at, FrameFormat.TYPE_REQUESTS, count);
    }

    /**
     * The encoded length of a request.
     *
     * @param request the request
     * @return length of its entry in bytes; if above {@link FrameFormat#MAX_ENTRY_BYTES}, it cannot travel in a frame: it is too large, or an
     *     entry cannot express its flags or kind
     */
    public static long entryLength(final ReplicaRequest request) {
        if (request instanceof Encoded encoded) {
            return encoded.length;
        }
        // A key longer than the 16-bit length field makes the entry too large anyway.
        return request.kind() == FrameFormat.KIND_CANCEL || (request.flags() & ~MAX_FLAGS) != 0
                ? Long.MAX_VALUE
                : (long) FrameFormat.REQUEST_HEADER_BYTES + request.keyLength() + request.valueLength();
    }

    /**
     * Writes a request, with {@link FrameFormat#TIMEOUT_MAX_US} as its timeout.
     *
     * @param request the request, whose {@link #entryLength} is at most {@link FrameFormat#MAX_ENTRY_BYTES}; for a
     *     large frame it may be longer, with a key of at most 65,535 bytes
     * @param callId returned with the answer
     * @param to target buffer
     * @param at start of the entry
     * @return bytes written
     */
    public static int entry(final ReplicaRequest request, final long callId, final ByteBuffer to, final int at) {
        final int keyLength = request.keyLength();
        final int valueLength = request.valueLength();
        final int length = FrameFormat.REQUEST_HEADER_BYTES + keyLength + valueLength;
        FrameFormat.putInt(to, at + FrameFormat.ENTRY_LENGTH, length);
        to.put(at + FrameFormat.ENTRY_KIND, request.kind());
        to.put(at + FrameFormat.REQUEST_FLAGS, (byte) request.flags());
        FrameFormat.putShort(to, at + FrameFormat.REQUEST_KEY_LENGTH, keyLength);
        FrameFormat.putLong(to, at + FrameFormat.ENTRY_CALL_ID, callId);
        FrameFormat.putInt(to, at + FrameFormat.REQUEST_TIMEOUT_US, -1);
        FrameFormat.putInt(to, at + FrameFormat.REQUEST_ROSTER, request.roster());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_RING_EPOCH, request.ringEpoch());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_TIMESTAMP, request.timestamp());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_WRITER_ID, request.writerId());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_ID, request.requestId());
        final int key = at + FrameFormat.REQUEST_HEADER_BYTES;
        if (keyLength > 0) {
            to.put(key, request.bytes(), request.keyOffset(), keyLength);
        }
        if (valueLength > 0) {
            to.put(key + keyLength, request.bytes(), request.valueOffset(), valueLength);
        }
        return length;
    }

    /** Word by word into an array, which needs far fewer checks than field by field into a buffer. */
    private static void fields(final ReplicaRequest request, final int length, final byte[] to, final int at) {
        FrameFormat.putLong(
                to,
                at + FrameFormat.ENTRY_LENGTH,
                length
                        | inWord(FrameFormat.ENTRY_KIND, Byte.toUnsignedInt(request.kind()))
                        | inWord(FrameFormat.REQUEST_FLAGS, request.flags() & MAX_FLAGS)
                        | inWord(FrameFormat.REQUEST_KEY_LENGTH, request.keyLength()));

        FrameFormat.putLong(to, at + FrameFormat.REQUEST_RING_EPOCH, request.ringEpoch());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_TIMESTAMP, request.timestamp());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_WRITER_ID, request.writerId());
        FrameFormat.putLong(to, at + FrameFormat.REQUEST_ID, request.requestId());
    }

    private static void fieldsOfSend(final long callId, final int roster, final byte[] to, final int at) {
        FrameFormat.putLong(to, at + FrameFormat.ENTRY_CALL_ID, callId);
        FrameFormat.putLong(
                to,
                at + FrameFormat.REQUEST_TIMEOUT_US,
                FrameFormat.TIMEOUT_MAX_US | inWord(FrameFormat.REQUEST_ROSTER, roster));
    }

    private static long inWord(final int fieldOffset, final long value) {
        return value << (fieldOffset % Long.BYTES * Byte.SIZE);
    }

    /**
     * {@return the length of an entry that this class has written}
     *
     * @param entries array with the entry
     * @param at start of the entry
     */
    public static int lengthAt(final byte[] entries, final int at) {
        return (int) FrameFormat.getLong(entries, at + FrameFormat.ENTRY_LENGTH);
    }

    /**
     * {@return the call id of an entry that this class has written}
     *
     * @param entries array with the entry
     * @param at start of the entry
     */
    public static long callIdAt(final byte[] entries, final int at) {
        return FrameFormat.getLong(entries, at + FrameFormat.ENTRY_CALL_ID);
    }

    /**
     * Sets the timeout of an encoded request.
     *
     * @param to buffer with the entry
     * @param at start of the entry
     * @param timeoutUs how long the client waits from now, capped at the field's maximum
     */
    public static void timeout(final ByteBuffer to, final int at, final long timeoutUs) {
        final long cut = Math.max(0, Math.min(timeoutUs, FrameFormat.TIMEOUT_MAX_US));
        FrameFormat.putInt(to, at + FrameFormat.REQUEST_TIMEOUT_US, (int) cut);
    }

    /**
     * Writes a cancellation.
     *
     * @param callId id of the call
     * @param to target buffer
     * @param at start of the entry
     * @return bytes written
     */
    public static int cancel(final long callId, final ByteBuffer to, final int at) {
        FrameFormat.putInt(to, at + FrameFormat.ENTRY_LENGTH, FrameFormat.ENTRY_MIN_BYTES);
        to.put(at + FrameFormat.ENTRY_KIND, FrameFormat.KIND_CANCEL);
        to.put(at + FrameFormat.REQUEST_FLAGS, (byte) 0);
        FrameFormat.putShort(to, at + FrameFormat.REQUEST_KEY_LENGTH, 0);
        FrameFormat.putLong(to, at + FrameFormat.ENTRY_CALL_ID, callId);
        return FrameFormat.ENTRY_MIN_BYTES;
    }
}
