package io.quorate.engine.internal.atomic;

import io.quorate.ring.KeyHash;

/**
 * A cache of the hashes of keys that had a value when this client last used them. A conditional write of such a key
 * saves its first read. A wrong answer costs a read, or two records until they are purged.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class PresentKeys {
    private static final int CAPACITY = 16_384;

    /** Empty in a client that uses no atomic keys. */
    private int[] tags = {};

    void set(final byte[] key, final boolean hasValue) {
        if (hasValue && tags.length == 0) {
            tags = new int[CAPACITY];
        }
        if (hasValue || contains(key)) {
            final long hash = KeyHash.XXH3_64.hash(key, 0, key.length);
            tags[indexOf(hash)] = hasValue ? tagOf(hash) : 0;
        }
    }

    boolean contains(final byte[] key) {
        final long hash = KeyHash.XXH3_64.hash(key, 0, key.length);
        return tags.length > 0 && tags[indexOf(hash)] == tagOf(hash);
    }

    private static int indexOf(final long hash) {
        return (int) hash & (CAPACITY - 1);
    }

    private static int tagOf(final long hash) {
        return (int) (hash >>> Integer.SIZE) | 1;
    }
}
