package io.quorate.node.internal.store;

/**
 * Estimates how many keys a store has in a range of tokens. It only sizes the steps of a comparison, whose result never depends on it.
 *
 * @param keysPerToken in the ranges of which the store is a replica
 * @param bytesPerKey the space that a record takes on average
 */
public record KeyDensity(double keysPerToken, double bytesPerKey) {
    private static final double ALL_TOKENS = 0x1p64;

    public static KeyDensity of(final LocalStore store, final int memberCount) {
        final double ownShare = Math.min(1, (double) store.config().placement().replicationFactor() / memberCount);
        final double keyCount = Math.max(1, store.engine().entryCount());
        return new KeyDensity(keyCount / (ownShare * ALL_TOKENS), store.engine().usedBytes() / keyCount);
    }

    /** The keys in so many tokens, which are unsigned. */
    public double keysIn(final long tokenCount) {
        return keysPerToken * (tokenCount < 0 ? tokenCount + ALL_TOKENS : tokenCount);
    }

    /** The power of two of the widest range that has at most so many keys. */
    public int bitsFor(final int keyCount) {
        return Math.max(0, Math.getExponent(keyCount / keysPerToken));
    }
}
