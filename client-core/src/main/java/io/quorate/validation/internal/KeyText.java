package io.quorate.validation.internal;

import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.CellNames;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Formats a key for messages and logs: readable, on one line, bounded.
 *
 * <p>Printable ASCII stays as it is; the backslash and every other byte become {@code \xNN}. Shows at most {@value #MAX_CHARS} characters of
 * that. A longer key also gets its length and a short hash, which distinguish keys with the same start:
 * {@code user/42...(300 bytes, #9f86d081)}.
 *
 * <p>The end of a key is often a secret, such as a session ID, and messages end up in logs. So {@link #of} shows at most {@value #MAX_TAIL_BYTES} bytes
 * behind the last {@code /} or {@code :}. The cell of a transactional key shows as that key.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> One string; for the cold path.
 */
public final class KeyText {
    /** Longest part of the escaped key that is shown, in characters. */
    public static final int MAX_CHARS = 64;

    /** Enough to find a key among its neighbours, and too few to use an ID. */
    public static final int MAX_TAIL_BYTES = 8;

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
        Objects.checkFromIndexSize(offset, length, bytes.length);
        final int shown = CellNames.keyLength(bytes, offset, length);
        int tailAt = offset + shown;
        while (tailAt > offset && bytes[tailAt - 1] != '/' && bytes[tailAt - 1] != ':') {
            tailAt--;
        }
        return format(bytes, offset, shown, tailAt + MAX_TAIL_BYTES);
    }

    /** Formats a key for somebody who has asked for it, or has typed it. */
    public static String withItsEnd(final byte[] bytes) {
        return format(bytes, 0, CellNames.keyLength(bytes, 0, bytes.length), bytes.length);
    }

    private static String format(final byte[] bytes, final int offset, final int length, final int hiddenFrom) {
        final long hash = KeyHash.XXH3_64.hash(bytes, offset, length);
        final HexFormat hex = HexFormat.of();
        final StringBuilder out = new StringBuilder();
        for (int i = offset; i < offset + length; i++) {
            final byte b = bytes[i];
            final boolean plain = TextRules.isPrintable(b) && b != '\\';
            if (i >= hiddenFrom || out.length() + (plain ? 1 : ESCAPE_CHARS) > MAX_CHARS) {
                out.append("...(").append(length).append(" bytes");
                // By a hash, the few hidden characters of a short secret could be found.
                if (hiddenFrom >= offset + length) {
                    out.append(", #").append(hex.toHexDigits((int) (hash >>> Integer.SIZE)));
                }
                return out.append(')').toString();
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
