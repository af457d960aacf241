package io.quorate.node.internal.cleanup;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.PurgeLimits;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's {@link BallotFloor}, and finds out how far all members have stored it. Every call carries the
 * history, so the handshakes of a pass spread the floor.
 *
 * <p>Only an operator can lower the floor, so a wrong clock must not push it ahead. It stays a horizon behind the <em>slowest</em> clock,
 * and goes no further than the newest tombstone needs.
 *
 * <p>It is confirmed when all members have reported it in two passes. A store that replaces one of them after its second
 * answer then gets the floor from any source. So only a store that is out of date can lack a confirmed floor.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class FloorAgreement {
    private static final Logger LOG = LoggerFactory.getLogger(FloorAgreement.class);

    private final LocalStore store;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final LongSupplier stepMs;

    /** The lowest floor that the members have reported in the last complete pass. */
    private long reportedFloor;

    private long reportedReset;

    /** The floor rises in steps that are the same for all members, since each step costs every store a sync. */
    FloorAgreement(
            final LocalStore store, final StoreHistory history, final CurrentRing ring, final LongSupplier stepMs) {
        this.store = store;
        this.history = history;
        this.ring = ring;
        this.stepMs = stepMs;
    }

    long confirmedFloor() {
        return history.get().confirmedFloor();
    }

    /** Takes the handshakes of a pass. Returns whether records may be purged. */
    boolean advance(final Members members) {
        if (!isAgreed(members)) {
            return false;
        }
        if (reportedReset != history.get().clockReset()) {
            // These answers, and the last, may tell of floors that were lowered since.
            reportedReset = history.get().clockReset();
            reportedFloor = 0;
            return false;
        }
        long lowestFloor = history.get().purgedUpTo();
        long wantedMs = store.wallMs() - store.ballots().horizonMs();
        String late = null;
        for (final PeerAnswer answer : members.answers().values()) {
            lowestFloor = PurgeLimits.min(lowestFloor, answer.history().purgedUpTo());
            wantedMs = Math.min(wantedMs, answer.wallMs() - answer.atomicHorizonMs());
            if (store.wallMs() - answer.wallMs() > store.ballots().horizonMs()) {
                late = "the clock of " + answer.member() + " is behind that of " + members.self();
            }
        }
        final long floorMs =
                Math.min(wantedMs - wantedMs % stepMs.getAsLong(), store.due().newestTombstoneMs() + 1);
        history.noteFloors(HybridLogicalClock.of(Math.max(0, floorMs), 0), PurgeLimits.min(reportedFloor, lowestFloor));
        reportedFloor = lowestFloor;
        setObstacle(late);
        return true;
    }

    /** Whether all members take part in purges. If not, operators are told why. */
    boolean isAgreed(final Members members) {
        final String obstacle = obstacleOf(members);
        if (obstacle != null) {
            setObstacle(obstacle);
        }
        return obstacle == null;
    }

    private @Nullable String obstacleOf(final Members members) {
        if (ring.isChanging()
                || ring.isBehind()
                || ring.hasLeft()
                || ring.epoch() != members.ring().epoch()) {
            return "the members are changing";
        }
        if (!history.get().hasAtomicKeys() || history.hasMissedAPurge()) {
            return members.self() + " is out of date";
        }
        if (store.ballots().leadMs() > 0) {
            // A reset of the clock copies records below this floor, which must still meet their tombstones.
            return "the clock of " + members.self() + " was set back";
        }
        for (final String member : members.others()) {
            final String problem = problemOf(members.answers().get(member));
            if (problem != null) {
                return member + " " + problem;
            }
        }
        return null;
    }

    private @Nullable String problemOf(final @Nullable PeerAnswer answer) {
        if (answer == null) {
            return "does not answer";
        }

        if (answer.atomicHorizonMs() == NodeConfig.KEEP_TOMBSTONES) {
            return "keeps all tombstones";
        }
        if (!answer.votes()) {
            return "has no vote";
        }
        if (answer.ringEpoch() != ring.epoch() || !ring.isSameAs(answer)) {
            return "serves another ring";
        }
        if (!answer.knowsAsker()) {
            return "does not know this store";
        }
        if (answer.result() instanceof PeerResult.Records records && !records.isIntact()) {
            return "has sent a damaged answer";
        }
        return answer.result() instanceof PeerResult.Refused ? "has stalled writes" : null;
    }

    void setObstacle(final @Nullable String obstacle) {
        if (Objects.equals(obstacle, store.purgeObstacle())) {
            return;
        }
        store.setPurgeObstacle(obstacle);
        if (obstacle == null) {
            LOG.info(
                    "nothing holds up the purge of dead atomic keys on {}",
                    store.config().selfName());
        } else {
            LOG.warn(
                    "dead atomic keys keep their records on {}, because {}",
                    store.config().selfName(),
                    obstacle);
        }
    }
}
