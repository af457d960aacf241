package io.quorate.transport.internal.fields;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The value of a {@link ReplicaRequest#SCAN}. {@code proto/STREAM.md} has the layout.
 *
 * @param firstToken where the page begins, unsigned
 * @param lastToken the last that it may include
 * @param wants a set of {@link #PLAIN}, {@link #ATOMIC} and {@link #VALUES}
 * @param maxBytes of the page
 */
public record PageTerms(long firstToken, long lastToken, int wants, int maxBytes) {
    public static final int PLAIN = 1;
    public static final int ATOMIC = 2;
    public static final int VALUES = 4;

    public static final long LAST_TOKEN = -1;

    /** Such a page fits into an entry of a frame, which every transport carries. */
    public static final int USUAL_BYTES = 32_000;

    public static final int MAX_BYTES = 256 << 10;

    public static final int MAX_PREFIX_BYTES = 4 << 10;

    /** A node ends a page soon after it has visited so many records, whether they are wanted or not. */
    public static final int MAX_VISITS = 4_096;

    private static final int BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    /** What {@code Transport.unwrap} gives for a transport that carries larger pages than usual. */
    public record Limit(int bytes) {}

    /** Null if it is malformed. */
    public static @Nullable PageTerms of(final ReplicaRequest request) {
        if (request.valueLength() != BYTES) {
            return null;
        }
        final ByteBuffer in =
                request.bytes().slice(request.valueOffset(), BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final PageTerms terms = new PageTerms(in.getLong(), in.getLong(), in.getInt(), in.getInt());
        final boolean isValid = Long.compareUnsigned(terms.firstToken, terms.lastToken) <= 0
                && (terms.wants & ~(PLAIN | ATOMIC | VALUES)) == 0
                && terms.maxBytes > 0
                && terms.maxBytes <= MAX_BYTES;
        return isValid ? terms : null;
    }

    /** The bytes of a request: its key, then these terms. */
    public ByteBuffer after(final byte[] prefix) {
        return ByteBuffer.allocate(prefix.length + BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(prefix)
                .putLong(firstToken)
                .putLong(lastToken)
                .putInt(wants)
                .putInt(maxBytes)
                .clear();
    }

    /** The part of all tokens, up to 1, that a range has. Both ends are unsigned and included. */
    public static double shareOfRing(final long firstToken, final long lastToken) {
        return Math.scalb(((lastToken - firstToken) >>> 1) + 1.0, 1 - Long.SIZE);
    }

    public boolean wants(final int what) {
        return (wants & what) != 0;
    }

    /** Whether a record is that of a wanted key: a plain key, or the state of an atomic one. Its suffix is no part of the key. */
    public static boolean isWanted(final byte[] name, final byte[] prefix, final int wants) {
        final int keyLength = AtomicNames.keyLength(name, 0, name.length);
        final int kind = keyLength == name.length ? PLAIN : AtomicNames.isState(name) ? ATOMIC : 0;
        return (wants & kind) != 0
                && keyLength >= prefix.length
                && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }
}
