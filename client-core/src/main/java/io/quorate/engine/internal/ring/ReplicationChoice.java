package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.EngineConfig.Adopted;
import io.quorate.quorum.Consistency;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Set;

/**
 * Completes a client's settings with those that its cluster announces.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param own the client's settings, with defaults where it has none
 * @param adopted where it has none
 */
record ReplicationChoice(Replication own, Set<Adopted> adopted) {

    /** The settings for the cluster of this ring. Older servers announce nothing, so the defaults hold for them. */
    Replication of(final RingState state) {
        final String text = state.fingerprintText();
        final RingFingerprint cluster =
                text == null ? RingFingerprint.of(own.ring(), List.of(), false) : RingFingerprint.parse(text);
        final int n = pick(
                Adopted.REPLICATION_FACTOR,
                cluster.replicationFactor(),
                own.ring().replicationFactor());
        // A hash with a key cannot be adopted. The comparison of fingerprints then says what is missing.
        final KeyHash hash = adopted.contains(Adopted.KEY_HASH) && cluster.hashKeyDigest() == 0
                ? KeyHash.byName(cluster.hashName())
                : own.ring().hash();
        return new Replication(
                new RingConfig(
                        hash,
                        pick(
                                Adopted.VNODES,
                                cluster.vnodesPerWeight(),
                                own.ring().vnodesPerWeight()),
                        n),
                pick(Adopted.READ_QUORUM, n / 2 + 1, own.readQuorum()),
                pick(Adopted.WRITE_QUORUM, n / 2 + 1, own.writeQuorum()),
                adopted.contains(Adopted.CONSISTENCY) && cluster.linearizablePuts()
                        ? Consistency.LINEARIZABLE
                        : own.consistency());
    }

    private int pick(final Adopted setting, final int ofCluster, final int ofClient) {
        return adopted.contains(setting) ? ofCluster : ofClient;
    }
}
