package io.quorate.node.internal;

import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The description that a store on disk, or a backup, carries.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param member name of the member whose store it is
 * @param origin its cluster and ring, and whether it is complete
 * @param epoch epoch of the last ring that it has served; 0 if it has served none
 * @param fingerprint {@link io.quorate.ring.RingFingerprint#text()} of that ring, which stores of all releases know;
 *     null if it has served none
 * @param isBackup whether it is a backup that no node has started from
 * @param time when the store had this data
 * @param isTimeExact false if {@code time} comes from the dates of its files, which copying may have changed
 * @param shortestGraceMs the shortest time for which its node has kept tombstones, in milliseconds; empty if for ever,
 *     or unknown
 */
public record StoreLabel(
        String member,
        StoreOrigin origin,
        long epoch,
        @Nullable String fingerprint,
        boolean isBackup,
        Instant time,
        boolean isTimeExact,
        OptionalLong shortestGraceMs) {}
