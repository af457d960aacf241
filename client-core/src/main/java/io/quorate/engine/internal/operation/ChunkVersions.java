package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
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
    private final ReplyFields copy = new ReplyFields();
    private long[] newest = {};
    private long[] writerIds = {};
    private byte[] voters = {};
    private boolean[] arePassedOn = {};
    private int quorum;
    private int awaitedCount;
    private long nodeWallMs;
    private long sentNs;
    private boolean hasBegun;
    private boolean isReading;

    static int keyAt(final int place) {
        return place % FIRST_PLACE;
    }

    /** For a new chunk. */
    void clear() {
        hasBegun = false;
        isReading = false;
    }

    void end() {
        isReading = false;
    }

    void begin(final int keyCount, final int newQuorum, final long nowNs) {
        if (newest.length < keyCount) {
            voters = new byte[keyCount];
            arePassedOn = new boolean[keyCount];
            writerIds = new long[keyCount];
            newest = new long[keyCount];
        }
        Arrays.fill(arePassedOn, false);
        hasBegun = true;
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

    /** The key's successor goes on with its reads. */
    void passOn(final int key) {
        arePassedOn[key] = true;
    }

    boolean isPassedOn(final int key) {
        return hasBegun && arePassedOn[key];
    }

    /** Bit mask of the replicas that have told the key's version. */
    int voters(final int key) {
        return voters[key];
    }

    /** One reply that stands for all of them, since only the newest version counts. It is valid until the next call. */
    ReplyFields replyOf(final int key) {
        copy.setHeld(
                newest[key] == 0 ? ReplicaReply.ABSENT : ReplicaReply.VALUE,
                newest[key],
                newest[key] == 0 ? 0 : writerIds[key]);
        copy.setNodeWallMs(nodeWallMs);
        return copy;
    }

    /** Counts a reply. Returns whether it has completed the key's quorum. */
    boolean add(final int key, final int replica, final ReplicaReply reply) {
        if (Long.compareUnsigned(reply.timestamp(), newest[key]) > 0) {
            newest[key] = reply.timestamp();
            writerIds[key] = reply.writerId();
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
        if (!source.stamp(stamped, newest[key], nodeWallMs, wallUs)) {
            return false;
        }
        keys.version(key, stamped.timestamp(), stamped.writerId());
        return true;
    }
}
