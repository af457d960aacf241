package io.quorate.node.internal.memory;

import io.quorate.node.RingPlace;
import java.util.Arrays;

/** A key with its two hashes, in the order of the ring. A flyweight, which does not copy the key. Not thread-safe. */
public sealed class HashedKey implements Comparable<HashedKey> permits Lookup {
    private static final byte[] NO_BYTES = {};

    byte[] bytes = NO_BYTES;
    int offset;
    int length;

    /** By the ring's hash, which anybody can compute. It chooses the segment. */
    long token;

    /** By the store's secret hash. It chooses the slot within the segment. */
    int hash;

    HashedKey wrap(
            final byte[] newBytes, final int newOffset, final int newLength, final long newToken, final int newHash) {
        // Within a frame it is the same array, and a reference write can cost a memory fence.
        if (bytes != newBytes) {
            bytes = newBytes;
        }
        offset = newOffset;
        length = newLength;
        token = newToken;
        hash = newHash;
        return this;
    }

    /** Lets go of the array, which may also hold a large value. */
    public void clear() {
        wrap(NO_BYTES, 0, 0, 0, 0);
    }

    /** The bound of a scan, which may be shorter than a token. It has no secret hash. */
    public static HashedKey ofPlace(final byte[] place) {
        final byte[] whole = Arrays.copyOf(place, Math.max(place.length, Long.BYTES));
        return new HashedKey().wrap(whole, Long.BYTES, whole.length - Long.BYTES, RingPlace.tokenOf(whole), 0);
    }

    public long token() {
        return token;
    }

    public byte[] copyOfKey() {
        return Arrays.copyOfRange(bytes, offset, offset + length);
    }

    public byte[] place() {
        return RingPlace.of(token, copyOfKey(), length);
    }

    @Override
    public int compareTo(final HashedKey other) {
        return token != other.token
                ? Long.compareUnsigned(token, other.token)
                : Arrays.compareUnsigned(
                        bytes, offset, offset + length, other.bytes, other.offset, other.offset + other.length);
    }
}
