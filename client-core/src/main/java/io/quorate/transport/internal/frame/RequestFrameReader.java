package io.quorate.transport.internal.frame;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the requests of a frame, and is itself the current request (a flyweight).
 *
 * <pre>
 * reader.wrap(frame, 0, length);
 * while (reader.next()) {
 *     node.handle(reader, ...);
 * }
 * </pre>
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Units.</b> Timeouts are microseconds. <b>Allocation.</b> None. <b>Errors.</b> Malformed bytes throw a
 * {@link FrameFormatException} before any of them can be read; it never reads outside the frame. <b>Ownership.</b> The caller owns the frame's
 * buffer and must not change it while it is read.
 */
public final class RequestFrameReader extends FrameReader implements ReplicaRequest {

    // Decoded once, since a node asks for them many times.
    private byte kind;
    private int keyLength;

    /** Creates a reader without a frame. */
    public RequestFrameReader() {
        super(FrameFormat.TYPE_REQUESTS, FrameFormat.REQUEST_FRAME_HEADER_BYTES, false);
    }

    /**
     * Starts reading a frame.
     *
     * @param frame buffer with the frame
     * @param offset start of the frame
     * @param length length in bytes
     * @return this
     * @throws FrameFormatException if its header is malformed
     */
    public RequestFrameReader wrap(final ByteBuffer frame, final int offset, final int length) {
        wrapFrame(frame, offset, length, false);
        return this;
    }

    /**
     * Starts reading a frame with exactly one entry, which may have any size. The direct transport sends those in
     * pieces.
     *
     * @param frame buffer with the frame
     * @param offset start of the frame
     * @param length length in bytes
     * @return this
     * @throws FrameFormatException if its header is malformed
     */
    public RequestFrameReader wrapLarge(final ByteBuffer frame, final int offset, final int length) {
        wrapFrame(frame, offset, length, true);
        return this;
    }

    @Override
    @Nullable
    String flaw() {
        kind = entryKind();
        keyLength = unsignedShortAt(FrameFormat.REQUEST_KEY_LENGTH);
        if (isCancel()) {
            return null;
        }
        if (entryBytes() < FrameFormat.REQUEST_HEADER_BYTES) {
            return tooShort(FrameFormat.REQUEST_HEADER_BYTES);
        }
        return valueLength() < 0 ? tooShort(FrameFormat.REQUEST_HEADER_BYTES + keyLength()) : null;
    }

    /** {@return whether this entry cancels the call with this id instead of making a request} */
    public boolean isCancel() {
        return kind() == FrameFormat.KIND_CANCEL;
    }

    /**
     * How long the client waits for the answer, counted from sending the frame.
     *
     * @return microseconds, {@link FrameFormat#TIMEOUT_MAX_US} for that long or longer
     */
    public long timeoutUs() {
        return Integer.toUnsignedLong(intAt(FrameFormat.REQUEST_TIMEOUT_US));
    }

    @Override
    public byte kind() {
        Objects.checkIndex(FrameFormat.ENTRY_KIND, entryBytes());
        return kind;
    }

    @Override
    public int flags() {
        return Byte.toUnsignedInt(byteAt(FrameFormat.REQUEST_FLAGS));
    }

    @Override
    public long ringEpoch() {
        return longAt(FrameFormat.REQUEST_RING_EPOCH);
    }

    @Override
    public int roster() {
        return intAt(FrameFormat.REQUEST_ROSTER);
    }

    @Override
    public long timestamp() {
        return longAt(FrameFormat.REQUEST_TIMESTAMP);
    }

    @Override
    public long writerId() {
        return longAt(FrameFormat.REQUEST_WRITER_ID);
    }

    @Override
    public long requestId() {
        return longAt(FrameFormat.REQUEST_ID);
    }

    @Override
    public ByteBuffer bytes() {
        return buffer();
    }

    @Override
    public int keyOffset() {
        return entry() + FrameFormat.REQUEST_HEADER_BYTES;
    }

    @Override
    public int keyLength() {
        Objects.checkIndex(FrameFormat.REQUEST_KEY_LENGTH, entryBytes());
        return keyLength;
    }

    @Override
    public int valueOffset() {
        return keyOffset() + keyLength();
    }

    @Override
    public int valueLength() {
        return entryBytes() - FrameFormat.REQUEST_HEADER_BYTES - keyLength();
    }
}
