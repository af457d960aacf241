package io.quorate.server;

import io.quorate.node.StorageNode;
import io.quorate.ring.NodeSpace;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when a store gets nearly full or full, and when it has recovered.
 *
 * <p>Cleaning makes the space in use rise and fall. So a recovery counts only if it is clear, and has lasted.
 *
 * <p><b>Threads.</b> Only its timer's.
 */
final class SpaceLog {
    /** The node's logger, whose INFO lines {@code quorate node} shows by default. */
    private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);

    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int NOT_FULL_PERCENT = 95;
    private static final int ENOUGH_SPACE_PERCENT = 75;

    private final String name;
    private boolean isWarned;
    private boolean isFull;
    private long lastTightNs;

    SpaceLog(final String name) {
        this.name = name;
    }

    void check(final NodeSpace space, final long nowNs) {
        if ((space.isNearlyFull() && !isWarned) || (space.isFull() && !isFull)) {
            isWarned = true;
            isFull = space.isFull();
            LOG.warn("node {}: {}", name, space.warning());
        }
        if (space.usedPercent() >= (isFull ? NOT_FULL_PERCENT : ENOUGH_SPACE_PERCENT)) {
            lastTightNs = nowNs;
        } else if (isWarned && nowNs - lastTightNs >= RECOVERY_NS) {
            isWarned = space.usedPercent() >= ENOUGH_SPACE_PERCENT;
            isFull = false;
            lastTightNs = nowNs;
            LOG.info(
                    "node {}: its store {} at {}",
                    name,
                    isWarned ? "is no longer full" : "has enough space again",
                    space.usageText());
        }
    }
}
