package io.quorate.node.internal;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.message.PeerEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a store that no node uses, in the order of the ring. It skips damaged records, and reports their
 * range.
 *
 * <p><b>Threads.</b> One at a time; every method waits for the disk. <b>Allocation.</b> Each record has arrays of its
 * own.
 */
public interface StoreReader extends AutoCloseable {

    /** Is told of records that cannot be read. */
    interface DamageListener {
        /**
         * The store may lack records in a range. Called before any record after the range is returned.
         *
         * @param firstToken first token of the range, unsigned
         * @param lastToken its last token, included
         * @param problem what is wrong
         */
        void onDamage(long firstToken, long lastToken, String problem);
    }

    /**
     * Describes the store.
     *
     * @return its label
     */
    StoreLabel label();

    /**
     * Moves to a place, from which {@link #next} reads.
     *
     * @param start a {@link RingPlace}, included; empty for the lowest
     * @param listener is told of damage from there on
     */
    void seek(byte[] start, DamageListener listener);

    /**
     * Reads a value or a tombstone.
     *
     * @return the record; null at the end
     * @throws IOException if the disk fails
     */
    @Nullable
    PeerEntry next() throws IOException;

    /**
     * Tells where the record that was read last is stored.
     *
     * @param token the token that today's hash gives its key
     * @return true if the release that wrote the record gave it another token
     */
    default boolean isMisplaced(final long token) {
        return false;
    }

    @Override
    void close();
}
