package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import java.util.concurrent.TimeUnit;

/**
 * Frees the space of dead atomic keys, in two stages. {@link ExpirySweep} replaces expired values by tombstones, and
 * {@link AtomicPurge} drops the records. Each has its own schedule, so values go also while a purge waits for a member.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class Cleanup {
    private static final long LONGEST_INTERVAL_MS = 10_000;
    private static final long SHORTEST_INTERVAL_MS = 100;

    /** A floor takes three passes to be confirmed, which should add little to the horizon. */
    private static final int PASSES_PER_HORIZON = 8;

    private final LocalStore store;
    private final long repairEveryNs;
    private final StartScan startScan;
    private final PassSchedule expiry;
    private final PassSchedule purge;

    /** Create it before the store is written to. */
    public Cleanup(
            final LocalStore store,
            final StoreHistory history,
            final CurrentRing ring,
            final Peers peers,
            final long repairEveryNs) {
        this.store = store;
        this.repairEveryNs = repairEveryNs;
        store.due().enable();
        this.startScan = new StartScan(store, peers);
        this.expiry = new PassSchedule(new ExpirySweep(store), store, ring, peers, this::intervalMs);
        final FloorAgreement floors = new FloorAgreement(store, history, ring, this::intervalMs);
        this.purge = new PassSchedule(
                new AtomicPurge(store, floors, peers, this::intervalMs), store, ring, peers, this::intervalMs);
    }

    private long intervalMs() {
        final long askedMs = Math.min(
                store.ballots().horizonMs() / PASSES_PER_HORIZON, TimeUnit.NANOSECONDS.toMillis(repairEveryNs));
        return Math.max(SHORTEST_INTERVAL_MS, Math.min(LONGEST_INTERVAL_MS, askedMs));
    }

    public void beginExpiry() {
        startScan.begin();
        expiry.begin();
    }

    /** For a store that votes. */
    public void begin() {
        beginExpiry();
        purge.begin();
    }

    public void stop() {
        expiry.stop();
        purge.stop();
    }
}
