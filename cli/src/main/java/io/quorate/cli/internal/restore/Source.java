package io.quorate.cli.internal.restore;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The copies of one cluster, which are merged.
 *
 * @param copies one or more
 * @param writeQuorum the smallest W that the cluster's clients have used
 * @param reservedKeys the highest version of each {@linkplain Records#isPlain plain key with a reserved name} met so far
 */
record Source(List<Copy> copies, int writeQuorum, SortedMap<byte[], PeerEntry> reservedKeys) {

    Source(final List<Copy> copies, final int writeQuorum) {
        this(copies, writeQuorum, new TreeMap<>(Arrays::compareUnsigned));
    }

    /** Groups backups by cluster. */
    static List<Source> ofBackups(final List<Copy> backups, final int writeQuorum) {
        final List<Source> sources = new ArrayList<>();
        for (final Copy backup : backups) {
            final Source same = sources.stream()
                    .filter(source -> source.copies.stream().allMatch(backup::mayShareClusterWith))
                    .findFirst()
                    .orElse(null);
            if (same == null) {
                sources.add(new Source(new ArrayList<>(List.of(backup)), writeQuorum));
            } else {
                same.copies.add(backup);
            }
        }
        return sources;
    }

    /** Whether the copies are of the cluster with this history ID. */
    boolean isOf(final @Nullable UUID history) {
        return history != null
                && copies.stream().anyMatch(copy -> history.equals(copy.origin().history()));
    }

    KeyHash hash() {
        return newestRing().config().hash();
    }

    RingSnapshot newestRing() {
        return copies.stream()
                .map(copy -> copy.origin().ring())
                .max(Comparator.comparingLong(RingSnapshot::epoch))
                .orElseThrow();
    }

    /**
     * Returns how many replicas of a plain key must be read to be sure of its last acknowledged write. W replicas have that
     * write, so at most W - 1 may be left out.
     */
    int neededPlainCopies() {
        return Math.max(1, replicaCount() - writeQuorum + 1);
    }

    /**
     * The same for keys of any kind. Atomic keys reach only a majority, whatever W is. A copy without any proves nothing,
     * since its member may have missed them all; but a cluster without a history ID cannot have them.
     */
    int neededCopies() {
        final boolean mayHaveAtomicKeys =
                copies.stream().anyMatch(copy -> copy.origin().history() != null);
        return Math.max(neededPlainCopies(), mayHaveAtomicKeys ? (replicaCount() + 1) / 2 : 1);
    }

    private int replicaCount() {
        return copies.stream()
                .map(copy -> copy.origin().ring())
                .mapToInt(ring -> Math.max(ring.replicaCount(), ring.formerReplicaCount()))
                .max()
                .orElseThrow();
    }

    List<String> names() {
        return copies.stream().map(Copy::name).toList();
    }
}
