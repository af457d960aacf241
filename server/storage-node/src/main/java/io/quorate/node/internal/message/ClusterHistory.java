package io.quorate.node.internal.message;

import io.quorate.ring.RingConfig;
import java.util.Objects;
import java.util.UUID;

/**
 * What every store of a cluster remembers of the cluster's past. Every call between nodes carries it. Its facts move in
 * one direction only, so they merge in any order.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param id distinguishes this cluster from all others, even from a later one with the same members; only a proposal
 *     until it is settled
 * @param origin how the cluster got its ID
 * @param writeQuorum the smallest W that an operator has declared; 0 if none has
 * @param purgedUpTo no tombstone with a higher timestamp has been purged, compared unsigned; 0 if none has
 * @param lossAcceptedMs when a store last got its vote without all its data, in milliseconds since 1970; 0 if none has
 * @param allowsAtomicKeys whether an operator has turned atomic keys on; a cluster that was bootstrapped with its ID needs none
 * @param plainPurgedUpTo like {@code purgedUpTo}, for plain keys alone. Older releases know only the other limit, so 0
 *     means whatever that says of plain keys
 * @param confirmedFloor every member has stored a {@code purgedUpTo} of at least this, and so refuses such ballots; or 0
 * @param clockReset the number of the latest reset of the clock, or 0. Only a reset lowers the purge limits, so those of the higher number count
 */
public record ClusterHistory(
        UUID id,
        Origin origin,
        int writeQuorum,
        long purgedUpTo,
        long lossAcceptedMs,
        boolean allowsAtomicKeys,
        long plainPurgedUpTo,
        long confirmedFloor,
        long clockReset) {

    /** Nothing is known. */
    public static final ClusterHistory UNKNOWN =
            new ClusterHistory(new UUID(0, 0), Origin.PROPOSED, 0, 0, 0, false, 0, 0, 0);

    /** How a cluster got its ID. */
    public enum Origin {
        /** The ID is only a proposal, as far as this store knows. */
        PROPOSED,
        /** The cluster got its ID when it was bootstrapped. So all its folders and backups have it. */
        FOUNDED,
        /** An older release bootstrapped the cluster, which got its ID later. Its older backups have no ID. */
        UPGRADED
    }

    /** Checks the ranges. */
    public ClusterHistory {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(origin, "origin");
        plainPurgedUpTo = plainPurgedUpTo == 0 ? PurgeLimits.forPlainKeys(purgedUpTo) : plainPurgedUpTo;
        if (writeQuorum < 0 || writeQuorum > RingConfig.MAX_REPLICATION_FACTOR) {
            throw new IllegalArgumentException(
                    "writeQuorum=" + writeQuorum + " must be 0 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
    }

    /** {@return whether the ID is more than a proposal} */
    public boolean isSettled() {
        return origin != Origin.PROPOSED;
    }

    /**
     * Whether two histories are known to belong to different clusters.
     *
     * @param other another history
     * @return true if both are settled, with different IDs
     */
    public boolean contradicts(final ClusterHistory other) {
        return isSettled() && other.isSettled() && !id.equals(other.id);
    }

    /**
     * Declares a write quorum. The lowest one counts, because writes with it may exist.
     *
     * @param declared W, or 0 for none
     * @return the changed copy
     */
    public ClusterHistory withWriteQuorum(final int declared) {
        final int lowest = writeQuorum == 0 || declared == 0 ? writeQuorum + declared : Math.min(writeQuorum, declared);
        return new ClusterHistory(
                id,
                origin,
                lowest,
                purgedUpTo,
                lossAcceptedMs,
                allowsAtomicKeys,
                plainPurgedUpTo,
                confirmedFloor,
                clockReset);
    }

    /**
     * Changes the ID.
     *
     * @param newId the ID or the proposal
     * @param newOrigin how the cluster got it
     * @return the changed copy
     */
    public ClusterHistory withId(final UUID newId, final Origin newOrigin) {
        return new ClusterHistory(
                newId,
                newOrigin,
                writeQuorum,
                purgedUpTo,
                lossAcceptedMs,
                allowsAtomicKeys,
                plainPurgedUpTo,
                confirmedFloor,
                clockReset);
    }

    /**
     * Records a purge. The highest timestamp counts.
     *
     * @param timestamp that of a tombstone that may be gone
     * @return the changed copy
     */
    public ClusterHistory withPurge(final long timestamp) {
        return withLimits(timestamp, PurgeLimits.forPlainKeys(timestamp), 0);
    }

    /**
     * Records that every member has stored a purge limit. The highest counts.
     *
     * @param timestamp that limit
     * @return the changed copy
     */
    public ClusterHistory withConfirmedFloor(final long timestamp) {
        return withLimits(0, 0, timestamp);
    }

    private ClusterHistory withLimits(final long purged, final long plainPurged, final long confirmed) {
        return new ClusterHistory(
                id,
                origin,
                writeQuorum,
                PurgeLimits.merge(purged, purgedUpTo),
                lossAcceptedMs,
                allowsAtomicKeys,
                PurgeLimits.max(plainPurged, plainPurgedUpTo),
                PurgeLimits.max(confirmed, confirmedFloor),
                clockReset);
    }

    /**
     * Records a reset of the clock, unless it or a later one is known.
     *
     * @param number identifies it
     * @param timestamp the present time; purge limits above it are lowered to it
     * @return the changed copy
     */
    public ClusterHistory withClockReset(final long number, final long timestamp) {
        final long limit = PurgeLimits.of(timestamp, plainPurgedUpTo != 0);
        // After a reset that was given up, members differ in their floors. So all must confirm one anew.
        final long confirmed = PurgeLimits.min(confirmedFloor, 1);
        return number <= clockReset
                ? this
                : new ClusterHistory(
                        id,
                        origin,
                        writeQuorum,
                        PurgeLimits.min(purgedUpTo, limit),
                        lossAcceptedMs,
                        allowsAtomicKeys,
                        PurgeLimits.min(plainPurgedUpTo, limit),
                        confirmed,
                        number);
    }

    private ClusterHistory withLimitsOf(final ClusterHistory other) {
        if (other.clockReset == clockReset) {
            return withLimits(other.purgedUpTo, other.plainPurgedUpTo, other.confirmedFloor);
        }
        final ClusterHistory later = other.clockReset > clockReset ? other : this;
        return new ClusterHistory(
                id,
                origin,
                writeQuorum,
                later.purgedUpTo,
                lossAcceptedMs,
                allowsAtomicKeys,
                later.plainPurgedUpTo,
                later.confirmedFloor,
                later.clockReset);
    }

    /**
     * Records an accepted loss. The latest one counts.
     *
     * @param atMs when it was accepted, in milliseconds since 1970
     * @return the changed copy
     */
    public ClusterHistory withLoss(final long atMs) {
        return new ClusterHistory(
                id,
                origin,
                writeQuorum,
                purgedUpTo,
                Math.max(lossAcceptedMs, atMs),
                allowsAtomicKeys,
                plainPurgedUpTo,
                confirmedFloor,
                clockReset);
    }

    /**
     * Merges the facts of two histories.
     *
     * @param other another history, whose ID is ignored
     * @return a copy with this ID and the facts of both
     */
    public ClusterHistory withFactsOf(final ClusterHistory other) {
        final ClusterHistory both =
                withWriteQuorum(other.writeQuorum).withLimitsOf(other).withLoss(other.lossAcceptedMs);
        return other.allowsAtomicKeys ? both.withAtomicKeys() : both;
    }

    /** {@return a copy in which an operator has turned atomic keys on} */
    public ClusterHistory withAtomicKeys() {
        return new ClusterHistory(
                id, origin, writeQuorum, purgedUpTo, lossAcceptedMs, true, plainPurgedUpTo, confirmedFloor, clockReset);
    }

    /** {@return whether nodes serve atomic keys. An ID proves that all members have run a release that can} */
    public boolean hasAtomicKeys() {
        return origin == Origin.FOUNDED || (isSettled() && allowsAtomicKeys);
    }
}
