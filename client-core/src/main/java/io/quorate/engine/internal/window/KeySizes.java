package io.quorate.engine.internal.window;

/**
 * Guesses the {@link SizeClass} of an operation from what this client has seen of its key. An unknown key counts as large while the
 * latest unknown keys all were, or all keys that this client has read, so that their reads are limited too.
 *
 * <p><b>Threads.</b> Thread-safe. Races may lose what was learnt, which is harmless. <b>Allocation.</b> Its tables, at the first large value.
 */
public final class KeySizes {
    private static final int UNKNOWN_KEYS = 16;
    private static final int CAPACITY = 8_192;

    /** A hash for each place: first those of large keys, and then those of small ones, which must not displace them. */
    private volatile int[] hashes = {};

    private int largeInRow;
    private boolean hasReadSmall;

    /** Until then, every key is small, and no caller needs to compute a hash. */
    public boolean hasSeenLarge() {
        return hashes.length > 0;
    }

    /** For an operation that writes so many bytes, or with 0 for one that reads the key's value. */
    public SizeClass guess(final long keyHash, final long writtenBytes) {
        if (writtenBytes > 0 || !hasSeenLarge()) {
            return SizeClass.of(writtenBytes);
        }
        final boolean areUnknownLarge = largeInRow >= (hasReadSmall ? UNKNOWN_KEYS : 1);
        final boolean isLarge = is(SizeClass.LARGE, keyHash) || (areUnknownLarge && isUnknown(keyHash));
        return isLarge ? SizeClass.LARGE : SizeClass.SMALL;
    }

    /** Learns from an operation that has read the key's value. */
    public void onRead(final long keyHash, final SizeClass size) {
        if (size == SizeClass.SMALL && !hasReadSmall) {
            hasReadSmall = true;
        }
        if ((hasSeenLarge() || size == SizeClass.LARGE) && isUnknown(keyHash)) {
            largeInRow = size == SizeClass.LARGE ? Math.min(UNKNOWN_KEYS, largeInRow + 1) : 0;
        }
        onWritten(keyHash, size);
    }

    /** A read that times out tells no size. It counts as large, since small ones would have passed on the connection. */
    public void onReadTimeout(final long keyHash) {
        if (hasSeenLarge() && isUnknown(keyHash)) {
            largeInRow = Math.min(UNKNOWN_KEYS, largeInRow + 1);
        }
    }

    public void onWritten(final long keyHash, final SizeClass size) {
        if (size == SizeClass.LARGE && !hasSeenLarge()) {
            hashes = new int[2 * CAPACITY];
        }
        if (size == SizeClass.SMALL && is(SizeClass.LARGE, keyHash)) {
            hashes[placeOf(SizeClass.LARGE, keyHash)] = 0;
        }
        // Threads share a cache line for as long as nobody writes to it.
        if (hasSeenLarge() && !is(size, keyHash)) {
            hashes[placeOf(size, keyHash)] = Long.hashCode(keyHash);
        }
    }

    private boolean isUnknown(final long keyHash) {
        return !is(SizeClass.LARGE, keyHash) && !is(SizeClass.SMALL, keyHash);
    }

    private boolean is(final SizeClass size, final long keyHash) {
        return hasSeenLarge() && hashes[placeOf(size, keyHash)] == Long.hashCode(keyHash);
    }

    private static int placeOf(final SizeClass size, final long keyHash) {
        return (Long.hashCode(keyHash) & (CAPACITY - 1)) + (size == SizeClass.LARGE ? 0 : CAPACITY);
    }
}
