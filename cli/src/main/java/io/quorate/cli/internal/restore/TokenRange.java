package io.quorate.cli.internal.restore;

import java.util.HexFormat;

/** A range of the ring. Tokens are unsigned, and both ends are included. */
record TokenRange(long first, long last) {

    boolean has(final long token) {
        return Long.compareUnsigned(token, first) >= 0 && Long.compareUnsigned(token, last) <= 0;
    }

    /** {@return its share of the ring, above 0 and up to 1} */
    double share() {
        return (((last - first) >>> 1) + 0.5) / 0x1p63;
    }

    /** Formats the range as {@code cluster repair --range} expects it. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(first) + "-" + HexFormat.of().toHexDigits(last);
    }
}
