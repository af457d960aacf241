package io.quorate;

/**
 * What a {@code deletePrefix} has done.
 *
 * @param deletedCount the keys that it has found, and that have no value now
 * @param changedCount the atomic keys that have stayed, since somebody changed them after they were found; 0 for plain keys
 * @since 0.11.0
 */
public record PrefixDeleteResult(long deletedCount, long changedCount) {}
