package io.quorate.node.internal.message;

import java.util.List;

/**
 * The state of a node's anti-entropy repairs. All but the first two components describe the last repair that has ended.
 *
 * @param endedCount repairs that have ended since the node started
 * @param isRunning whether a repair is running
 * @param scope what the last repair compared
 * @param missedCount the writes that it has pulled
 * @param byteCount what it has sent and received, in bytes of keys, values and digests
 * @param damagedCount how often it could not replace a record of this node, because that is damaged
 * @param skipped the members that it could not compare with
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
