package io.quorate.node;

import io.quorate.ring.RingConfig;
import java.util.concurrent.TimeUnit;

/**
 * How a node gets its data from the other replicas, and keeps it in step with theirs.
 *
 * @param readQuorum R of the clients, the highest if they differ; 0 for a majority of the replicas
 * @param bytesPerSecond how fast a store that lacks data pulls it, in bytes of keys and values per second
 * @param acceptLossAfterNs how long to wait for needed peers before voting without them, in nanoseconds. That may lose
 *     acknowledged writes; {@link #NEVER} to wait for ever
 * @param reclaimAfterNs how long a node keeps the keys that a change of members has given to others, in nanoseconds; or
 *     {@link #NEVER}
 * @param repairEveryNs time between two sweeps of tombstones, and the longest between two comparisons with the other replicas, in
 *     nanoseconds; or {@link #NEVER} for neither. A server still compares once after each restart
 * @param writeQuorum W of the clients, the lowest if they differ; 0 to leave it as it is. The whole cluster remembers
 *     the lowest one that any node has been given
 */
public record SyncOptions(
        int readQuorum,
        long bytesPerSecond,
        long acceptLossAfterNs,
        long reclaimAfterNs,
        long repairEveryNs,
        int writeQuorum) {

    /** As a time: never accept a loss, never reclaim space, or never repair. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Default time for which a node keeps keys that it no longer owns: a day. */
    public static final long DEFAULT_RECLAIM_AFTER_NS = TimeUnit.DAYS.toNanos(1);

    /** Default time between two repairs: a day. */
    public static final long DEFAULT_REPAIR_EVERY_NS = TimeUnit.DAYS.toNanos(1);

    /**
     * Clients read from a majority of the replicas, no loss is accepted, and pulls run at
     * {@link #defaultBytesPerSecond()}.
     */
    public static final SyncOptions DEFAULT = new SyncOptions(0, defaultBytesPerSecond(), NEVER);

    private static final long BYTES_PER_SECOND_PER_PROCESSOR = 2_000_000;
    private static final long MAX_DEFAULT_BYTES_PER_SECOND = 64_000_000;

    /** Checks the ranges. */
    public SyncOptions {
        if (readQuorum < 0 || bytesPerSecond < 1 || acceptLossAfterNs < 0 || reclaimAfterNs < 0 || repairEveryNs < 1) {
            throw new IllegalArgumentException("readQuorum=" + readQuorum + ", acceptLossAfterNs=" + acceptLossAfterNs
                    + " and reclaimAfterNs=" + reclaimAfterNs + " must be 0 or more, bytesPerSecond=" + bytesPerSecond
                    + " and repairEveryNs=" + repairEveryNs + " 1 or more");
        }
        if (writeQuorum < 0 || writeQuorum > RingConfig.MAX_REPLICATION_FACTOR) {
            throw new IllegalArgumentException(
                    "writeQuorum=" + writeQuorum + " must be 0 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
    }

    /**
     * Options that declare no write quorum.
     *
     * @param readQuorum as above
     * @param bytesPerSecond as above
     * @param acceptLossAfterNs as above
     * @param reclaimAfterNs as above
     * @param repairEveryNs as above
     */
    public SyncOptions(
            final int readQuorum,
            final long bytesPerSecond,
            final long acceptLossAfterNs,
            final long reclaimAfterNs,
            final long repairEveryNs) {
        this(readQuorum, bytesPerSecond, acceptLossAfterNs, reclaimAfterNs, repairEveryNs, 0);
    }

    /**
     * Options with the default times to reclaim and repair.
     *
     * @param readQuorum as above
     * @param bytesPerSecond as above
     * @param acceptLossAfterNs as above
     */
    public SyncOptions(final int readQuorum, final long bytesPerSecond, final long acceptLossAfterNs) {
        this(readQuorum, bytesPerSecond, acceptLossAfterNs, DEFAULT_RECLAIM_AFTER_NS, DEFAULT_REPAIR_EVERY_NS);
    }

    /**
     * The default pull rate: 2 MB per second for each processor after the first, from 2 to 64 MB per second. A pull
     * takes processor time from the clients of its source, which is usually a machine like this one.
     *
     * @return bytes per second
     */
    public static long defaultBytesPerSecond() {
        return defaultBytesPerSecond(Runtime.getRuntime().availableProcessors());
    }

    static long defaultBytesPerSecond(final int processors) {
        return Math.min(MAX_DEFAULT_BYTES_PER_SECOND, BYTES_PER_SECOND_PER_PROCESSOR * Math.max(1, processors - 1));
    }

    /**
     * Changes the times to reclaim and repair.
     *
     * @param newReclaimAfterNs as above
     * @param newRepairEveryNs as above
     * @return the changed options
     */
    public SyncOptions withUpkeep(final long newReclaimAfterNs, final long newRepairEveryNs) {
        return new SyncOptions(
                readQuorum, bytesPerSecond, acceptLossAfterNs, newReclaimAfterNs, newRepairEveryNs, writeQuorum);
    }

    /**
     * Declares the lowest W of the clients.
     *
     * @param newWriteQuorum as above
     * @return the changed options
     */
    public SyncOptions withWriteQuorum(final int newWriteQuorum) {
        return new SyncOptions(
                readQuorum, bytesPerSecond, acceptLossAfterNs, reclaimAfterNs, repairEveryNs, newWriteQuorum);
    }

    /** {@return whether the store may vote without all its data, once it has waited} */
    public boolean acceptsLoss() {
        return acceptLossAfterNs != NEVER;
    }
}
