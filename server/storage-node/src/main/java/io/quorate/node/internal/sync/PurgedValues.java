package io.quorate.node.internal.sync;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.upkeep.KeySweep;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Before old copies of a cluster's folders are merged, removes from this one the atomic values whose deletes the later copies have purged.
 * {@link StaleRecords} cannot: too few sources vote, and the merge would spread the values first.
 *
 * <p><b>Why nothing is lost.</b> A store refuses ballots below its floor. So a copy whose floor has passed a value holds that value or a
 * successor, if its member ever acknowledged it. Half of the replicas overlap with every majority. If so many such copies lack the key,
 * it was purged, or the value was never chosen.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}, except for {@link #isDue}.
 */
final class PurgedValues {
    private static final Logger LOG = LoggerFactory.getLogger(PurgedValues.class);

    /** A peer that keeps failing must not hold up the merge for ever. */
    private static final int MAX_SEARCHES = 5;

    private final LocalStore store;
    private final Peers peers;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final Runnable onEnd;
    private volatile int searchesLeft = MAX_SEARCHES;
    private @Nullable KeySweep sweep;
    private final Set<String> everAnswered = new TreeSet<>();

    PurgedValues(
            final LocalStore store,
            final Peers peers,
            final StoreHistory history,
            final CurrentRing ring,
            final Runnable onEnd) {
        this.store = store;
        this.peers = peers;
        this.history = history;
        this.ring = ring;
        this.onEnd = onEnd;
    }

    /** After an accepted loss an absence proves nothing, and after a reset of the clock a floor does not. */
    boolean isDue() {
        return searchesLeft > 0
                && history.hasMissedAPurge()
                && !history.predatesALoss()
                && !history.predatesAClockReset();
    }

    /** A further copy may prove more, so the search starts over. */
    void onAnswers(final List<PeerAnswer> answers) {
        if (everAnswered.addAll(answers.stream().map(PeerAnswer::member).toList())) {
            stop();
            searchesLeft = MAX_SEARCHES;
        }
    }

    /** Begins a search with the peers that answer, unless one is running. */
    void search(final List<PeerAnswer> answers, final RingState served) {
        if (sweep == null && isDue()) {
            final Search search =
                    new Search(answers.stream().map(PeerAnswer::member).toList(), served);
            sweep = new KeySweep(store, peers, search.placed, search);
            sweep.run();
        }
    }

    void stop() {
        if (sweep != null) {
            sweep.stop(() -> {});
            sweep = null;
        }
    }

    private final class Search implements KeySweep.Rules {
        private final List<String> answering;
        private final RingState served;
        private final RingSnapshot placed = ring.snapshot();
        private final int needed = (placed.replicaCount() + 1) / 2;

        /** For each key of the page, how many copies prove its absence. */
        private final Map<ByteBuffer, Integer> absences = new TreeMap<>();

        /** Of the answer that is being read. */
        private long floor;

        private boolean hasFailed;

        Search(final List<String> answering, final RingState served) {
            this.answering = answering;
            this.served = served;
        }

        @Override
        public @Nullable List<String> membersToAsk(final int slot) {
            final List<String> replicas = IntStream.range(0, placed.replicaCount())
                    .mapToObj(rank -> placed.node(placed.replica(slot, rank)).name())
                    .filter(answering::contains)
                    .toList();
            return replicas.size() < needed || ring.isChanging() ? null : replicas;
        }

        @Override
        public long epochOfMembers() {
            return placed.epoch();
        }

        @Override
        public PeerRequest questionFor(final List<PeerEntry> keys) {
            return new PeerRequest.LookUpInCopy(keys);
        }

        @Override
        public boolean isCandidate(final PeerEntry own) {
            return AtomicNames.isState(own.key()) && !own.tombstone();
        }

        @Override
        public void onCandidates(final List<PeerEntry> keys) {
            absences.clear();
        }

        @Override
        public boolean trusts(final PeerAnswer answer) {
            final long told = answer.result() instanceof PeerResult.HeldInCopy held ? held.floor() : 0;
            // An earlier copy lacks what a restore has brought since, whose ballots may be below its floor.
            final boolean isLater = Long.compareUnsigned(told, history.floorAtVote()) > 0;
            floor = isLater && answer.ringEpoch() == placed.epoch() && ring.isSameAs(answer) && isOfThisRing(told)
                    ? told
                    : 0;
            return isDue();
        }

        /** A copy from before a change of members lacks the keys that have moved to it since. */
        private boolean isOfThisRing(final long floorOfCopy) {
            return served.epoch() == 1
                    || (served.updatedAtMs() != 0 && HybridLogicalClock.wallMsOf(floorOfCopy) > served.updatedAtMs());
        }

        @Override
        public boolean confirms(
                final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
            if (held == null && Long.compareUnsigned(own.timestamp(), floor) < 0) {
                absences.merge(ByteBuffer.wrap(own.key()), 1, Integer::sum);
            }
            return true;
        }

        @Override
        public boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
            keys.removeIf(own -> absences.getOrDefault(ByteBuffer.wrap(own.key()), 0) < needed);
            return true;
        }

        @Override
        public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
            hasFailed = true;
            return SyncOptions.NEVER;
        }

        @Override
        public void onEnd(final boolean hadCandidates, final long droppedCount) {
            if (droppedCount > 0) {
                LOG.warn(
                        "{} has discarded {} atomic keys: later copies show that they were deleted",
                        store.config().selfName(),
                        droppedCount);
            }
            final int left = hasFailed ? searchesLeft - 1 : 0;
            final KeySweep ended = sweep;
            peers.after(hasFailed ? KeySweep.RETRY_NS : 0, () -> {
                if (sweep == ended) {
                    searchesLeft = left;
                    sweep = null;
                    onEnd.run();
                }
            });
        }
    }
}
