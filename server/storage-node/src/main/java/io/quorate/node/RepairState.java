package io.quorate.node;

import java.util.List;

/**
 * How far a node is with comparing its keys with the other replicas.
 *
 * @param endedCount repairs that have ended since the node started
 * @param isRunning whether one is under way
 * @param scope what the last one that has ended compared
 * @param missedCount writes that it has brought
 * @param byteCount what it has sent and received for that, in bytes of keys, values and digests
 * @param damagedCount how often it met a record of this node that is damaged, and so cannot be replaced
 * @param skipped members that it could not compare with
 */
public record RepairState(
        long endedCount,
        boolean isRunning,
        RepairScope scope,
        long missedCount,
        long byteCount,
        long damagedCount,
        List<String> skipped) {
    /** Copies the list. */
    public RepairState {
        skipped = List.copyOf(skipped);
    }
}
