package io.quorate.ring.internal;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The name of the cell of a transactional key: an atomic key that ends in the byte {@code 0xFF} and {@code transaction}. No text has that byte. The
 * name starts like the key, so the same rights apply.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class CellNames {
    private static final byte[] SUFFIX = "\377transaction".getBytes(StandardCharsets.ISO_8859_1);

    /** How much longer the name of a cell is than its key, in bytes. */
    public static final int SUFFIX_BYTES = SUFFIX.length;

    private CellNames() {}

    public static byte[] cellOf(final byte[] key) {
        final byte[] name = Arrays.copyOf(key, key.length + SUFFIX_BYTES);
        System.arraycopy(SUFFIX, 0, name, key.length, SUFFIX_BYTES);
        return name;
    }

    public static boolean isCell(final byte[] name) {
        return keyLength(name, 0, name.length) < name.length;
    }

    /** The transactional key of a cell; a copy of any other name. */
    public static byte[] keyOf(final byte[] name) {
        return Arrays.copyOf(name, keyLength(name, 0, name.length));
    }

    /** The length of a name without the suffix of a cell. */
    public static int keyLength(final byte[] bytes, final int offset, final int length) {
        final int end = offset + length;
        return length > SUFFIX_BYTES && Arrays.equals(bytes, end - SUFFIX_BYTES, end, SUFFIX, 0, SUFFIX_BYTES)
                ? length - SUFFIX_BYTES
                : length;
    }
}
