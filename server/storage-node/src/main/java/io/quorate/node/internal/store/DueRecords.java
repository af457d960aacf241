package io.quorate.node.internal.store;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Indexes the records of atomic keys that will need cleaning. It lives in memory, so it works with every engine, and
 * changes no stored format.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DueRecords {
    /** Each index may take this fraction of the heap. */
    private static final int HEAP_SHARE = 48;

    private final DueIndex expiries = new DueIndex(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    private final DueIndex tombstones = new DueIndex(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    private final LongAccumulator newestTombstoneMs = new LongAccumulator(Math::max, 0);
    private final KeyHash ringHash;
    private volatile boolean isEnabled;

    DueRecords(final KeyHash ringHash) {
        this.ringHash = ringHash;
    }

    /** Until then nothing is indexed, since nobody would take the entries. */
    public void enable() {
        isEnabled = true;
    }

    /** States, by the time of their expiry. */
    public DueIndex expiries() {
        return expiries;
    }

    /** Promises and the tombstones of states, by the time of their version. */
    public DueIndex tombstones() {
        return tombstones;
    }

    public long newestTombstoneMs() {
        return newestTombstoneMs.get();
    }

    /** Takes any record whose write has ended. */
    public void note(final PeerEntry record) {
        if (AtomicNames.isReserved(record.key(), 0, record.key().length)) {
            if (record.tombstone()) {
                noteTombstone(record.key(), record.timestamp());
            } else {
                noteState(record.key(), record.value());
            }
        }
    }

    public void noteTombstone(final byte[] name, final long timestamp) {
        if (isEnabled) {
            newestTombstoneMs.accumulate(HybridLogicalClock.wallMsOf(timestamp));
            tombstones.add(tokenOf(name), HybridLogicalClock.wallMsOf(timestamp));
        }
    }

    public void noteState(final byte[] name, final byte[] state) {
        final long expiresAtMs = AtomicStates.expiresAtMs(state);
        if (isEnabled && expiresAtMs != AtomicStates.NEVER) {
            expiries.add(tokenOf(name), expiresAtMs);
        }
    }

    public long tokenOf(final byte[] name) {
        return ringHash.hash(name, 0, name.length);
    }
}
