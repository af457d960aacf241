package io.quorate.transport.internal.frame;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries of one frame. Never reads outside the current entry, whatever the bytes say: a field that this kind of entry does
 * not have throws an {@link IndexOutOfBoundsException}, and so does any field before the first entry.
 */
abstract class FrameReader {
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);
    /** Stands in for the entry count once the frame was found malformed. */
    private static final int REFUSED = -1;

    private final byte type;
    private final int headerBytes;
    /** Whether a frame with a single entry may have any size. */
    private final boolean mayBeLarge;

    private ByteBuffer buffer = NO_BYTES;

    /** The buffer's array, if their offsets are the same. It is read with a third of the instructions. */
    private byte @Nullable [] array;

    private long callId;
    private int end;
    private int next;
    private int remaining;

    /** Offset and length of the current entry; the length is 0 if there is none, so that nothing can be read. */
    private int entry;

    private int entryBytes;
    private int maxEntryBytes;
    private byte kind;

    FrameReader(final byte type, final int headerBytes, final boolean mayBeLarge) {
        this.type = type;
        this.headerBytes = headerBytes;
        this.mayBeLarge = mayBeLarge;
    }

    /** Checks the current entry against its kind; returns what is wrong, or null. */
    abstract @Nullable String flaw();

    /** {@code isLarge} is for a frame that has travelled apart from the others: it has one entry, of any size. */
    final void wrapFrame(final ByteBuffer frame, final int offset, final int length, final boolean isLarge) {
        refuseTheRest();
        if (length < headerBytes || offset < 0 || offset > frame.limit() - length) {
            throw new FrameFormatException("a frame of " + length + " bytes: its header has " + headerBytes);
        }
        final int version = Byte.toUnsignedInt(frame.get(offset + FrameFormat.FRAME_VERSION));
        if (version != FrameFormat.VERSION) {
            throw new FrameFormatException("a frame of version " + version + ": known is " + FrameFormat.VERSION, true);
        }
        final byte told = frame.get(offset + FrameFormat.FRAME_TYPE);
        if (told != type) {
            throw new FrameFormatException("a frame of type " + told + " where type " + type + " belongs");
        }
        final int count = FrameFormat.getInt(frame, offset + FrameFormat.FRAME_COUNT);
        if (isLarge && count != 1) {
            throw new FrameFormatException("a large frame claims " + Integer.toUnsignedLong(count) + " entries");
        }
        final boolean large = isLarge || (mayBeLarge && count == 1);
        if (length > FrameFormat.MAX_FRAME_BYTES && !large) {
            throw new FrameFormatException(
                    "a frame of " + length + " bytes: it may have " + FrameFormat.MAX_FRAME_BYTES);
        }
        if (count < 0 || count > (length - headerBytes) / FrameFormat.ENTRY_MIN_BYTES) {
            throw new FrameFormatException(
                    "a frame of " + length + " bytes claims " + Integer.toUnsignedLong(count) + " entries");
        }
        buffer = frame;
        array = frame.hasArray() && frame.arrayOffset() == 0 ? frame.array() : null;
        end = offset + length;
        next = offset + headerBytes;
        remaining = count;
        maxEntryBytes = large ? Integer.MAX_VALUE : FrameFormat.MAX_ENTRY_BYTES;
    }

    /**
     * Moves to the next entry.
     *
     * @return false after the last one
     * @throws FrameFormatException if the rest of the frame is malformed; nothing more can be read from it
     */
    public final boolean next() {
        if (remaining <= 0) {
            checkEnd();
            return false;
        }
        final int at = next;
        final int left = end - at;
        final long lengthAndKind = left < FrameFormat.ENTRY_MIN_BYTES ? 0 : word(at + FrameFormat.ENTRY_LENGTH);
        final int length = (int) lengthAndKind;
        if (length < FrameFormat.ENTRY_MIN_BYTES || length > left || length > maxEntryBytes) {
            throw refuseLength(length);
        }
        remaining--;
        entry = at;
        entryBytes = length;
        next = at + length;
        kind = (byte) (lengthAndKind >>> (FrameFormat.ENTRY_KIND * Byte.SIZE));
        callId = word(at + FrameFormat.ENTRY_CALL_ID);
        final String flaw = flaw();
        if (flaw != null) {
            refuseTheRest();
            throw new FrameFormatException(flaw);
        }
        return true;
    }

    private void checkEnd() {
        if (remaining < 0) {
            throw new FrameFormatException("the frame was refused before");
        }
        if (next != end) {
            refuseTheRest();
            throw new FrameFormatException((end - next) + " bytes behind the last entry");
        }
    }

    private FrameFormatException refuseLength(final int length) {
        refuseTheRest();
        return new FrameFormatException("an entry of " + Integer.toUnsignedLong(length) + " bytes where " + (end - next)
                + " are left: it must have " + FrameFormat.ENTRY_MIN_BYTES + " to " + maxEntryBytes);
    }

    private long word(final int at) {
        final byte[] bytes = array;
        return bytes == null ? FrameFormat.getLong(buffer, at) : FrameFormat.getLong(bytes, at);
    }

    /** {@return the client's id for the call, opaque to the node} */
    public final long callId() {
        Objects.checkIndex(FrameFormat.ENTRY_CALL_ID, entryBytes);
        return callId;
    }

    /** Makes every later read fail too, so that a caller who ignores the exception sees no malformed data. */
    private void refuseTheRest() {
        remaining = REFUSED;
        entryBytes = 0;
    }

    final ByteBuffer buffer() {
        return buffer;
    }

    final int entry() {
        return entry;
    }

    final int entryBytes() {
        return entryBytes;
    }

    final byte entryKind() {
        Objects.checkIndex(FrameFormat.ENTRY_KIND, entryBytes);
        return kind;
    }

    // Fields of the current entry. In an entry that is too short, a field's offset would hit the next entry, so each
    // access is checked.

    final byte byteAt(final int field) {
        return buffer.get(entry + Objects.checkIndex(field, entryBytes));
    }

    final int unsignedShortAt(final int field) {
        return FrameFormat.getUnsignedShort(buffer, entry + Objects.checkFromIndexSize(field, Short.BYTES, entryBytes));
    }

    final int intAt(final int field) {
        return FrameFormat.getInt(buffer, entry + Objects.checkFromIndexSize(field, Integer.BYTES, entryBytes));
    }

    final long longAt(final int field) {
        Objects.checkIndex(field + Long.BYTES - 1, entryBytes);
        return word(entry + field);
    }

    final String tooShort(final int needed) {
        return "an entry of kind " + entryKind() + " has " + entryBytes + " bytes and needs " + needed;
    }
}
