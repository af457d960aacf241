package io.quorate.transport.redis.internal;

import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Which members hold a record, by its name on a server. */
public final class Placement {
    private final RingSnapshot placed;
    private final byte[] prefix;

    public Placement(final RingState ring, final RingConfig config, final String prefix) {
        this.placed = RingSnapshot.build(ring.nodes(), config, ring.epoch());
        this.prefix = prefix.getBytes(StandardCharsets.US_ASCII);
    }

    /** Fails unless the ring was made with these settings. */
    public static void requireSettings(final RingState ring, final RingConfig config) throws IOException {
        final RingFingerprint cluster = fingerprint(ring);
        final String difference = RingFingerprint.of(config, ring.nodes(), cluster.linearizablePuts())
                .differenceTo(cluster);
        if (difference != null) {
            throw new IOException("the cluster has different settings: " + difference);
        }
    }

    static RingFingerprint fingerprint(final RingState ring) {
        return RingFingerprint.parse(String.valueOf(ring.fingerprintText()));
    }

    /** How many replicas each key has in a ring. */
    public static int replicaCount(final RingState ring) {
        return Math.min(fingerprint(ring).replicationFactor(), ring.members().size());
    }

    /** The pattern for {@code SCAN}. */
    byte[] pattern(final RecordNames names) {
        return names.pattern(prefix);
    }

    /** The names of the members that are replicas of a record's key. */
    List<String> replicasOf(final byte[] name) {
        final int slot = placed.slotOf(placed.hash(name, prefix.length, name.length - prefix.length));
        final List<String> replicas = new ArrayList<>(placed.replicaCount());
        for (int i = 0; i < placed.replicaCount(); i++) {
            replicas.add(placed.node(placed.replica(slot, i)).name());
        }
        return replicas;
    }
}
