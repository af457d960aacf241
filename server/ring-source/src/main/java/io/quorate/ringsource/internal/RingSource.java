package io.quorate.ringsource.internal;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.ring.RingState;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the one ring that is in force in a cluster. Nodes follow it; clients learn the ring from nodes.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #read} and {@link #publish} wait for a disk or a network, but only for a limited time.
 *
 * <p><b>Guarantee.</b> {@link #read} returns the ring that was in force at some moment during the call. Of several callers that publish a
 * successor of the same ring, one succeeds. While a source is down, the ring cannot change, and the cluster keeps working.
 *
 * <p>Rings here have no {@linkplain RingState#selfName() own name}, and each member counts as active.
 */
public interface RingSource extends AutoCloseable {

    /**
     * Reads the ring in force.
     *
     * @return the ring, or null if the cluster has none yet
     * @throws IOException if the source is down, or what it keeps is not a ring
     */
    @Nullable
    RingState read() throws IOException;

    /**
     * Replaces the ring in force by its successor, whose epoch is higher by 1. The first ring of a cluster may have any epoch.
     *
     * @param next the successor
     * @return true if it is in force now; false if another ring is, and nothing was changed
     * @throws IOException if the source is down; the successor may be in force all the same, which {@link #read} tells
     */
    boolean publish(RingState next) throws IOException;

    /**
     * Reads what the source remembers of the cluster's history.  It stops empty disks from bootstrapping the cluster again.
     *
     * @return the record; {@link HistoryRecord#EMPTY} if there is none
     * @throws IOException if the source is down, or what it keeps is not a history
     */
    HistoryRecord readHistory() throws IOException;

    /**
     * Adds to the history by {@link HistoryRecord#merge}, atomically.
     *
     * @param more what to add
     * @return the record in force afterwards
     * @throws IOException if the source is down, or may not be written
     */
    HistoryRecord rememberHistory(HistoryRecord more) throws IOException;

    /**
     * Deletes the history, so that a new cluster can be bootstrapped here.
     *
     * @throws IOException if the source is down, or may not be written
     */
    void forgetHistory() throws IOException;

    /**
     * Where the history is, for operators.
     *
     * @return for example the name of a file
     */
    String historyLocation();

    /**
     * Reads the ring that a command waits to publish. Nodes never read it, and it may be outdated.
     *
     * @return the ring, or null
     * @throws IOException if the source is down, or what it keeps is not a ring
     */
    @Nullable
    RingState readWaiting() throws IOException;

    /**
     * Replaces the ring that waits to be published, so that another command can resume or cancel that change.
     *
     * @param waiting the ring, or null to delete it
     * @throws IOException if the source is down, or may not be written
     */
    void writeWaiting(@Nullable RingState waiting) throws IOException;

    /**
     * Asks for hints that the ring may have changed. Hints can be missing or needless, so read now and then without one.
     *
     * @param hint called on any thread; must not block
     */
    void watch(Runnable hint);

    /** Ends the hints and frees all resources. Idempotent. */
    @Override
    void close();

    /** Shows where the source is, without secrets. */
    @Override
    String toString();

    /**
     * Whether a ring may replace another.
     *
     * @param current the ring in force, or null
     * @param next the other ring
     * @return true if there is none, or if the epoch of {@code next} is the following one
     */
    static boolean isSuccessor(final @Nullable RingState current, final RingState next) {
        return current == null || next.epoch() == current.epoch() + 1;
    }
}
