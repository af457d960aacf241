package io.quorate.node;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The keys on which a round or a get has just lost to a set without a prepare. Such a set notices no rival with a lower
 * ballot, so a stream of them would starve all others. For a moment the node therefore
 * refuses them. For a get it is enough if sets read first. For a round they must prepare, and so take turns.
 *
 * <p><b>Threads.</b> Thread-safe. It is only a hint, so keys may displace each other. <b>Allocation.</b> None.
 */
final class ContestedKeys {

    private static final int CAPACITY = 1_024;

    /** A few round trips of a distant client. */
    private static final int MEMORY_MS = 1_000;

    /** Each has half of a key's hash, and below it the low half of a time in milliseconds. */
    private final AtomicLongArray entries = new AtomicLongArray(CAPACITY);

    void addForGet(final long keyHash, final long nowMs) {
        add(keyHash, nowMs);
    }

    void addForRound(final long keyHash, final long nowMs) {
        add(keyHash, nowMs);
        add(~keyHash, nowMs);
    }

    boolean refuses(final long keyHash, final boolean isOrderedSet, final long nowMs) {
        return contains(isOrderedSet ? ~keyHash : keyHash, nowMs);
    }

    private void add(final long keyHash, final long nowMs) {
        entries.setOpaque(
                indexOf(keyHash), keyHash >>> Integer.SIZE << Integer.SIZE | Integer.toUnsignedLong((int) nowMs));
    }

    private boolean contains(final long keyHash, final long nowMs) {
        final long entry = entries.getOpaque(indexOf(keyHash));
        final int ageMs = (int) nowMs - (int) entry;
        return (entry ^ keyHash) >>> Integer.SIZE == 0 && ageMs > -MEMORY_MS && ageMs < MEMORY_MS;
    }

    private static int indexOf(final long keyHash) {
        return (int) keyHash & (CAPACITY - 1);
    }
}
