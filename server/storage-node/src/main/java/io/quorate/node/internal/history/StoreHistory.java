package io.quorate.node.internal.history;

import io.quorate.node.StorageEngine;
import io.quorate.node.StoreFacts;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.ClusterHistory.Origin;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PurgeLimits;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * What one store remembers of its cluster's history, as durably as its data.
 *
 * <p><b>How stores agree on an ID.</b> Each proposes its own UUID, and moves to any lower proposal that it hears. A
 * store settles when all other members have answered with its proposal. Proposals only fall, so two stores cannot
 * settle on different ones: each would have had to propose the other's ID first, so each ID would be below the other.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that change something wait for the disk.
 */
public final class StoreHistory {
    public static final String FACT = "history";

    /** A fact of its own, since older releases drop the words that they do not know. */
    public static final String RESET_FACT = "clock-reset";

    private static final String SEPARATOR = " ";
    private static final int PURGED = 3;
    private static final int LOSS = 4;
    private static final int LOSS_AT_VOTE = 5;
    private static final int BOOT = 6;
    private static final int ATOMIC_KEYS = 7;
    private static final int PLAIN_PURGED = 8;
    private static final int CONFIRMED_FLOOR = 9;
    private static final int FLOOR_AT_VOTE = 10;
    private static final int CLOCK_RESET = 11;

    private final StoreFacts facts;
    private final Consumer<ClusterHistory> publisher;
    private ClusterHistory history;
    /** The cluster's latest accepted loss when this store last voted. */
    private long lossAtVoteMs;

    /** The highest purge limit that this store has known as a voter. No floor is confirmed without every member's vote. */
    private long floorAtVote;

    /** The latest reset of the clock after which this store had no version from the future. */
    private long ownReset;

    /** Whether it has voted since it was opened. */
    private boolean hasVoted;

    private Runnable onNews = () -> {};

    /**
     * Reads what the store remembers, and records this start.
     *
     * @param purgeLimit the highest timestamp that this node can have purged by now
     * @param publisher gets the history now and after each change; called with this object locked
     */
    public StoreHistory(
            final StorageEngine engine,
            final long purgeLimit,
            final Phase phase,
            final Consumer<ClusterHistory> publisher) {
        this.facts = engine.facts();
        this.publisher = publisher;
        final String text = facts.recall(FACT);
        this.ownReset = Long.parseLong(Objects.requireNonNullElse(facts.recall(RESET_FACT), "0"));
        final boolean ranOnOlderRelease;
        if (text == null) {
            final UUID own = new UUID(engine.incarnationHigh(), engine.incarnationLow());
            this.history = ClusterHistory.UNKNOWN.withId(own, Origin.PROPOSED);
            // The backup of an older release may be older than any accepted loss, so it gets a time before all of them.
            this.lossAtVoteMs = phase == Phase.NEW && engine.entryCount() > 0 ? -1 : 0;
            ranOnOlderRelease = phase != Phase.NEW;
        } else {
            final String[] words = text.split(SEPARATOR, -1);
            this.history = parse(text);
            this.lossAtVoteMs = Long.parseLong(words[LOSS_AT_VOTE]);
            this.floorAtVote =
                    words.length > FLOOR_AT_VOTE ? Long.parseLong(words[FLOOR_AT_VOTE]) : history.purgedUpTo();
            if (words.length <= CLOCK_RESET) {
                this.history = history.withClockReset(ownReset, history.purgedUpTo());
            }
            ranOnOlderRelease = Long.parseLong(words[BOOT]) < facts.bootCount() - 1;
        }
        // An older release purges tombstones without recording it, so assume that it has purged all that it could.
        write(ranOnOlderRelease ? history.withPurge(purgeLimit) : history, lossAtVoteMs, floorAtVote);
    }

    /** Reads the fact. A later release may add words. */
    public static ClusterHistory parse(final String text) {
        final String[] words = text.split(SEPARATOR, -1);
        return new ClusterHistory(
                UUID.fromString(words[0]),
                Origin.valueOf(words[1]),
                Integer.parseInt(words[2]),
                Long.parseLong(words[PURGED]),
                Long.parseLong(words[LOSS]),
                words.length > ATOMIC_KEYS && Boolean.parseBoolean(words[ATOMIC_KEYS]),
                words.length > PLAIN_PURGED ? Long.parseLong(words[PLAIN_PURGED]) : 0,
                words.length > CONFIRMED_FLOOR ? Long.parseLong(words[CONFIRMED_FLOOR]) : 0,
                words.length > CLOCK_RESET ? Long.parseLong(words[CLOCK_RESET]) : 0);
    }

    /**
     * Whether the store has been started without updating the fact. Only an older release does that, and it may have
     * purged tombstones without recording it.
     */
    public static boolean isStale(final String text, final long bootCount) {
        return Long.parseLong(text.split(SEPARATOR, -1)[BOOT]) < bootCount;
    }

    /**
     * The fact to put into a backup. A backup counts its starts from 0, so a stale fact gets start -1 to stay stale.
     */
    public static String ofBackup(final String text, final long bootCount) {
        if (!isStale(text, bootCount)) {
            return text;
        }
        final String[] words = text.split(SEPARATOR, -1);
        words[BOOT] = "-1";
        return String.join(SEPARATOR, words);
    }

    public synchronized ClusterHistory get() {
        return history;
    }

    public boolean isSettled() {
        return get().isSettled();
    }

    /**
     * Merges what a peer or the ring's source knows: the facts if both have the same ID, and also the lower proposal if
     * neither has settled.
     */
    public synchronized void merge(final ClusterHistory theirs) {
        if (history.isSettled() != theirs.isSettled() || history.contradicts(theirs)) {
            return;
        }
        final boolean isLower = theirs.id().compareTo(history.id()) < 0;
        // FOUNDED wins over UPGRADED: an initial member that hears of the bootstrap before it is recorded settles the
        // ID as in an older cluster.
        final boolean takesId = isLower || theirs.origin() == Origin.FOUNDED;
        change((takesId ? history.withId(theirs.id(), theirs.origin()) : history).withFactsOf(theirs), lossAtVoteMs);
    }

    /**
     * Makes the proposal the ID, unless a lower one has replaced it meanwhile. Returns whether the history is settled.
     */
    public synchronized boolean settle(final UUID agreed, final Origin origin) {
        if (!history.isSettled() && history.id().equals(agreed)) {
            change(history.withId(agreed, origin), lossAtVoteMs);
        }
        return history.isSettled();
    }

    /** Takes over the settled history that this store turns out to belong to. Facts of another history are dropped. */
    public synchronized void adopt(final ClusterHistory settled) {
        final ClusterHistory own =
                history.contradicts(settled) ? ClusterHistory.UNKNOWN.withWriteQuorum(history.writeQuorum()) : history;
        change(settled.withFactsOf(own), lossAtVoteMs);
    }

    public synchronized void declare(final int writeQuorum) {
        change(history.withWriteQuorum(writeQuorum), lossAtVoteMs);
    }

    public synchronized void allowAtomicKeys() {
        change(history.withAtomicKeys(), lossAtVoteMs);
    }

    /** Records that these tombstones may be purged. Call it before any of them is. */
    public synchronized void notePurge(final List<PeerEntry> tombstones, final boolean coversPlainKeys) {
        ClusterHistory next = history;
        for (final PeerEntry tombstone : tombstones) {
            next = next.withPurge(PurgeLimits.of(tombstone.timestamp(), coversPlainKeys));
        }
        change(next, lossAtVoteMs);
    }

    /**
     * Raises the floor for ballots, and records how far all members have raised theirs.
     *
     * @param floor a timestamp, or 0 to leave the floor as it is
     */
    public synchronized void noteFloors(final long floor, final long confirmedFloor) {
        final ClusterHistory raised = Long.compareUnsigned(floor, history.purgedUpTo()) > 0
                ? history.withPurge(PurgeLimits.of(floor, false))
                : history;
        change(raised.withConfirmedFloor(confirmedFloor), lossAtVoteMs);
    }

    /** Whether deleted keys were purged, or the clock reset, without this store's data: it was rolled back, or its member had left. */
    public synchronized boolean hasMissedAPurge() {
        return isAheadOfVote(history);
    }

    /** Tells a voter of a missed purge, as after the rollback of a whole machine, and of a reset, which the ring's source must record. Called with this object locked. */
    public synchronized void onNews(final Runnable listener) {
        onNews = listener;
    }

    private boolean isAheadOfVote(final ClusterHistory known) {
        return Long.compareUnsigned(known.confirmedFloor(), floorAtVote) > 0 || known.clockReset() > ownReset;
    }

    /** Whether the store may hold versions from the future, which would beat every write since the reset. */
    public synchronized boolean predatesAClockReset() {
        return history.clockReset() > ownReset;
    }

    public synchronized boolean hasOpenClockReset() {
        return ownReset > history.clockReset();
    }

    /** The store has seen every accept up to this ballot that it has acknowledged, even if it is an old copy. 0 if it has never voted, or not since a reset of the clock. */
    public synchronized long floorAtVote() {
        return predatesAClockReset() ? 0 : floorAtVote;
    }

    /** Records that the store may vote after a reset of the clock. */
    public synchronized void joinClockReset(final long number) {
        if (number > ownReset) {
            facts.remember(RESET_FACT, Long.toString(number));
            ownReset = number;
        }
    }

    public synchronized void resetClock(final long number, final long timestamp) {
        change(history.withClockReset(number, timestamp), lossAtVoteMs);
    }

    /** Records that a join has brought the store up to date. */
    public synchronized void noteJoin() {
        if (hasMissedAPurge()) {
            write(history, lossAtVoteMs, history.purgedUpTo());
        }
    }

    /** Records that this store continues without all its data. */
    public synchronized void noteLoss(final long nowMs) {
        change(history.withLoss(Math.max(nowMs, history.lossAcceptedMs() + 1)), lossAtVoteMs);
    }

    /** Records that the store votes. From now on, the losses so far explain no difference between it and its peers. */
    public synchronized void noteVote() {
        hasVoted = true;
        change(history, history.lossAcceptedMs());
    }

    /**
     * Whether the cluster has accepted a loss since this store voted. A key that the peers lack may then be lost
     * instead of deleted.
     */
    public synchronized boolean predatesALoss() {
        return lossAtVoteMs < history.lossAcceptedMs();
    }

    /** Changes all values, or none if the disk fails. */
    private void change(final ClusterHistory next, final long nextLossAtVoteMs) {
        final long nextFloorAtVote =
                hasVoted && !isAheadOfVote(next) ? next.purgedUpTo() : PurgeLimits.min(floorAtVote, next.purgedUpTo());
        if (!next.equals(history) || nextLossAtVoteMs != lossAtVoteMs || nextFloorAtVote != floorAtVote) {
            write(next, nextLossAtVoteMs, nextFloorAtVote);
        }
    }

    private void write(final ClusterHistory next, final long nextLossAtVoteMs, final long nextFloorAtVote) {
        final String text = String.join(
                SEPARATOR,
                next.id().toString(),
                next.origin().name(),
                Integer.toString(next.writeQuorum()),
                Long.toString(next.purgedUpTo()),
                Long.toString(next.lossAcceptedMs()),
                Long.toString(nextLossAtVoteMs),
                Long.toString(facts.bootCount()),
                Boolean.toString(next.allowsAtomicKeys()),
                Long.toString(next.plainPurgedUpTo()),
                Long.toString(next.confirmedFloor()),
                Long.toString(nextFloorAtVote),
                Long.toString(next.clockReset()));
        facts.remember(FACT, text);
        final boolean isReset = next.clockReset() != history.clockReset();
        history = next;
        lossAtVoteMs = nextLossAtVoteMs;
        floorAtVote = nextFloorAtVote;
        publisher.accept(next);
        if (hasVoted && (isAheadOfVote(next) || isReset)) {
            onNews.run();
        }
    }
}
