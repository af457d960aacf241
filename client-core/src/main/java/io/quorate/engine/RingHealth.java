package io.quorate.engine;

import org.jspecify.annotations.Nullable;

/**
 * The health of the client's view of the ring; a snapshot.
 *
 * @param healthy whether the ring was confirmed recently, nothing contradicts it, the client's clock is not far ahead, and no thread of the client is stuck
 * @param problem why it is not healthy, or null
 * @param warning what operators should know of members that work, for example that a store is nearly full, or that
 *     a server may lose writes in a crash; or null
 * @param epoch epoch of the current ring, 0 if it is the user's own server list
 * @param members number of members
 * @param lastUpdatedWallMs time when this ring was adopted, in milliseconds since 1970
 * @param lastSuccessAgoNs nanoseconds since a node last confirmed the ring
 * @param failuresInRow failed refreshes since then
 */
public record RingHealth(
        boolean healthy,
        @Nullable String problem,
        @Nullable String warning,
        long epoch,
        int members,
        long lastUpdatedWallMs,
        long lastSuccessAgoNs,
        int failuresInRow) {}
