package io.quorate.ring;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a replica tells clients about its cluster, beside the members.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param history tells this cluster from all others, also from one with the same members that was bootstrapped later;
 *     null if the replica does not know it yet
 * @param safeWriteQuorum the smallest W for which a replica that is rebuilt gets every acknowledged write back; 0 if unknown
 */
public record ClusterFacts(@Nullable UUID history, int safeWriteQuorum) {

    /** Checks the range. */
    public ClusterFacts {
        if (safeWriteQuorum < 0 || safeWriteQuorum > RingConfig.MAX_REPLICATION_FACTOR) {
            throw new IllegalArgumentException(
                    "safeWriteQuorum=" + safeWriteQuorum + " must be 0 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
    }
}
