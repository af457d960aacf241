package io.quorate.ring;

/**
 * The hash that places member tokens and keys on the ring. Must be the same for all clients and nodes of a cluster.
 *
 * <p><b>Threads.</b> Implementations are immutable. <b>Units.</b> Hashes are 64 bits, <b>unsigned</b>. <b>Allocation.</b> None in {@link #hash}.
 * <b>Guarantee.</b> The same bytes give the same hash on every JVM and machine, and in later versions; tests pin the values.
 */
public sealed interface KeyHash permits Xxh3KeyHash, Murmur3KeyHash, SipKeyHash {
    /** XXH3, 64 bits, seed 0: the default. Not safe if attackers choose keys. */
    KeyHash XXH3_64 = Xxh3KeyHash.INSTANCE;

    /** Murmur3, 32 bits, seed 0, in the upper half of the result; the lower half is zero. Not safe if attackers choose keys. */
    KeyHash MURMUR3_32 = Murmur3KeyHash.INSTANCE;

    /** Length of the key for {@link #keyed(byte[])}, in bytes. */
    int KEY_BYTES = 16;

    /**
     * SipHash-2-4 with a secret key. For clusters where untrusted users choose keys: without the secret they cannot find collisions, and so
     * cannot aim all load at one node.
     *
     * @param key 16 secret random bytes, the same for the whole cluster and never changed; copied
     * @return the hash
     * @throws IllegalArgumentException if the key is not 16 bytes long
     */
    static KeyHash keyed(final byte[] key) {
        return new SipKeyHash(key);
    }

    /**
     * Finds an unkeyed hash by its {@link #name()}.
     *
     * @param name {@code xxh3-64} or {@code murmur3-32}
     * @return the hash
     * @throws IllegalArgumentException if the name is unknown, or the hash needs a key
     */
    static KeyHash byName(final String name) {
        return switch (name) {
            case Xxh3KeyHash.NAME -> XXH3_64;
            case Murmur3KeyHash.NAME -> MURMUR3_32;
            case SipKeyHash.NAME ->
                throw new IllegalArgumentException("hash=" + name
                        + " needs a key: use KeyHash.keyed with the cluster's " + KEY_BYTES + " byte key");
            default ->
                throw new IllegalArgumentException("hash=" + name + " is unknown: use " + Xxh3KeyHash.NAME + ", "
                        + Murmur3KeyHash.NAME + " or, with a key, " + SipKeyHash.NAME);
        };
    }

    /**
     * Hashes a range of bytes, without its suffix if it is the name of one of an atomic key's records.
     *
     * @param bytes array containing the range; not modified
     * @param offset start of the range
     * @param length length in bytes, may be 0
     * @return the hash, unsigned
     * @throws IndexOutOfBoundsException if the range is not inside the array
     */
    long hash(byte[] bytes, int offset, int length);

    /**
     * The hash's name in configuration, on the wire and in error messages.
     *
     * @return for example {@code xxh3-64}
     */
    String name();

    /**
     * A digest that identifies the hash's secret key without revealing it.
     *
     * @return 0 for an unkeyed hash, never 0 for a keyed one
     */
    long keyDigest();
}
