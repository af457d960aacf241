package io.quorate.scan.internal;

import io.quorate.transport.internal.fields.PageTerms;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The tokens that are left to a scan: from the first to the last, both unsigned and included. */
public record TokenSpan(long first, long last) {
    public static final TokenSpan ALL = new TokenSpan(0, PageTerms.LAST_TOKEN);

    private static final String CURSOR_FORMAT = "1-";
    private static final Pattern CURSOR = Pattern.compile(CURSOR_FORMAT + "[0-9a-f]{16}");

    /** One of so many equal parts of the ring, counted from 0. */
    public static TokenSpan ofPart(final int index, final int count) {
        if (count < 1 || index < 0 || index >= count) {
            throw new IllegalArgumentException("there is no part " + index + " of " + count
                    + ": give a count of 1 or more, and number the parts from 0");
        }
        return new TokenSpan(startOf(index, count), startOf(index + 1L, count) - 1);
    }

    private static long startOf(final long index, final int count) {
        return BigInteger.valueOf(index)
                .shiftLeft(Long.SIZE)
                .divide(BigInteger.valueOf(count))
                .longValue();
    }

    /** The token at which a cursor goes on. */
    public static long tokenOf(final String cursor) {
        if (!CURSOR.matcher(cursor).matches()) {
            throw new IllegalArgumentException(
                    "the cursor is not that of a scan: pass it as the last page has given it");
        }
        return HexFormat.fromHexDigitsToLong(cursor, CURSOR_FORMAT.length(), cursor.length());
    }

    /** The rest of this span from the token of a cursor on. */
    public TokenSpan from(final long token) {
        if (Long.compareUnsigned(token, first) < 0 || Long.compareUnsigned(token, last) > 0) {
            throw new IllegalArgumentException(
                    "the cursor belongs to another part: resume with the part that has given it");
        }
        return new TokenSpan(token, last);
    }

    public String cursor() {
        return CURSOR_FORMAT + HexFormat.of().toHexDigits(first);
    }
}
