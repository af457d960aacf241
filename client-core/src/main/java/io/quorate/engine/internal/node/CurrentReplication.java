package io.quorate.engine.internal.node;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;

/**
 * The replication that operations use. It changes only while the client starts, before any operation.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CurrentReplication {

    private volatile Replication replication;

    public CurrentReplication(final Replication first) {
        this.replication = first;
    }

    public Replication get() {
        return replication;
    }

    public boolean isLinearizable() {
        return replication.consistency() == Consistency.LINEARIZABLE;
    }

    public void adopt(final Replication ofCluster) {
        replication = ofCluster;
    }
}
