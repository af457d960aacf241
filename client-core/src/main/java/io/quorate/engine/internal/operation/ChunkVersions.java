package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.transport.ReplicaReply;
import java.util.Arrays;

/**
 * The first phase of a chunk of writes: the newest version of each key, and which replicas have told theirs.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> None once its arrays have grown.
 */
final class ChunkVersions {

    /** Among the {@link ChunkSends}, the read of a key's version is so many places behind its store. */
    static final int FIRST_PLACE = Chunk.MAX_KEYS;

    private final PendingWrite stamped = new PendingWrite();
    private long[] newest = {};
    private byte[] voters = {};
    private int quorum;
    private int awaitedCount;
    private long nodeWallMs;
    private long sentNs;
    private boolean isReading;

    void clear() {
        isReading = false;
    }

    void begin(final int keyCount, final int newQuorum, final long nowNs) {
        if (newest.length < keyCount) {
            voters = new byte[keyCount];
            newest = new long[keyCount];
        }
        Arrays.fill(newest, 0);
        Arrays.fill(voters, (byte) 0);
        quorum = newQuorum;
        awaitedCount = 0;
        nodeWallMs = 0;
        sentNs = nowNs;
        isReading = true;
    }

    /** A key's reads are about to be sent. */
    void await() {
        awaitedCount++;
    }

    /** A key that was awaited, and is not {@link #isKnown}, has left the chunk. */
    void giveUp() {
        awaitedCount--;
    }

    /** Counts a reply. Returns whether it has completed the key's quorum. */
    boolean add(final int key, final int replica, final ReplicaReply reply) {
        if (Long.compareUnsigned(reply.timestamp(), newest[key]) > 0) {
            newest[key] = reply.timestamp();
        }
        nodeWallMs = Math.max(nodeWallMs, reply.nodeWallMs());
        voters[key] |= (byte) (1 << replica);
        final boolean completes = Integer.bitCount(voters[key]) == quorum;
        awaitedCount -= completes ? 1 : 0;
        return completes;
    }

    boolean isKnown(final int key) {
        return isPossibleWith(key, 0);
    }

    /** Whether the key has its quorum if these replicas answer too. */
    boolean isPossibleWith(final int key, final int replicas) {
        return Integer.bitCount(voters[key] | replicas) >= quorum;
    }

    boolean isReading() {
        return isReading;
    }

    boolean isComplete() {
        return isReading && awaitedCount == 0;
    }

    long sentNs() {
        return sentNs;
    }

    /** Gives a key whose newest version is known a higher one. False if the nodes would refuse that. */
    boolean tryStamp(final int key, final CallOrder source, final long wallUs, final ChunkKeys keys) {
        stamped.clear();
        if (!isKnown(key) || !source.stamp(stamped, newest[key], nodeWallMs, wallUs)) {
            return false;
        }
        keys.version(key, stamped.timestamp(), stamped.writerId());
        return true;
    }
}
