package io.quorate.transport.internal.fields;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** What a replica knows of the value of a lease: enough to tell a scan which values are surely none. */
public final class LeaseShape {

    /** The value of every lease begins so. */
    public static final String START = "lease of process ";

    /** A full node renews no longer value. */
    public static final int MAX_BYTES = 512;

    private static final byte[] START_BYTES = START.getBytes(StandardCharsets.US_ASCII);

    private LeaseShape() {}

    /** Whether a value has the start of a lease's. The buffer is read by absolute index. */
    public static boolean beginsLikeALease(final ByteBuffer bytes, final int offset, final int length) {
        int same = 0;
        while (same < Math.min(length, START_BYTES.length) && bytes.get(offset + same) == START_BYTES[same]) {
            same++;
        }
        return same == START_BYTES.length;
    }
}
