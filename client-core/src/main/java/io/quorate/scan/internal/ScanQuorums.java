package io.quorate.scan.internal;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.Quorums;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.OptionalLong;
import java.util.function.IntPredicate;

/**
 * How many replicas a scan needs in one ring. While members change, it needs them in both placements, as a get does.
 *
 * <p><b>Threads.</b> Not thread-safe. Replicas are given as bit masks of their ranks.
 */
final class ScanQuorums {
    private final RingSnapshot ring;
    private final Quorums quorums = new Quorums();
    private final int majority;
    private final int plainHolders;
    private final int readers;
    private final boolean mayGetsMiss;

    ScanQuorums(final Topology topology, final Replication replication, final int wants) {
        this.ring = topology.ring();
        final int n = Math.max(ring.replicaCount(), ring.formerReplicaCount());
        final int r = replication.readQuorum();
        int lowestW = Math.min(n, replication.writeQuorum());
        for (int node = 0; node < ring.nodeCount(); node++) {
            final int declared = topology.node(node).declaredWriteQuorum();
            lowestW = declared == 0 ? lowestW : Math.min(lowestW, declared);
        }
        this.majority = n / 2 + 1;
        this.plainHolders = replication.consistency() == Consistency.EVENTUAL ? 1 : Math.max(r, n - r + 1);
        this.mayGetsMiss = r + lowestW <= n;
        // Enough to meet every write, and enough to confirm a value without a get.
        final int plainReaders = Math.max(Math.max(r, plainHolders), n - lowestW + 1);
        this.readers = Math.max(
                (wants & PageTerms.PLAIN) == 0 ? 1 : plainReaders, (wants & PageTerms.ATOMIC) == 0 ? 1 : majority);
    }

    int readers() {
        return readers;
    }

    /** Whether a plain get may miss a write that a scan sees. */
    boolean mayGetsMiss() {
        return mayGetsMiss;
    }

    /** Whether a version counts that these replicas hold, if no other that has answered holds a higher one. */
    boolean confirm(final int slot, final int replicas, final boolean isAtomic) {
        return areMet(slot, replicas, isAtomic ? majority : plainHolders);
    }

    /** The last token up to which the given members are enough readers; empty if they are not for the first. */
    OptionalLong coveredUpTo(final long first, final long last, final IntPredicate isGiven) {
        for (long token = first; ; ) {
            final int slot = ring.slotOf(token);
            int replicas = 0;
            for (int rank = 0; rank < ring.replicaCount(slot); rank++) {
                replicas |= isGiven.test(ring.replica(slot, rank)) ? 1 << rank : 0;
            }
            if (!areMet(slot, replicas, readers)) {
                return token == first ? OptionalLong.empty() : OptionalLong.of(token - 1);
            }
            final long end = ring.token(slot);
            // The first slot also has the tokens behind the last one.
            if (Long.compareUnsigned(end, token) < 0 || Long.compareUnsigned(end, last) >= 0) {
                return OptionalLong.of(last);
            }
            token = end + 1;
        }
    }

    private boolean areMet(final int slot, final int replicas, final int size) {
        quorums.changing((1 << ring.replicaCount()) - 1, ring.formerReplicas(slot));
        return quorums.areMet(replicas, size);
    }
}
