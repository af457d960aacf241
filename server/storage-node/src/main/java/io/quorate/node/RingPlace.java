package io.quorate.node;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Where a key lies on the ring, as bytes: its token (8 bytes, big-endian), then the key. {@link StorageEngine#scan}
 * goes in the unsigned order of these bytes, so a range of tokens is one scan.
 *
 * <p><b>Allocation.</b> Each method makes one array.
 */
public final class RingPlace {
    private RingPlace() {}

    /**
     * The first place of a token. A range of tokens from {@code a} to before {@code b}, both unsigned, is a scan from
     * {@code of(a)} to {@code of(b)}.
     *
     * @param token hash of keys by the ring's {@link io.quorate.ring.KeyHash}
     * @return the place
     */
    public static byte[] of(final long token) {
        return ByteBuffer.allocate(Long.BYTES).putLong(token).array();
    }

    /**
     * The place of a key.
     *
     * @param token the key's hash by the ring's {@link io.quorate.ring.KeyHash}
     * @param key array that begins with the key
     * @param keyLength length of the key in bytes
     * @return the place
     */
    public static byte[] of(final long token, final byte[] key, final int keyLength) {
        return ByteBuffer.allocate(Long.BYTES + keyLength)
                .putLong(token)
                .put(key, 0, keyLength)
                .array();
    }

    /**
     * The key at a place.
     *
     * @param place the place of a key
     * @return a copy of the key
     */
    public static byte[] keyOf(final byte[] place) {
        return Arrays.copyOfRange(place, Long.BYTES, place.length);
    }

    /**
     * The token of a place.
     *
     * @param place the place of a key or of a token
     * @return the token
     */
    public static long tokenOf(final byte[] place) {
        return ByteBuffer.wrap(place).getLong();
    }
}
