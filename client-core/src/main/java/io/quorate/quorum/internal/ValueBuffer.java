package io.quorate.quorum.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A reusable byte buffer. It grows to the largest value, and frees unusually large memory on demand.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Allocation.</b> Only if a value is larger than all before it.
 */
public final class ValueBuffer {

    private static final int LARGEST_STEP_BYTES = 64 * 1024;
    private static final byte[] EMPTY = new byte[0];
    /** Shared, so that {@link #release} allocates nothing: it runs where nothing may throw. */
    private static final ByteBuffer EMPTY_VIEW = ByteBuffer.wrap(EMPTY);

    private byte[] data = EMPTY;
    private ByteBuffer view = EMPTY_VIEW;
    private int length;

    /** A copy of the array's length, which saves reading another cache line. */
    private int capacity;

    /**
     * Grows if needed and sets the length. The content is undefined.
     *
     * @param lengthBytes new length
     * @return the array, at least that long
     */
    public byte[] resize(final int lengthBytes) {
        if (capacity < lengthBytes) {
            replace(new byte[grown(lengthBytes)]);
        }
        length = lengthBytes;
        return data;
    }

    /**
     * Grows if needed and keeps the content, so that a later copy of that length cannot run out of memory.
     *
     * @param lengthBytes capacity needed, in bytes
     */
    public void reserve(final int lengthBytes) {
        if (capacity < lengthBytes) {
            replace(Arrays.copyOf(data, grown(lengthBytes)));
        }
    }

    /**
     * Makes the content longer. The added bytes are undefined.
     *
     * @param moreBytes how many to add
     * @return the array
     */
    public byte[] extend(final int moreBytes) {
        if (capacity < length + moreBytes) {
            replace(Arrays.copyOf(data, Integer.highestOneBit(2 * (length + moreBytes) - 1)));
        }
        length += moreBytes;
        return data;
    }

    /** {@return the array with the content, valid until the next growth} */
    public byte[] array() {
        return data;
    }

    private int grown(final int lengthBytes) {
        return Math.max(lengthBytes, Math.min(2 * capacity, LARGEST_STEP_BYTES));
    }

    /** Changes nothing if memory runs out. */
    private void replace(final byte[] newData) {
        view = ByteBuffer.wrap(newData);
        data = newData;
        capacity = newData.length;
    }

    /**
     * Replaces the content with a copy.
     *
     * @param source buffer to copy from, by absolute index
     * @param offset start index in the source
     * @param lengthBytes length in bytes
     */
    public void copyFrom(final ByteBuffer source, final int offset, final int lengthBytes) {
        source.get(offset, resize(lengthBytes), 0, lengthBytes);
    }

    /** {@return the size of its memory, in bytes} */
    public int capacity() {
        return capacity;
    }

    /** Empties the buffer. */
    public void clear() {
        length = 0;
    }

    /**
     * Empties the buffer, and frees its memory if that is above the limit.
     *
     * @param largestKeptBytes largest capacity to keep, in bytes
     */
    public void release(final int largestKeptBytes) {
        if (capacity > largestKeptBytes) {
            capacity = 0;
            data = EMPTY;
            view = EMPTY_VIEW;
        }
        length = 0;
    }

    /** {@return the content, from index 0 to {@link #length()}: a buffer for absolute access, valid until the next growth} */
    public ByteBuffer view() {
        return view;
    }

    /** {@return the length of the content, in bytes} */
    public int length() {
        return length;
    }

    /**
     * Compares the content.
     *
     * @param other buffer to compare with
     * @param offset start of its content
     * @param lengthBytes length of its content in bytes
     * @return true if all bytes are equal
     */
    public boolean contentEquals(final ByteBuffer other, final int offset, final int lengthBytes) {
        if (length != lengthBytes) {
            return false;
        }
        for (int i = 0; i < lengthBytes; i++) {
            if (data[i] != other.get(offset + i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Compares the content.
     *
     * @param other buffer to compare with
     * @return true if all bytes are equal
     */
    public boolean contentEquals(final ValueBuffer other) {
        return Arrays.equals(data, 0, length, other.data, 0, other.length);
    }

    /**
     * Copies the content.
     *
     * @return a new array of exactly {@link #length()} bytes
     */
    public byte[] toByteArray() {
        return Arrays.copyOf(data, length);
    }
}
