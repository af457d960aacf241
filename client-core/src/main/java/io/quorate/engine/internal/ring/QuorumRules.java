package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.validation.internal.OptionChecks;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a client's quorums fit N and its level. Checked before the start, and against each ring that a node tells. */
public final class QuorumRules {

    private QuorumRules() {}

    /** Throws an {@link IllegalArgumentException} for quorums that cannot work. */
    public static void check(final Replication replication) {
        final int n = replication.ring().replicationFactor();
        final int r = replication.readQuorum();
        final int w = replication.writeQuorum();
        OptionChecks.notMore("readQuorum", r, "replicationFactor", n);
        OptionChecks.notMore("writeQuorum", w, "replicationFactor", n);
        if (replication.consistency() == Consistency.LINEARIZABLE && r + w <= n) {
            throw new IllegalArgumentException("consistency=LINEARIZABLE needs readQuorum=" + r + " + writeQuorum=" + w
                    + " > replicationFactor=" + n + ": raise one of the quorums");
        }
    }

    /** Why the quorums are unsafe for the cluster of this ring, or null. */
    static @Nullable String refusal(final Replication replication, final RingState state) {
        // Only a voter that knows its history has heard of a declared W for certain.
        return refusal(
                replication,
                Math.max(state.nodes().size(), state.former().size()),
                ClusterChoice.votes(state) && ClusterChoice.historyOf(state) != null ? state.cluster() : null);
    }

    /** The same for so many members. {@code cluster} is null for servers that cannot record a W. */
    static @Nullable String refusal(
            final Replication replication, final int members, final @Nullable ClusterFacts cluster) {
        final int replicas = Math.min(replication.ring().replicationFactor(), members);
        final int w = replication.writeQuorum();
        final List<String> problems = new ArrayList<>();
        final String gap = gap(replication, members);
        if (gap != null && replication.consistency() != Consistency.EVENTUAL) {
            problems.add(gap + ", or accept that with consistency=EVENTUAL");
        }
        if (cluster != null && w <= replicas / 2 && w < cluster.safeWriteQuorum()) {
            problems.add("writeQuorum=" + w
                    + " is not declared to the cluster, so a rebuild or a change of members could lose"
                    + " acknowledged writes: raise it, or restart any one node with --write-quorum " + w
                    + "; for Redis replicas, run 'quorate redis configure --write-quorum " + w + "'");
        }
        return problems.isEmpty() ? null : String.join(". Also, ", problems);
    }

    /** Says so if a read quorum and a write quorum can miss each other in a cluster of so many members; null otherwise. */
    public static @Nullable String gap(final Replication replication, final int members) {
        final int replicas = Math.min(replication.ring().replicationFactor(), members);
        final int r = replication.readQuorum();
        final int w = replication.writeQuorum();
        return r + w > replicas
                ? null
                : "readQuorum=" + r + " + writeQuorum=" + w + " <= " + replicas
                        + " replicas, so a get may miss an earlier put: raise one of the quorums";
    }
}
