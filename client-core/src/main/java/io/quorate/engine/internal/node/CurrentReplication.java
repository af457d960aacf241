package io.quorate.engine.internal.node;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.RingSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The replication that operations use. It changes only while the client starts, before any operation.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CurrentReplication {

    private final @Nullable WriteOrder chosenOrder;
    private volatile Replication replication;

    /** {@code chosenOrder} is null unless the user has set one. */
    public CurrentReplication(final Replication first, final @Nullable WriteOrder chosenOrder) {
        this.replication = first;
        this.chosenOrder = chosenOrder;
    }

    public Replication get() {
        return replication;
    }

    public boolean isLinearizable() {
        return replication.consistency() == Consistency.LINEARIZABLE;
    }

    /** Whether a new write on Quorate nodes reads its key's newest version first. */
    public boolean readsFirst(final RingSnapshot ring) {
        return readsFirst(replicasOf(ring));
    }

    /** The same for so many replicas. */
    public boolean readsFirst(final int replicaCount) {
        final Replication now = replication;
        // A cluster may demand that level of a client which has set none.
        if (now.consistency() == Consistency.LINEARIZABLE || chosenOrder == WriteOrder.REAL_TIME) {
            return true;
        }
        // A small W is chosen for writes that go on without a majority.
        return chosenOrder == null && now.consistency() == Consistency.QUORUM && now.writeQuorum() > replicaCount / 2;
    }

    /** The same for the replicas of one slot of the ring, which may be older servers. */
    public boolean readsFirst(final Topology topology, final int ringSlot) {
        return readsFirst(topology.ring()) && topology.keepsVersions(ringSlot);
    }

    /** Whether the user has asked for writes that read first, so that none may do without. */
    public boolean demandsRealTime() {
        return chosenOrder == WriteOrder.REAL_TIME;
    }

    /** How many replicas a write asks for their version: it must meet every majority, and its own client's earlier writes. */
    public int versionQuorum(final RingSnapshot ring) {
        final int n = replicasOf(ring);
        final int quorum = Math.max(n / 2 + 1, n - replication.writeQuorum() + 1);
        // At that level, it must meet the writes of all clients whose writes its gets meet.
        return isLinearizable() ? Math.max(quorum, replication.readQuorum()) : quorum;
    }

    private static int replicasOf(final RingSnapshot ring) {
        return Math.max(ring.replicaCount(), ring.formerReplicaCount());
    }

    public void adopt(final Replication ofCluster) {
        replication = ofCluster;
    }
}
