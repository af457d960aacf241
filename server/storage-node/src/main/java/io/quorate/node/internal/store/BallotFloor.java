package io.quorate.node.internal.store;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.message.PurgeLimits;
import io.quorate.ring.KeyHash;
import io.quorate.time.Env;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The timestamp up to which a store refuses ballots. It stands in for all purged promises, and keeps a paused client from
 * bringing back a value whose tombstone is gone.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for requests.
 */
public final class BallotFloor {
    /** Purges are counted by the hash of the key, so that a large one does not restart the reads of all other keys. */
    private static final int STRIPES = 1_024;

    private final Env env;
    private final InFlight writes = new InFlight();
    private final AtomicIntegerArray purgeCounts = new AtomicIntegerArray(STRIPES);
    private final AtomicLong allPurges = new AtomicLong();
    private final AtomicInteger begunOldWrites = new AtomicInteger();
    private final AtomicInteger endedOldWrites = new AtomicInteger();
    private volatile long floor;

    /** No write of a ballot up to this timestamp is in flight. */
    private volatile long settledFloor;

    private volatile long graceMs;
    private volatile long horizonMs = NodeConfig.KEEP_TOMBSTONES;

    BallotFloor(final long graceMs, final Env env) {
        this.graceMs = graceMs;
        this.env = env;
    }

    /** No record of an atomic key with a higher timestamp has been purged. */
    public long get() {
        return floor;
    }

    public synchronized void set(final long timestamp) {
        if (timestamp != floor) {
            floor = timestamp;
            writes.afterCurrent(() -> settledFloor = timestamp);
        }
    }

    /** Call it before {@link #isTooOld}, and leave when the write has ended. */
    public InFlight.Group beginWrite() {
        return writes.enter();
    }

    /** Runs an action once the writes that are in flight have ended: at once, or on the thread of the last. */
    public void afterWrites(final Runnable action) {
        writes.afterCurrent(action);
    }

    /** Whether no client can store a value up to this timestamp any more, however long a thread or the disk has stalled. */
    public boolean hasSettledAt(final long timestamp) {
        return Long.compareUnsigned(settledFloor, timestamp) >= 0;
    }

    /** For a tombstone below the floor, which a settled floor does not stop. No purge is confirmed until {@link #endOldWrite}. */
    public void beginOldWrite() {
        begunOldWrites.incrementAndGet();
    }

    public void endOldWrite() {
        endedOldWrites.incrementAndGet();
    }

    int begunOldWrites() {
        return begunOldWrites.get();
    }

    int endedOldWrites() {
        return endedOldWrites.get();
    }

    /** Call it before a promise is dropped. */
    void countPurge(final byte[] key) {
        purgeCounts.incrementAndGet(stripeOf(hashOf(key)));
        allPurges.incrementAndGet();
    }

    /** The same count for all keys together. */
    public long purgeCount() {
        return allPurges.get();
    }

    /** If this changes during a read, a promise may be gone that stood against the state that it has found. */
    public int purgeCount(final long keyHash) {
        return purgeCounts.get(stripeOf(keyHash));
    }

    public static long hashOf(final byte[] key) {
        return KeyHash.XXH3_64.hash(key, 0, key.length);
    }

    private static int stripeOf(final long keyHash) {
        return (int) keyHash & (STRIPES - 1);
    }

    public boolean isTooOld(final long timestamp) {
        // Members of 0.10.0 purge by their grace, and rely on the second limit.
        return Long.compareUnsigned(timestamp, floor) <= 0
                || env.wallMs() - HybridLogicalClock.wallMsOf(timestamp) > maxAgeMs();
    }

    public long maxAgeMs() {
        return graceMs / 2;
    }

    /** How far the floor is beyond the latest ballot that a client can make by this clock; usually 0. */
    public long leadMs() {
        return Math.max(0, HybridLogicalClock.wallMsOf(floor) - env.wallMs() - HybridLogicalClock.DEFAULT_MAX_AHEAD_MS);
    }

    /** The clock that ages go by. */
    public long wallMs() {
        return env.wallMs();
    }

    /** A timestamp for a client to beat whose ballot is too old. It is not below that ballot's. */
    public long youngTimestampAbove(final long timestamp) {
        return PurgeLimits.max(HybridLogicalClock.of(Math.max(0, env.wallMs()), 0), PurgeLimits.max(floor, timestamp));
    }

    /** How far the floor stays behind the clocks; {@link NodeConfig#KEEP_TOMBSTONES} if nothing is purged. */
    public long horizonMs() {
        return Math.min(horizonMs, graceMs);
    }

    public void setHorizonMs(final long newHorizonMs) {
        horizonMs = newHorizonMs;
    }

    /** The tombstone grace for the records of atomic keys, which may be finite where that of plain keys is not. */
    long graceMs() {
        return graceMs;
    }

    public void setGraceMs(final long newGraceMs) {
        graceMs = newGraceMs;
    }
}
