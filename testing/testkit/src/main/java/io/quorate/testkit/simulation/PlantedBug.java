package io.quorate.testkit.simulation;

import io.quorate.quorum.Consistency;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A deliberate bug in the protocol, to check that a simulation finds it. Most bugs break {@code LINEARIZABLE}; some
 * give the clients a weaker level but judge them as linearizable.
 */
public enum PlantedBug {
    /** None: the protocol as it is. */
    NONE,
    /** Nodes let a repair overwrite whatever they hold, also something newer. */
    REPAIR_OVERWRITES,
    /** Clients are {@code EVENTUAL} and never repair, and are judged as linearizable. */
    EVENTUAL_WITHOUT_REPAIR,
    /** Clients are {@code EVENTUAL} and repair in the background, and are judged as linearizable. */
    EVENTUAL_WITH_REPAIR,
    /** Clients write in clock order, and their clocks differ by up to 50 ms either way. */
    QUORUM_WITH_SKEW,
    /** Nodes reply before the data in their reply is synced, and lose power. */
    ACK_BEFORE_SYNC,
    /** Nodes answer reads with unsynced data, and lose power. */
    READ_BEFORE_SYNC,
    /** A record that cannot be read counts as absent. */
    DAMAGE_IS_ABSENT,
    /** Nodes record new stores, but do not fence requests that predate them. */
    NO_FENCE,
    /** A new store pulls a page from a peer before it fences that peer. */
    FENCE_AFTER_PULL,
    /** A client that is refused because of a new store resends, but still counts its earlier acks. */
    OLD_ACKS_COUNT,
    /** A store that lacks data answers reads. */
    VOTE_WHILE_JOINING,
    /** Peers do not tell a rolled-back store that they know a later start of it. */
    ROLLBACK_NOT_NOTICED,
    /** A store does not count its starts: each looks like the first one. */
    STARTS_NOT_COUNTED,
    /** During a membership change, clients form quorums among the new members only. */
    NEW_MEMBERS_ALONE,
    /** Nodes serve requests of clients that do not know the latest ring. */
    EPOCH_NOT_FENCED,
    /** A membership change ends before the new members have their keys. */
    MOVE_NOT_AWAITED,
    /** A member drops the keys that it loses as soon as a change begins. */
    DROPPED_BEFORE_STABLE,
    /**
     * The ring source accepts a command's update even if another command has published since the first one read the
     * ring.
     */
    DRIVERS_UNCHECKED,
    /** A tombstone is purged although not all replicas have it. */
    PURGE_UNCONFIRMED,
    /** Nodes accept old versions of keys whose tombstone was purged. */
    LATE_VERSION_TAKEN,
    /** A store votes after a short wait, whether or not enough peers have answered. */
    LOSS_ACCEPTED_UNASKED,
    /** A put takes a new version for each retry. */
    RETRY_TAKES_NEW_VERSION,
    /** Puts are linearizable, but gets answer without confirmation. */
    UNCONFIRMED_GETS,
    /** With R below n-R+1 a get is confirmed by R replicas that agree. */
    CONFIRMED_BY_R,
    /** Clocks are counters, versions have no writer, and of two equal versions the last to arrive wins. */
    LAST_ARRIVAL_WINS_TIES,
    /** Two processes have the same writer id. */
    SHARED_WRITER_ID,
    /** One store answers at the addresses of two members, and neither the store nor the client notices. */
    VOTE_COUNTED_TWICE,
    /** A read that failed counts as one that found nothing. */
    ERROR_IS_ABSENT,
    /** A value that is older than a tombstone replaces it. */
    VALUE_BEATS_TOMBSTONE,
    /** Frames carry half of a timestamp. */
    TIMESTAMP_CUT_IN_FRAME,
    /** Frames carry one bit of the call id, so that a reply may be matched to the wrong call. */
    CALL_ID_CUT_IN_FRAME,
    /** The ring source does not record the bootstrap, so that empty folders bootstrap the cluster again. */
    FOUNDED_TWICE,
    /** The folder of another cluster passes for an old one of this cluster. */
    HISTORY_NOT_COMPARED,
    /** Clients count a member that was started without its ring. */
    STRAY_NODE_COUNTED,
    /** An empty store displaces its member's store although it has too few sources to regain the vote. */
    FENCE_WITHOUT_SOURCES,
    /** A store joins although the others serve a later ring. */
    JOIN_BY_OLD_RING,
    /** Nodes serve a placement that did not result from a membership change. */
    PLACEMENT_NOT_CHECKED,
    /** The cluster does not know that clients write to one replica, so that a store votes without its only copies. */
    WRITE_QUORUM_NOT_DECLARED,
    /** A membership change ends when a majority of the replicas has been read, although clients write to one. */
    MOVE_READS_A_MAJORITY,
    /** A restored store does not learn that tombstones were purged after its backup. */
    PURGE_NOT_REMEMBERED,
    /** A backup cannot be distinguished from the store that it was taken from. */
    BACKUP_PASSES_FOR_STORE,
    /** A get counts a newer version that came without its value as a vote for the older value. */
    VERSION_VOTES_WITHOUT_VALUE,
    /** A get that hedges counts the answer that it has once more. */
    HEDGE_COUNTS_AN_ANSWER_TWICE,
    /** A get counts a replica that it did not ask as one that holds its result. */
    UNASKED_REPLICA_CONFIRMS,
    /** Clients drop an answer that is an attempt timeout late, and every retry waits for the retry budget. */
    RETRIES_STARVE;

    private static final int EACH_OF_THREE = 3;
    private static final int OF_FIVE = 5;
    private static final int FOUR = 4;
    private static final int LANES = 2;
    private static final int MANY_CLIENTS = 8;
    private static final int MANY_KEYS = 12;
    private static final int MAX_KEYS = 48;
    private static final int OPERATIONS = 100;
    private static final int MANY_OPERATIONS = 250;
    private static final int MORE_OPERATIONS = 400;
    private static final int MAX_OPERATIONS = 1_000;
    private static final long SKEW_MS = 50;

    /** Whether histories must be linearizable even if the clients' level does not promise it. */
    boolean judgedAsLinearizable() {
        return this == EVENTUAL_WITH_REPAIR || this == EVENTUAL_WITHOUT_REPAIR;
    }

    /** Whether versions of two clients may be equal, so that the tombstones of two deletes cannot be told apart. */
    boolean sharesVersions() {
        return this == SHARED_WRITER_ID || this == LAST_ARRIVAL_WINS_TIES;
    }

    /** Whether nodes are told the clients' quorums. */
    boolean declaresWriteQuorum() {
        return this != WRITE_QUORUM_NOT_DECLARED && this != MOVE_READS_A_MAJORITY;
    }

    /** Whether the ring source keeps no history. For the rollback bugs, a history would mask the bug. */
    boolean losesHistoryRecord() {
        return this == FOUNDED_TWICE
                || this == ROLLBACK_NOT_NOTICED
                || this == STARTS_NOT_COUNTED
                || this == PURGE_NOT_REMEMBERED;
    }

    /** Whether nodes accept any ring. Their check would also mask the bugs that end a change too early. */
    boolean ignoresPlacement() {
        return this == PLACEMENT_NOT_CHECKED || this == MOVE_NOT_AWAITED || this == DRIVERS_UNCHECKED;
    }

    /** The only mistake that the operator makes, or null for all. */
    SimulatedOperator.@Nullable Mistake mistake() {
        return switch (this) {
            case FOUNDED_TWICE, FENCE_WITHOUT_SOURCES, WRITE_QUORUM_NOT_DECLARED ->
                SimulatedOperator.Mistake.EMPTY_FOLDERS;
            case HISTORY_NOT_COMPARED -> SimulatedOperator.Mistake.FOREIGN_FOLDERS;
            case STRAY_NODE_COUNTED -> SimulatedOperator.Mistake.NO_RING;
            case JOIN_BY_OLD_RING -> SimulatedOperator.Mistake.STALE_SOURCE;
            case PLACEMENT_NOT_CHECKED -> SimulatedOperator.Mistake.OTHER_PLACEMENT;
            case PURGE_NOT_REMEMBERED, BACKUP_PASSES_FOR_STORE -> SimulatedOperator.Mistake.OLD_BACKUPS;
            default -> null;
        };
    }

    StoreRule storeRule() {
        return switch (this) {
            case REPAIR_OVERWRITES -> StoreRule.REPAIR_WINS;
            case VALUE_BEATS_TOMBSTONE -> StoreRule.VALUE_BEATS_TOMBSTONE;
            case LAST_ARRIVAL_WINS_TIES -> StoreRule.LAST_ARRIVAL_WINS_TIES;
            default -> StoreRule.NEWEST_WINS;
        };
    }

    /** Sets the options that the bug needs. */
    void prepare(final SimulationOptions.Builder options) {
        if (this == NONE || this == REPAIR_OVERWRITES) {
            return;
        }
        final Set<FaultClass> faults = EnumSet.of(
                FaultClass.DROP,
                FaultClass.DUPLICATE,
                FaultClass.DISCONNECT,
                FaultClass.PARTITION,
                FaultClass.CUT_REQUESTS,
                FaultClass.CUT_REPLIES);
        options.quorums(EACH_OF_THREE, 2, 2)
                .load(FOUR, LANES, 2, OPERATIONS)
                .consistency(Consistency.LINEARIZABLE)
                .maxSkewMs(SKEW_MS);
        switch (this) {
            case EVENTUAL_WITHOUT_REPAIR, EVENTUAL_WITH_REPAIR ->
                options.consistency(Consistency.EVENTUAL).maxSkewMs(0);
            case QUORUM_WITH_SKEW -> options.consistency(Consistency.QUORUM);
            case ACK_BEFORE_SYNC -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS);
                faults.add(FaultClass.POWER_LOSS);
                faults.add(FaultClass.SLOW_SYNC);
            }
            case READ_BEFORE_SYNC -> {
                // Many readers, so that one sees unsynced data; many keys, so that it is not overwritten at once.
                options.load(MANY_CLIENTS, LANES, MANY_KEYS, MORE_OPERATIONS);
                faults.retainAll(EnumSet.of(FaultClass.DROP));
                faults.add(FaultClass.POWER_LOSS);
                faults.add(FaultClass.SLOW_SYNC);
            }
            case DAMAGE_IS_ABSENT -> faults.add(FaultClass.BIT_ROT);
            case NO_FENCE, FENCE_AFTER_PULL, OLD_ACKS_COUNT -> {
                // Enough keys that a write in flight is still the latest when it arrives.
                options.load(FOUR, LANES, this == FENCE_AFTER_PULL ? MAX_KEYS : MANY_KEYS, MAX_OPERATIONS)
                        .spareNodes(0);
                faults.clear();
                faults.add(FaultClass.LOST_STORE);
            }
            case VOTE_WHILE_JOINING -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS);
                faults.add(FaultClass.LOST_STORE);
                faults.add(FaultClass.SLOW_MESSAGE);
            }
            case EPOCH_NOT_FENCED -> {
                options.load(MANY_CLIENTS, LANES, MANY_KEYS, MORE_OPERATIONS).spareNodes(1);
                faults.removeAll(EnumSet.of(FaultClass.DUPLICATE, FaultClass.DISCONNECT));
                faults.add(FaultClass.MEMBER_CHANGE);
            }
            case NEW_MEMBERS_ALONE, MOVE_NOT_AWAITED, DROPPED_BEFORE_STABLE, DRIVERS_UNCHECKED -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS).spareNodes(1);
                faults.add(FaultClass.MEMBER_CHANGE);
                faults.add(FaultClass.SLOW_MESSAGE);
            }
            case PURGE_UNCONFIRMED -> {
                // Many keys, so that a delete which one replica has missed stays the latest version.
                options.load(FOUR, LANES, MAX_KEYS, MANY_OPERATIONS).endsTombstones();
                faults.retainAll(EnumSet.of(FaultClass.DROP, FaultClass.PARTITION, FaultClass.CUT_REQUESTS));
                faults.addAll(EnumSet.of(FaultClass.FLAPPING, FaultClass.NODE_PAUSE, FaultClass.RESTART));
            }
            case LATE_VERSION_TAKEN -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS).endsTombstones();
                faults.add(FaultClass.LATE_DUPLICATE);
                faults.add(FaultClass.SLOW_MESSAGE);
            }
            case LOSS_ACCEPTED_UNASKED -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS);
                faults.add(FaultClass.LOST_STORE);
                faults.add(FaultClass.RESTART);
            }
            case ROLLBACK_NOT_NOTICED, STARTS_NOT_COUNTED -> {
                options.load(FOUR, LANES, 2, MANY_OPERATIONS);
                faults.add(FaultClass.ROLLBACK);
                faults.add(FaultClass.RESTART);
            }
            case HEDGE_COUNTS_AN_ANSWER_TWICE -> faults.add(FaultClass.SLOW_MESSAGE);
            case UNASKED_REPLICA_CONFIRMS -> {
                // Many readers, so that two of them prefer different replicas while a put has reached only one.
                options.load(MANY_CLIENTS, LANES, 2, OPERATIONS);
                faults.add(FaultClass.SLOW_MESSAGE);
            }
            case CONFIRMED_BY_R -> options.quorums(OF_FIVE, 2, FOUR);
            case VALUE_BEATS_TOMBSTONE -> {
                faults.add(FaultClass.REORDER);
                faults.add(FaultClass.SLOW_MESSAGE);
                faults.add(FaultClass.LATE_DUPLICATE);
            }
            default -> prepareMistakes(options, faults);
        }
        options.faults(faults);
    }

    private void prepareMistakes(final SimulationOptions.Builder options, final Set<FaultClass> faults) {
        if (mistake() != null) {
            // Many keys, so that a write is still the latest when the mistake is made.
            options.load(FOUR, LANES, MAX_KEYS, MORE_OPERATIONS).spareNodes(0);
            faults.add(FaultClass.OPERATOR);
        }
        switch (this) {
            case JOIN_BY_OLD_RING -> {
                // One reply decides a get, so that every key missing from the store is noticed.
                options.quorums(EACH_OF_THREE, 1, EACH_OF_THREE).spareNodes(2);
                faults.add(FaultClass.MEMBER_CHANGE);
            }
            case PLACEMENT_NOT_CHECKED -> options.quorums(1, 1, 1).spareNodes(2);
            case WRITE_QUORUM_NOT_DECLARED ->
                options.quorums(EACH_OF_THREE, EACH_OF_THREE, 1)
                        .consistency(Consistency.QUORUM)
                        .maxSkewMs(0);
            case MOVE_READS_A_MAJORITY -> {
                options.quorums(EACH_OF_THREE, EACH_OF_THREE, 1)
                        .load(FOUR, LANES, MAX_KEYS, MORE_OPERATIONS)
                        .consistency(Consistency.QUORUM)
                        .maxSkewMs(0)
                        .spareNodes(2);
                faults.add(FaultClass.MEMBER_CHANGE);
            }
            case PURGE_NOT_REMEMBERED -> options.endsTombstones().maxSkewMs(0);
            default -> {
                // The other bugs need no further options.
            }
        }
    }
}
