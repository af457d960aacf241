package io.quorate.validation;

import org.jspecify.annotations.Nullable;

/**
 * Validates keys and values before the client sends anything.
 *
 * <p><b>Threads.</b> Implementations are immutable and never block. <b>Units.</b> Lengths are bytes. <b>Allocation.</b> None if valid, otherwise
 * a message. <b>Errors.</b> An invalid key or value gives a message, not an exception. The message names the problem, the limit and the fix; it
 * shows a key escaped and truncated, and never a value. A range outside its array throws {@link IndexOutOfBoundsException}.
 */
public interface KeyValuePolicy {
    /** Longest key of {@link #original()}, in bytes. */
    int ORIGINAL_MAX_KEY_BYTES = 128;

    /** Longest value of {@link #original()}, in bytes. */
    int ORIGINAL_MAX_VALUE_BYTES = 2_048;

    /** Highest key limit for {@link #binary(int, int)}, in bytes. */
    int BINARY_MAX_KEY_BYTES = 65_535;

    /** Highest value limit for {@link #binary(int, int)}, in bytes. */
    int BINARY_MAX_VALUE_BYTES = 64 * 1024 * 1024;

    /**
     * The rules of the original client of the {@code kvstore} contract. Keys have 1 to 128 bytes and values 0 to 2048, all printable ASCII (0x20 to
     * 0x7e, so no line breaks). Keys must not contain square brackets. Values must not be uuencoded, that is, start with {@code begin}, a space,
     * three or four octal digits, a space and a name.
     *
     * @return the policy
     */
    static KeyValuePolicy original() {
        return OriginalPolicy.INSTANCE;
    }

    /**
     * A policy that accepts any bytes up to the given lengths.
     *
     * @param maxKeyBytes 1 to {@link #BINARY_MAX_KEY_BYTES}; an empty key is never valid
     * @param maxValueBytes 0 to {@link #BINARY_MAX_VALUE_BYTES}
     * @return the policy
     * @throws IllegalArgumentException if a limit is out of range
     */
    static KeyValuePolicy binary(final int maxKeyBytes, final int maxValueBytes) {
        return new BinaryPolicy(maxKeyBytes, maxValueBytes);
    }

    /**
     * Checks a key.
     *
     * @param bytes array containing the key; not modified
     * @param offset index of the key's first byte
     * @param length length in bytes
     * @return null if valid, otherwise a message that says what is wrong
     */
    @Nullable
    String validateKey(byte[] bytes, int offset, int length);

    /**
     * Checks a value.
     *
     * @param bytes array containing the value; not modified
     * @param offset index of the value's first byte
     * @param length length in bytes
     * @return null if valid, otherwise a message that says what is wrong
     */
    @Nullable
    String validateValue(byte[] bytes, int offset, int length);

    /**
     * Whether all valid keys and values are text, so that they work with nodes that accept only text.
     *
     * @return true if every valid key and value is UTF-8
     */
    boolean requiresText();

    /**
     * The longest valid key.
     *
     * @return bytes, at least 1
     */
    int maxKeyBytes();

    /**
     * The longest valid value.
     *
     * @return bytes
     */
    int maxValueBytes();
}
