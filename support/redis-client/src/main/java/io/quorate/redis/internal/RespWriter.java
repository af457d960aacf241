package io.quorate.redis.internal;

import java.nio.ByteBuffer;

/**
 * Encodes commands for a Redis server into an array.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once the array is large enough. An array of more than 64 KiB is not kept, so each
 * larger command allocates a new one.
 */
public final class RespWriter {
    private static final int FIRST_BYTES = 256;
    private static final int KEPT_BYTES = 64 << 10;
    private static final int DECIMAL = 10;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int length;

    RespWriter() {}

    void clear() {
        length = 0;
        if (bytes.length > KEPT_BYTES) {
            bytes = new byte[FIRST_BYTES];
        }
    }

    byte[] bytes() {
        return bytes;
    }

    /** {@return number of bytes so far} */
    public int length() {
        return length;
    }

    /**
     * Replaces bytes that were written before.
     *
     * @param offset number of bytes before them
     * @param source the new bytes
     */
    public void replace(final int offset, final byte[] source) {
        System.arraycopy(source, 0, bytes, offset, source.length);
    }

    /**
     * Encodes a constant part of a command once, for {@link #encoded}.
     *
     * @param argumentCount number of arguments of the whole command, its name included
     * @param arguments the first of them, ASCII
     */
    public static byte[] encode(final int argumentCount, final String... arguments) {
        final RespWriter writer = new RespWriter().command(argumentCount);
        for (final String argument : arguments) {
            writer.text(argument);
        }
        final byte[] encoded = new byte[writer.length];
        System.arraycopy(writer.bytes, 0, encoded, 0, encoded.length);
        return encoded;
    }

    /**
     * Begins a command.
     *
     * @param argumentCount number of its arguments, its name included
     */
    public RespWriter command(final int argumentCount) {
        return header('*', argumentCount);
    }

    /** Adds bytes from {@link #encode} as they are. */
    public RespWriter encoded(final byte[] resp) {
        return part(resp, 0, resp.length);
    }

    /**
     * Adds an argument.
     *
     * @param ascii only ASCII characters
     */
    public RespWriter text(final String ascii) {
        begin(ascii.length());
        ensureCapacity(ascii.length());
        for (int i = 0; i < ascii.length(); i++) {
            bytes[length++] = (byte) ascii.charAt(i);
        }
        return end();
    }

    /**
     * Adds an argument.
     *
     * @param source array with the argument
     * @param count its length in bytes
     */
    public RespWriter argument(final byte[] source, final int offset, final int count) {
        return begin(count).part(source, offset, count).end();
    }

    /**
     * Adds a number as an argument.
     *
     * @param value 0 or more
     */
    public RespWriter number(final int value) {
        return begin(digitsOf(value)).digits(value).end();
    }

    /**
     * Begins an argument that is made of parts. Add exactly {@code count} bytes, then call {@link #end}.
     *
     * @param count length of the argument in bytes
     */
    public RespWriter begin(final int count) {
        return header('$', count);
    }

    /**
     * Adds a part of an argument.
     *
     * @param source array with the part
     * @param count its length in bytes
     */
    public RespWriter part(final byte[] source, final int offset, final int count) {
        ensureCapacity(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
        return this;
    }

    /**
     * Adds a part of an argument.
     *
     * @param source buffer with the part; its position and limit are ignored
     * @param count its length in bytes
     */
    public RespWriter part(final ByteBuffer source, final int offset, final int count) {
        ensureCapacity(count);
        source.get(/* index= */ offset, bytes, /* offset= */ length, /* length= */ count);
        length += count;
        return this;
    }

    /** Adds 8 bytes to an argument, the highest first. */
    public RespWriter int64(final long value) {
        ensureCapacity(Long.BYTES);
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes[length++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Adds a byte to an argument. */
    public RespWriter int8(final int value) {
        ensureCapacity(1);
        bytes[length++] = (byte) value;
        return this;
    }

    /** Ends an argument that {@link #begin} began. */
    public RespWriter end() {
        ensureCapacity(2);
        bytes[length++] = '\r';
        bytes[length++] = '\n';
        return this;
    }

    private RespWriter header(final char kind, final int count) {
        return int8(kind).digits(count).end();
    }

    private RespWriter digits(final int value) {
        final int digits = digitsOf(value);
        ensureCapacity(digits);
        int rest = value;
        for (int i = digits - 1; i >= 0; i--) {
            bytes[length + i] = (byte) ('0' + rest % DECIMAL);
            rest /= DECIMAL;
        }
        length += digits;
        return this;
    }

    private static int digitsOf(final int value) {
        int digits = 1;
        for (int rest = value / DECIMAL; rest > 0; rest /= DECIMAL) {
            digits++;
        }
        return digits;
    }

    private void ensureCapacity(final int count) {
        final int needed = Math.addExact(length, count);
        if (needed > bytes.length) {
            // With room for the arguments that follow a large value, which would otherwise be copied once more.
            final byte[] larger = new byte
                    [(int) Math.min(Integer.MAX_VALUE - 8L, Math.max((long) needed + FIRST_BYTES, 2L * bytes.length))];
            System.arraycopy(bytes, 0, larger, 0, length);
            bytes = larger;
        }
    }
}
