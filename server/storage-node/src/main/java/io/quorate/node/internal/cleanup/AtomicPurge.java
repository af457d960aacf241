package io.quorate.node.internal.cleanup;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.PeerRequest.PurgeAtomic;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreRecord;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the tombstones and promises of atomic keys, up to the floor that all members have confirmed. Whichever member finds
 * a record due first purges it for all.
 *
 * <p><b>A tombstone</b> goes if every replica holds it or something newer, and no other member holds anything older. A
 * member that lacks it gets it before the next pass, so that nothing waits for the repair.
 *
 * <p><b>A promise</b> goes by the key's <em>state</em>. A promise above a state says that the state may not be chosen. So it
 * goes only if every replica's state is at or above it, or if all have the same state or none. Its own accept can no
 * longer change a value, so every later round builds on that state. Otherwise refused writes would leave promises for ever.
 *
 * <p><b>Why no deleted value comes back.</b> Once all have confirmed, no member holds an older value, and none can get one:
 *
 * <ul>
 *   <li>Not from a client. Its ballot is below the {@link BallotFloor}, and a member confirms only when the writes that it
 *       had admitted before have ended.
 *   <li>Not from a new round that has read the value at a replica that was behind, and would find the key absent at the
 *       next. It has left a promise above the floor, which keeps the tombstone.
 *   <li>Not from a page of a pull. Each store keeps the tombstone until its pages in flight are stored ({@link LocalStore#dropAll}).
 *   <li>Not from an old store. It lacks the confirmed floor, so it joins, and discards what its sources lack ({@code StaleRecords}).
 * </ul>
 *
 * <p>None of this depends on a clock, or on how late a drop arrives.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class AtomicPurge implements Stage {
    private static final Logger LOG = LoggerFactory.getLogger(AtomicPurge.class);

    /** A missing tombstone is sent after this share of the interval between passes. */
    private static final int STORE_DELAY_SHARE = 20;

    /** From so many records in a pass, one question about strays is cheaper than to ask all members about each key. */
    private static final int MANY_RECORDS = 1_000;

    private final LocalStore store;
    private final FloorAgreement floors;
    private final Peers peers;
    private final LongSupplier intervalMs;
    private final PurgeSteps steps;
    private final DueCursor cursor;
    private final AtomicLong purgedCount = new AtomicLong();
    private long floor;

    /** The stores that have said in this pass that they hold only keys for which they are replicas. */
    private List<StoreRecord> withoutStrays = List.of();

    private long candidateCount;

    /** Records up to this time are visited in this pass. */
    private long dueMs;

    AtomicPurge(final LocalStore store, final FloorAgreement floors, final Peers peers, final LongSupplier intervalMs) {
        this.store = store;
        this.floors = floors;
        this.peers = peers;
        this.intervalMs = intervalMs;
        this.steps = new PurgeSteps(store);
        this.cursor = new DueCursor(store, store.due().tombstones(), false, this::isCandidate);
    }

    @Override
    public DueCursor cursor() {
        return cursor;
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public boolean isDue() {
        return store.ballots().horizonMs() != NodeConfig.KEEP_TOMBSTONES && cursor.hasDue(horizonAtMs());
    }

    private long horizonAtMs() {
        return store.wallMs() - store.ballots().horizonMs();
    }

    @Override
    public boolean beginPass(final Members members) {
        if (!floors.advance(members)) {
            return false;
        }
        floor = floors.confirmedFloor();
        forgetStrays();
        final long floorMs = HybridLogicalClock.wallMsOf(floor);
        // The floor of an idle cluster stands still, but postponed promises must become due.
        dueMs = floorMs > store.due().newestTombstoneMs() ? Math.max(floorMs, horizonAtMs()) : floorMs;
        // The index counts seconds, and the one that begins at the floor is not due.
        cursor.beginPass(dueMs - 1);
        return true;
    }

    private boolean isCandidate(final PeerEntry record) {
        return PurgeSteps.mayPurge(record, floor);
    }

    private boolean hasNoStrays(final String member) {
        return withoutStrays.stream().map(StoreRecord::member).anyMatch(member::equals);
    }

    private void forgetStrays() {
        withoutStrays = List.of();
        candidateCount = 0;
    }

    @Override
    public void clean(final List<PeerEntry> batch, final Members members, final Consumer<Boolean> then) {
        final List<PeerEntry> candidates = new ArrayList<>();
        for (final PeerEntry record : batch) {
            if (isCandidate(record)) {
                candidates.add(record);
            } else if (record.tombstone()) {
                store.due().note(record);
            }
        }
        final RingSnapshot ring = members.ring();
        final boolean wereFew = candidateCount < MANY_RECORDS;
        candidateCount += candidates.size();
        if (candidates.isEmpty()) {
            then.accept(true);
        } else if (wereFew && candidateCount >= MANY_RECORDS && ring.nodeCount() > ring.replicaCount()) {
            Members.ask(peers, ring, members.self(), member -> PurgeAtomic.aboutStrays(ring.epoch()), answered -> {
                withoutStrays = floors.isAgreed(answered) ? answered.storesWith(PurgeAtomic::showsNoStrays) : List.of();
                confirm(candidates, members, then);
            });
        } else {
            confirm(candidates, members, then);
        }
    }

    private void confirm(final List<PeerEntry> candidates, final Members members, final Consumer<Boolean> then) {
        final HeldStates held = new HeldStates(members.ring(), candidates);
        final List<PeerEntry> states = held.questions();
        final Function<String, PeerRequest> requestTo = member -> new PurgeAtomic(
                members.ring().epoch(),
                PurgeStep.CONFIRM,
                hasNoStrays(member) ? held.questionsForReplica(member) : states);
        Members.ask(peers, members.ring(), members.self(), requestTo, answered -> {
            // This store last, to see what another member has purged meanwhile.
            final List<PeerEntry> own =
                    floors.isAgreed(answered) && answered.include(withoutStrays) ? steps.confirm(states, floor) : null;

            if (own == null) {
                candidates.forEach(store.due()::note);
                then.accept(false);
            } else {
                held.add(members.self(), own);
                // A member that was asked about no key has answered about strays.
                answered.answers()
                        .forEach((member, answer) -> held.add(
                                member,
                                answer.result() instanceof PeerResult.Records told ? told.entries() : List.of()));
                purge(held, members, then);
            }
        });
    }

    /** The records of the next steps on one member. */
    private record Orders(List<PeerEntry> toStore, List<PeerEntry> toDrop) {}

    private void purge(final HeldStates held, final Members members, final Consumer<Boolean> then) {
        final RingSnapshot ring = members.ring();
        final int self = ring.indexOf(members.self());
        final List<Orders> orders = ring.nodes().stream()
                .map(member -> new Orders(new ArrayList<>(), new ArrayList<>()))
                .toList();
        for (final HeldStates.OfKey key : held.keys()) {
            for (final PeerEntry record : key.records) {
                decide(record, key, self, orders);
            }
        }
        for (final String member : members.others()) {
            storeSoon(member, members, orders.get(ring.indexOf(member)).toStore());
            send(
                    member,
                    members,
                    PurgeStep.DROP,
                    orders.get(ring.indexOf(member)).toDrop());
        }
        final List<PeerEntry> confirmed = orders.get(self).toDrop();
        steps.drop(confirmed, floor, tally -> {
            purgedCount.addAndGet(tally.changedCount());
            if (tally.refusedCount() > 0) {
                confirmed.forEach(store.due()::note);
            }
            then.accept(true);
        });
    }

    private void decide(
            final PeerEntry record, final HeldStates.OfKey held, final int self, final List<Orders> orders) {
        final boolean isPromise = AtomicNames.isPromise(record.key());
        final boolean mayHaveRound = !isPromise && held.hasYoungPromise();
        if ((held.isNoneBehind(record) && !mayHaveRound) || (isPromise && held.isSameEverywhere())) {
            for (int member = 0; member < orders.size(); member++) {
                if (member == self || held.mayHold(member)) {
                    orders.get(member).toDrop().add(record);
                }
            }
        } else if ((isPromise && held.hasAnyValue()) || held.isDamagedAnywhere()) {
            postpone(record);
        } else {
            store.due().note(record);
            for (int member = 0; !isPromise && held.hasState(self) && member < orders.size(); member++) {
                if (held.isBehind(member, record)) {
                    orders.get(member).toStore().add(record);
                }
            }
        }
    }

    /** It waits for a round, a repair or a rebuild, so each visit doubles the wait. The death of its key ends that. */
    private void postpone(final PeerEntry record) {
        final long waitMs =
                Math.max(store.ballots().horizonMs(), dueMs - HybridLogicalClock.wallMsOf(record.timestamp()));
        store.due().tombstones().add(store.due().tokenOf(record.key()), dueMs + waitMs);
    }

    /** Another member may be purging them just now, and its drop is still on its way here. To bring them back would cost two further passes. */
    private void storeSoon(final String member, final Members members, final List<PeerEntry> tombstones) {
        if (!tombstones.isEmpty()) {
            peers.after(
                    TimeUnit.MILLISECONDS.toNanos(intervalMs.getAsLong()) / STORE_DELAY_SHARE,
                    () -> send(
                            member,
                            members,
                            PurgeStep.STORE,
                            tombstones.stream().filter(steps::hasRecordOf).toList()));
        }
    }

    /** A failure is harmless: whoever still has the records purges them in a later pass. */
    private void send(final String member, final Members members, final PurgeStep step, final List<PeerEntry> records) {
        if (!records.isEmpty()) {
            peers.call(
                    member,
                    new PurgeAtomic(members.ring().epoch(), step, records),
                    answer -> {},
                    problem -> LOG.debug("{} has missed a step of a purge: {}", member, problem));
        }
    }

    @Override
    public boolean report() {
        final long count = purgedCount.getAndSet(0);
        if (count > 0) {
            LOG.info(
                    "{} has purged {} old tombstones of atomic keys",
                    store.config().selfName(),
                    count);
        }
        return count > 0;
    }
}
