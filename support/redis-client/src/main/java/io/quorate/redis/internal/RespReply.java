package io.quorate.redis.internal;

import io.quorate.internal.net.PeerText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A reply of a Redis server: one element, or an array of them.
 *
 * <p><b>Threads.</b> A flyweight, valid only during the callback that receives it. <b>Allocation.</b> None, except by {@link #text}.
 */
public final class RespReply {
    /** The longest array that is understood. */
    static final int MAX_ELEMENTS = 64;

    /** What an element is. */
    public enum Kind {
        /** An error; its text begins with a code, such as {@code WRONGTYPE}. */
        ERROR,
        /** A short text, such as {@code OK}. */
        TEXT,
        /** A whole number. */
        NUMBER,
        /** Any bytes. */
        BYTES,
        /** Nothing, for example because there is no such key. */
        NULL
    }

    private final Kind[] kinds = new Kind[MAX_ELEMENTS];
    private final int[] offsets = new int[MAX_ELEMENTS];
    private final int[] lengths = new int[MAX_ELEMENTS];
    private final long[] numbers = new long[MAX_ELEMENTS];
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private boolean array;
    private int size;

    RespReply() {}

    void clear(final byte[] source, final boolean isArray) {
        if (buffer.array() != source) {
            buffer = ByteBuffer.wrap(source);
        }
        array = isArray;
        size = 0;
    }

    void add(final Kind kind, final int offset, final int length, final long number) {
        kinds[size] = kind;
        offsets[size] = offset;
        lengths[size] = length;
        numbers[size] = number;
        size++;
    }

    /** Becomes a copy of a single element, which stays valid while the reader continues. */
    void copy(final RespReply element) {
        final int length = element.length(0);
        clear(buffer.capacity() < length ? new byte[length] : buffer.array(), false);
        System.arraycopy(element.buffer.array(), element.offset(0), buffer.array(), 0, length);
        add(element.kind(0), 0, length, element.number(0));
    }

    /** {@return whether the server sent an array, possibly an empty one} */
    public boolean isArray() {
        return array;
    }

    /** {@return the number of elements, 1 if this is no array} */
    public int size() {
        return size;
    }

    /** {@return whether the server refused the command, or failed} */
    public boolean isError() {
        return !array && kinds[0] == Kind.ERROR;
    }

    /**
     * Checks the code of an error.
     *
     * @param code start of the error's text, ASCII, for example {@code NOSCRIPT}
     * @return whether this is such an error
     */
    public boolean isError(final String code) {
        if (!isError() || lengths[0] < code.length()) {
            return false;
        }
        for (int i = 0; i < code.length(); i++) {
            if (buffer.get(offsets[0] + i) != code.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * What an element is.
     *
     * @param index 0 to {@link #size()} - 1
     */
    public Kind kind(final int index) {
        return kinds[index];
    }

    /** {@return the buffer with all elements, for absolute access, highest byte first} */
    public ByteBuffer buffer() {
        return buffer;
    }

    /**
     * Where an element starts.
     *
     * @param index 0 to {@link #size()} - 1
     * @return index in {@link #buffer()}
     */
    public int offset(final int index) {
        return offsets[index];
    }

    /**
     * How long an element is.
     *
     * @param index 0 to {@link #size()} - 1
     * @return bytes, 0 for {@link Kind#NULL}
     */
    public int length(final int index) {
        return lengths[index];
    }

    /**
     * The number of a {@link Kind#NUMBER}.
     *
     * @param index 0 to {@link #size()} - 1
     * @return the number, 0 for other kinds
     */
    public long number(final int index) {
        return numbers[index];
    }

    /**
     * An element as text.
     *
     * @param index 0 to {@link #size()} - 1
     * @return a new string, as the server sent it
     */
    public String text(final int index) {
        return new String(buffer.array(), offsets[index], lengths[index], StandardCharsets.UTF_8);
    }

    /** {@return the first element as text that can be shown: short and printable} */
    public String shown() {
        return PeerText.clean(text(0));
    }
}
