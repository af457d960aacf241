package io.quorate.validation.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Text checks of the original rules. Pure functions; no allocation. */
public final class TextRules {
    public static final int VALID = -1;

    private static final byte[] UUENCODE_START = {'b', 'e', 'g', 'i', 'n', ' '};
    private static final int MIN_MODE_DIGITS = 3;
    private static final int MAX_MODE_DIGITS = 4;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** A one in each byte. */
    private static final long ONES = 0x0101_0101_0101_0101L;

    private static final long HIGH_BITS = ONES << 7;

    private TextRules() {}

    static boolean isPrintable(final byte b) {
        return b >= ' ' && b <= '~';
    }

    /** Index within the range of the first byte that is not printable ASCII, {@link #VALID} if there is none. */
    public static int firstUnprintable(final byte[] bytes, final int offset, final int length) {
        int i = 0;
        while (length - i >= Long.BYTES && arePrintable((long) LONGS.get(bytes, offset + i))) {
            i += Long.BYTES;
        }
        for (; i < length; i++) {
            if (!isPrintable(bytes[offset + i])) {
                return i;
            }
        }
        return VALID;
    }

    /**
     * Whether all eight bytes are printable ASCII. The lowest byte that is not gets its high bit set in one of the three terms: it has one, or
     * adding 1 to 0x7F sets it, or subtracting 0x20 from less does. Bytes below it cause no carry.
     */
    private static boolean arePrintable(final long eight) {
        return ((eight | (eight + ONES) | (eight - ONES * ' ')) & HIGH_BITS) == 0;
    }

    /** Index within the range of the first square bracket, {@link #VALID} if there is none. */
    public static int firstBracket(final byte[] bytes, final int offset, final int length) {
        int i = 0;
        while (length - i >= Long.BYTES && !hasBracket((long) LONGS.get(bytes, offset + i))) {
            i += Long.BYTES;
        }
        for (; i < length; i++) {
            final byte b = bytes[offset + i];
            if (b == '[' || b == ']') {
                return i;
            }
        }
        return VALID;
    }

    /** Whether the range starts with {@code begin}, a space, three or four octal digits, a space and a name's first byte. */
    public static boolean isUuencoded(final byte[] bytes, final int offset, final int length) {
        if (length < UUENCODE_START.length) {
            return false;
        }
        for (int i = 0; i < UUENCODE_START.length; i++) {
            if (bytes[offset + i] != UUENCODE_START[i]) {
                return false;
            }
        }
        final int modeStart = UUENCODE_START.length;
        int at = modeStart;
        while (at < length && at - modeStart < MAX_MODE_DIGITS && isOctal(bytes[offset + at])) {
            at++;
        }
        return at - modeStart >= MIN_MODE_DIGITS
                && at + 1 < length
                && bytes[offset + at] == ' '
                && isPrintable(bytes[offset + at + 1])
                && bytes[offset + at + 1] != ' ';
    }

    private static boolean isOctal(final byte b) {
        return b >= '0' && b <= '7';
    }

    private static boolean hasBracket(final long eight) {
        return hasZeroByte(eight ^ (ONES * '[')) || hasZeroByte(eight ^ (ONES * ']'));
    }

    /** Subtracting one sets a high bit that was clear only in a zero byte, or above one. */
    private static boolean hasZeroByte(final long eight) {
        return ((eight - ONES) & ~eight & HIGH_BITS) != 0;
    }
}
