package io.quorate.node.internal.sync;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.PullPlan;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.upkeep.KeySweep;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.Versions;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from a rebuilt store the values that were deleted while it was out of date, and whose tombstones have been
 * purged. A pull cannot bring such a delete.
 *
 * <p><b>Why nothing is lost.</b> It runs when the pull is complete. The sources together hold every acknowledged write,
 * so a key that has no value at any source has none at all. Only values as old as a purged tombstone are candidates,
 * and the store accepts no writes meanwhile.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class StaleRecords implements KeySweep.Rules {

    /** The state of the search. */
    enum Outcome {
        RUNNING,
        /** No stale record is left. */
        DONE,
        /**
         * A source has got a newer version of a candidate since the pull. Only another pull can replace the old one.
         */
        OVERTAKEN,
        /** A source has failed, or the disk has refused to discard a record. */
        FAILED,
        /** There are stale records, and they were only counted. */
        FOUND
    }

    private static final Logger LOG = LoggerFactory.getLogger(StaleRecords.class);
    private static final long PAUSE_NS = 500_000_000;

    private final String selfName;
    private final Peers peers;
    private final PullPlan plan;
    private final PullPlan.Coverage coverage;
    private final boolean isComplete;
    private final long purgedUpTo;
    private final long plainPurgedUpTo;
    private final boolean discards;
    private final JoinListener listener;
    private final KeySweep sweep;
    private Outcome outcome = Outcome.RUNNING;
    private boolean isOvertaken;
    private long foundCount;

    /**
     * Prepares the search.
     *
     * @param discards false to count the records, and leave them
     */
    StaleRecords(
            final LocalStore store,
            final Peers peers,
            final CurrentRing ring,
            final PullPlan.Coverage coverage,
            final long purgedUpTo,
            final long plainPurgedUpTo,
            final boolean discards,
            final JoinListener listener) {
        this.selfName = store.config().selfName();
        this.plan = ring.planForAllKeys();
        this.peers = peers;
        this.coverage = coverage;
        this.isComplete = coverage.isWhole();
        this.purgedUpTo = purgedUpTo;
        this.plainPurgedUpTo = plainPurgedUpTo;
        this.discards = discards;
        this.listener = listener;
        this.sweep = new KeySweep(store, peers, ring.snapshot(), this);
    }

    void begin() {
        sweep.run();
    }

    void stop() {
        sweep.stop(() -> {});
    }

    Outcome outcome() {
        return outcome;
    }

    long foundCount() {
        return foundCount;
    }

    @Override
    public @Nullable List<String> membersToAsk(final int slot) {
        if (!plan.lacks(slot)) {
            // This store is no replica of these keys, so they can go unasked. If data is missing, they may be the last
            // copies.
            return isComplete ? List.of() : null;
        }
        final List<String> sources = coverage.sourcesOf(slot);
        return coverage.includes(slot) && !sources.isEmpty() ? sources : null;
    }

    @Override
    public long epochOfMembers() {
        return plan.epochOfSources();
    }

    @Override
    public boolean isCandidate(final PeerEntry own) {
        final long limit = AtomicNames.isState(own.key()) ? purgedUpTo : plainPurgedUpTo;
        return !own.tombstone() && limit != 0 && Long.compareUnsigned(own.timestamp(), limit) <= 0;
    }

    @Override
    public boolean confirms(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        if (held == null) {
            return true;
        }
        final int order = Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId());
        isOvertaken |= order > 0;
        // An older tombstone does not protect the value. It may have arrived late, after the newer one was purged.
        return order < 0 && held.tombstone();
    }

    @Override
    public boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
        foundCount += keys.size();
        return discards;
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        if (answer != null && answer.votes() && answer.knowsAsker()) {
            return PAUSE_NS;
        }
        fail(member);
        return SyncOptions.NEVER;
    }

    /** In a later ring, a source may have reclaimed keys, so their absence proves nothing. */
    @Override
    public boolean trusts(final PeerAnswer answer) {
        if (answer.ringEpoch() > plan.epoch()) {
            fail(answer.member());
        }
        return outcome == Outcome.RUNNING;
    }

    private void fail(final String member) {
        outcome = Outcome.FAILED;
        listener.onFailure(member, "cannot tell which keys it holds");
    }

    @Override
    public void onEnd(final boolean hadCandidates, final long droppedCount) {
        if (droppedCount > 0) {
            LOG.warn(
                    "{} has discarded {} records from before {}: their keys have been deleted since, or belong to other"
                            + " members",
                    selfName,
                    droppedCount,
                    Instant.ofEpochMilli(HybridLogicalClock.wallMsOf(purgedUpTo)));
        }
        if (outcome != Outcome.RUNNING) {
            return;
        }
        if (discards && droppedCount < foundCount) {
            // The disk has refused some deletes. Give it time to recover.
            peers.after(KeySweep.RETRY_NS, () -> {
                outcome = Outcome.FAILED;
                listener.onStep();
            });
            return;
        }
        if (!discards && foundCount > 0) {
            outcome = Outcome.FOUND;
        } else {
            outcome = isOvertaken ? Outcome.OVERTAKEN : Outcome.DONE;
        }
        listener.onStep();
    }
}
