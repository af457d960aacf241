package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;
import io.quorate.validation.OptionChecks;
import org.jspecify.annotations.Nullable;

/** Whether a client's quorums fit N and its level. Checked before the start, or once the cluster has told N. */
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

    /** A warning if a read quorum and a write quorum among so many replicas can miss each other; null otherwise. */
    public static @Nullable String gap(final Replication replication, final int replicas) {
        final int r = replication.readQuorum();
        final int w = replication.writeQuorum();
        return r + w > replicas
                ? null
                : "readQuorum=" + r + " + writeQuorum=" + w + " <= replicationFactor="
                        + replication.ring().replicationFactor()
                        + ": a get may miss an earlier put; raise one of the quorums if it must not";
    }
}
