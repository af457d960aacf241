package io.quorate.validation.internal;

import io.quorate.ring.KeyHash;
import java.util.HexFormat;

/**
 * Formats a key for messages and logs: readable, on one line, bounded.
 *
 * <p>Printable ASCII stays as it is; the backslash and every other byte become {@code \xNN}. Shows at most {@value #MAX_CHARS} characters of
 * that. A longer key also gets its length and a short hash, which distinguish keys with the same start:
 * {@code user/42...(300 bytes, #9f86d081)}.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> One string; for the cold path.
 */
public final class KeyText {
    /** Longest part of the escaped key that is shown, in characters. */
    public static final int MAX_CHARS = 64;

    private static final int ESCAPE_CHARS = 4;

    private KeyText() {}

    /**
     * Formats a key.
     *
     * @param bytes the key
     * @return the text
     */
    public static String of(final byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    /**
     * Formats a key that is part of an array.
     *
     * @param bytes array containing the key; not modified
     * @param offset index of the key's first byte
     * @param length length of the key in bytes
     * @return the text
     * @throws IndexOutOfBoundsException if the range is not inside the array
     */
    public static String of(final byte[] bytes, final int offset, final int length) {
        // Hashing first also checks the range.
        final long hash = KeyHash.XXH3_64.hash(bytes, offset, length);
        final HexFormat hex = HexFormat.of();
        final StringBuilder out = new StringBuilder();
        for (int i = offset; i < offset + length; i++) {
            final byte b = bytes[i];
            final boolean plain = TextRules.isPrintable(b) && b != '\\';
            if (out.length() + (plain ? 1 : ESCAPE_CHARS) > MAX_CHARS) {
                return out.append("...(")
                        .append(length)
                        .append(" bytes, #")
                        .append(hex.toHexDigits((int) (hash >>> Integer.SIZE)))
                        .append(')')
                        .toString();
            }
            if (plain) {
                out.append((char) b);
            } else {
                out.append("\\x").append(hex.toHexDigits(b));
            }
        }
        return out.toString();
    }
}
