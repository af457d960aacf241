package io.quorate.load.internal.warmup;

/**
 * What a {@link Warming} did.
 *
 * @param operations how many it sent
 * @param writeIds how many write ids it used, from 0 on
 * @param isSteady whether it ended because all was steady, and not at its limit
 * @param failed how many of its operations failed
 */
public record Warmed(long elapsedNs, long operations, long writeIds, boolean isSteady, long failed) {}
