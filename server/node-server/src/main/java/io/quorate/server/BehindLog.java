package io.quorate.server;

import io.quorate.node.StorageNode;
import io.quorate.ring.RepairAge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when a node's comparison with the other replicas gets overdue, and when that ends.
 *
 * <p><b>Threads.</b> Only its timer's.
 */
final class BehindLog {
    /** The node's logger, whose INFO lines {@code quorate node} shows by default. */
    private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);

    private final String name;
    private boolean wasBehind;

    BehindLog(final String name) {
        this.name = name;
    }

    void check(final RepairAge age) {
        if (age.isBehind() && !wasBehind) {
            LOG.warn("node {} is behind: {}", name, age.behind());
        } else if (wasBehind && !age.isBehind()) {
            LOG.info("node {} no longer counts as behind", name);
        }
        wasBehind = age.isBehind();
    }
}
