package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Topology;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The sends of a chunk: one for each key and replica. For each node it keeps one store and one failure, which stand for
 * all its sends. An end that these cannot describe could not be replayed, so its key is handed over first.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> None once its arrays have grown.
 */
final class ChunkSends {

    // Each key has a word of bit masks of replicas. These are their shifts.

    /** The transport has not ended the send. */
    private static final int EXPECTED = 0;

    /** Its end has not been delivered, though it may wait in the shard's queue. */
    private static final int OPEN = 8;

    private static final int NOT_APPLIED = 16;
    private static final int LOST = 24;
    private static final int ONE_BYTE = 0xFF;

    /** What a node has told the chunk. */
    static final class Peer {

        boolean hasAnswered;
        long storeHigh;
        long storeLow;
        boolean hasFailed;
        int fate;
        int code;

        @Nullable
        String detail;
    }

    private int[] masks = {};
    private long[] requestIds = {};
    private Peer[] peers = {};
    private int[] rosters = {};
    private int openCount;
    private long sentNs;

    void reset(final int keyCount, final int nodeCount) {
        if (masks.length < keyCount) {
            requestIds = new long[keyCount];
            masks = new int[keyCount];
        }
        if (peers.length != nodeCount) {
            final Peer[] made = new Peer[nodeCount];
            Arrays.setAll(made, i -> new Peer());
            peers = made;
        }
        Arrays.fill(masks, 0);
        for (final Peer peer : peers) {
            peer.hasAnswered = false;
            peer.hasFailed = false;
        }
        openCount = 0;
    }

    /** Before the first send. All sends of a key carry these rosters, also those after a hand-over. */
    void begin(final Topology topology, final long nowNs) {
        rosters = topology.rosters(rosters);
        sentNs = nowNs;
    }

    void beginKey(final int key, final int replicaCount, final long requestId) {
        final int all = (1 << replicaCount) - 1;
        masks[key] = all << EXPECTED | all << OPEN;
        requestIds[key] = requestId;
        openCount += replicaCount;
    }

    /** Stops expecting the end of a send; false if it was not expected. The arguments are untrusted. */
    boolean claim(final int key, final int replica) {
        return key < masks.length && tryClear(key, EXPECTED + replica);
    }

    /** The end of a claimed send is delivered. */
    void end(final int key, final int replica) {
        if (tryClear(key, OPEN + replica)) {
            openCount--;
        }
    }

    void noteNotApplied(final int key, final int replica) {
        masks[key] |= 1 << (NOT_APPLIED + replica);
    }

    void noteLost(final int key, final int replica) {
        masks[key] |= 1 << (LOST + replica);
    }

    boolean takeLost(final int key, final int replica) {
        return tryClear(key, LOST + replica);
    }

    private boolean tryClear(final int key, final int bit) {
        final int before = masks[key];
        masks[key] = before & ~(1 << bit);
        return masks[key] != before;
    }

    /** Whether a reply is from the one store of its node, and no other node has answered from that. */
    boolean admitsStore(final int nodeIndex, final long high, final long low) {
        final Peer peer = peers[nodeIndex];
        if (!peer.hasAnswered && ((high | low) == 0 || !isKnown(high, low))) {
            peer.hasAnswered = true;
            peer.storeHigh = high;
            peer.storeLow = low;
        }
        return hasStore(peer, high, low);
    }

    private boolean isKnown(final long high, final long low) {
        for (final Peer peer : peers) {
            if (hasStore(peer, high, low)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasStore(final Peer peer, final long high, final long low) {
        return peer.hasAnswered && peer.storeHigh == high && peer.storeLow == low;
    }

    /** Whether a failure is the first of its node, or like the first. */
    boolean admitsFailure(final int nodeIndex, final int fate, final int code, final @Nullable String detail) {
        final Peer peer = peers[nodeIndex];
        if (!peer.hasFailed) {
            peer.hasFailed = true;
            peer.fate = fate;
            peer.code = code;
            peer.detail = detail;
        }
        return peer.fate == fate && peer.code == code;
    }

    Peer peer(final int nodeIndex) {
        return peers[nodeIndex];
    }

    /** Bit mask of the replicas whose end has not been delivered. */
    int open(final int key) {
        return key < masks.length ? masks[key] >>> OPEN & ONE_BYTE : 0;
    }

    /** Bit mask of the replicas that have surely not applied the request. */
    int notApplied(final int key) {
        return masks[key] >>> NOT_APPLIED & ONE_BYTE;
    }

    boolean isAnyOpen() {
        return openCount > 0;
    }

    long requestId(final int key) {
        return requestIds[key];
    }

    /** By node. The array never changes. */
    int[] rosters() {
        return rosters;
    }

    long sentNs() {
        return sentNs;
    }
}
