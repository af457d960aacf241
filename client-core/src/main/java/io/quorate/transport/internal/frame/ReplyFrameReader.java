package io.quorate.transport.internal.frame;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the replies of a frame, and is itself the current reply (a flyweight).
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None, except {@link #detail()}. <b>Errors.</b> Malformed bytes throw a
 * {@link FrameFormatException} before any of them can be read; it never reads outside the frame. <b>Ownership.</b> The caller owns the frame's
 * buffer and must not change it while it is read.
 */
public final class ReplyFrameReader extends FrameReader implements ReplicaReply {
    private long ringEpoch;
    private long nodeWallMs;
    private long incarnationHigh;
    private long incarnationLow;
    private int headerBytes;

    /** The current entry's version, which the engine reads several times. */
    private long timestamp;

    private long writerId;
    private boolean isLarge;

    /** Creates a reader without a frame. */
    public ReplyFrameReader() {
        super(FrameFormat.TYPE_REPLIES, FrameFormat.REPLY_FRAME_HEADER_BYTES, true);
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
    public ReplyFrameReader wrap(final ByteBuffer frame, final int offset, final int length) {
        return wrap(frame, offset, length, false);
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
    public ReplyFrameReader wrapLarge(final ByteBuffer frame, final int offset, final int length) {
        return wrap(frame, offset, length, true);
    }

    private ReplyFrameReader wrap(final ByteBuffer frame, final int offset, final int length, final boolean large) {
        wrapFrame(frame, offset, length, large);
        isLarge = large;
        ringEpoch = FrameFormat.getLong(frame, offset + FrameFormat.FRAME_RING_EPOCH);
        nodeWallMs = FrameFormat.getLong(frame, offset + FrameFormat.FRAME_WALL_MS);
        incarnationHigh = FrameFormat.getLong(frame, offset + FrameFormat.FRAME_INCARNATION_HIGH);
        incarnationLow = FrameFormat.getLong(frame, offset + FrameFormat.FRAME_INCARNATION_LOW);
        return this;
    }

    @Override
    @Nullable
    String flaw() {
        if (hasVersion()) {
            timestamp = longAt(FrameFormat.REPLY_TIMESTAMP);
            writerId = longAt(FrameFormat.REPLY_WRITER_ID);
            if (entryKind() == VALUE && entryBytes() <= FrameFormat.MAX_ENTRY_BYTES) {
                headerBytes = FrameFormat.READ_REPLY_HEADER_BYTES;
                return null;
            }
        }
        return flawOfKind();
    }

    private @Nullable String flawOfKind() {
        switch (entryKind()) {
            case ABSENT, VALUE, TOMBSTONE -> headerBytes = FrameFormat.READ_REPLY_HEADER_BYTES;
            case STORED, KEPT_NEWER, EQUAL -> headerBytes = FrameFormat.STORE_REPLY_HEADER_BYTES;
            case FrameFormat.KIND_FAILURE -> headerBytes = FrameFormat.FAILURE_HEADER_BYTES;
            case FrameFormat.KIND_TOO_LARGE -> headerBytes = FrameFormat.ENTRY_MIN_BYTES;
            default -> {
                return "a reply of kind " + entryKind();
            }
        }
        if (entryBytes() < headerBytes) {
            return tooShort(headerBytes);
        }
        if (isStore()) {
            final int previous = previous();
            return previous < PREVIOUS_UNKNOWN || previous > TOMBSTONE
                    ? "a reply tells a previous state " + previous
                    : null;
        }
        if (entryBytes() > FrameFormat.MAX_ENTRY_BYTES && !(isLarge && entryKind() == VALUE)) {
            return "an entry of kind " + entryKind() + " has " + entryBytes() + " bytes: it may have "
                    + FrameFormat.MAX_ENTRY_BYTES;
        }
        return isFailure() && (fate() < ReplicaListener.REFUSED || fate() > ReplicaListener.MAYBE_APPLIED)
                ? "a failure tells a fate " + fate()
                : null;
    }

    /**
     * Whether the request failed. If so, {@link #fate()}, {@link #code()} and {@link #detail()} describe the failure, and there is no version.
     *
     * @return false for a reply
     */
    public boolean isFailure() {
        return entryKind() == FrameFormat.KIND_FAILURE;
    }

    /**
     * Whether the answer is too large for a frame, so that the client must fetch it by a separate call. Nothing was changed.
     *
     * @return true if so; the entry then has only a {@link #callId()}
     */
    public boolean isTooLarge() {
        return entryKind() == FrameFormat.KIND_TOO_LARGE;
    }

    /** {@return the fate of a failed request, as in {@link ReplicaListener}; never {@link ReplicaListener#NOT_SENT}} */
    public int fate() {
        return byteAt(FrameFormat.FAILURE_FATE);
    }

    /** {@return the failure code: a {@code CODE_} constant of {@link ReplicaListener}, or a number that this version does not know} */
    public int code() {
        return unsignedShortAt(FrameFormat.FAILURE_CODE);
    }

    /** {@return the node's failure message, possibly empty; clean it before you show it} */
    public String detail() {
        final byte[] text = new byte[entryBytes() - headerBytes];
        buffer().get(entry() + headerBytes, text);
        return new String(text, StandardCharsets.UTF_8);
    }

    @Override
    public int result() {
        return entryKind();
    }

    @Override
    public long timestamp() {
        return hasVersion() ? timestamp : longAt(FrameFormat.REPLY_TIMESTAMP);
    }

    @Override
    public long writerId() {
        return hasVersion() ? writerId : longAt(FrameFormat.REPLY_WRITER_ID);
    }

    @Override
    public long incarnationHigh() {
        return incarnationHigh;
    }

    @Override
    public long incarnationLow() {
        return incarnationLow;
    }

    @Override
    public long ringEpoch() {
        return ringEpoch;
    }

    @Override
    public long nodeWallMs() {
        return nodeWallMs;
    }

    @Override
    public int previous() {
        return isStore() ? byteAt(FrameFormat.REPLY_PREVIOUS) : PREVIOUS_UNKNOWN;
    }

    @Override
    public long previousTimestamp() {
        return isStore() ? longAt(FrameFormat.REPLY_PREVIOUS_TIMESTAMP) : 0;
    }

    @Override
    public long previousWriterId() {
        return isStore() ? longAt(FrameFormat.REPLY_PREVIOUS_WRITER_ID) : 0;
    }

    @Override
    public ByteBuffer bytes() {
        return buffer();
    }

    @Override
    public int valueOffset() {
        return entry() + headerBytes;
    }

    @Override
    public int valueLength() {
        return entryBytes() - headerBytes;
    }

    private boolean hasVersion() {
        return entryBytes() >= FrameFormat.READ_REPLY_HEADER_BYTES;
    }

    private boolean isStore() {
        return headerBytes == FrameFormat.STORE_REPLY_HEADER_BYTES;
    }
}
