package io.quorate.node.internal.upkeep;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.RepairClock.Backlog;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The comparison that follows a restart. The store lacks the writes of its downtime, and may be a snapshot that no peer can expose. So a write
 * may have a single copy, and operators must not stop another node until this one has compared its keys with every peer.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}, except for {@link #require}.
 */
final class RestartComparison {

    private static final Logger LOG = LoggerFactory.getLogger(RestartComparison.class);

    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    /** A peer that is down costs only a handshake, but a store that refuses records has read and pulled them. */
    private static final long PAUSE_AFTER_REFUSAL_NS = TimeUnit.SECONDS.toNanos(30);

    /** A peer counts as down after so many rounds. In the first, a peer that has started together with this node may still lack its vote. */
    private static final int ROUNDS_UNTIL_READY = 2;

    private final LocalStore store;
    private final CurrentRing ring;
    private final Peers peers;
    private final ReplicaRepair repair;

    private volatile boolean isDue;
    private @Nullable RepairRound round;
    private int roundCount;
    private long beganNs;
    private long pauseNs;
    private long missedCount;

    /** Rises whenever the pending timer must do nothing. */
    private int stopCount;

    RestartComparison(final LocalStore store, final CurrentRing ring, final Peers peers, final ReplicaRepair repair) {
        this.store = store;
        this.ring = ring;
        this.peers = peers;
        this.repair = repair;
    }

    /** Call it before the store can vote, so that nobody sees the vote without the backlog. */
    void require() {
        isDue = store.engine().facts().bootCount() > 1;
        if (isDue) {
            publish(List.copyOf(ring.others()));
        }
    }

    /** For a store that has just pulled all that its sources have. */
    void cancel() {
        isDue = false;
        publish(List.of());
    }

    /** Begins in the current ring. Nodes do not compare while members change, so nobody may wait for it then. */
    void begin() {
        stop();
        if (!isDue || ring.isChanging()) {
            // The node is ready now, and must stay so when the change ends.
            roundCount = ROUNDS_UNTIL_READY;
            publish(List.of());
            return;
        }
        beganNs = peers.nowNs();
        pauseNs = FIRST_PAUSE_NS;
        compareWith(repair.partners());
    }

    void stop() {
        stopCount++;
        if (round != null) {
            round.stop();
            round = null;
        }
    }

    private void compareWith(final List<String> members) {
        publish(members);
        final RepairRound next = repair.roundAfterRestart(members, this::onEnd);
        round = next;
        next.begin();
    }

    private void onEnd(final RepairRound ended) {
        round = null;
        // A peer from which it has pulled records is up, even if the comparison has broken off.
        roundCount += ended.byteCount() > 0 && !ended.hasStoreRefused() ? 0 : 1;
        missedCount += ended.tally().missedCount();
        final List<String> left = ended.uncompared();
        if (left.isEmpty()) {
            finish(ended);
            return;
        }
        publish(left);
        if (roundCount == ROUNDS_UNTIL_READY) {
            LOG.info("{} has yet to compare its keys with {}", store.config().selfName(), ended.skipped());
        }
        final int scheduledAs = stopCount;
        peers.after(ended.hasStoreRefused() ? PAUSE_AFTER_REFUSAL_NS : pauseNs, () -> {
            if (scheduledAs == stopCount) {
                compareWith(left);
            }
        });
        pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
    }

    private void finish(final RepairRound last) {
        if (last.whyIncomplete() == null && !ring.isBehind()) {
            store.repairClock().noteComplete(beganNs, List.copyOf(last.skipped().keySet()));
            LOG.info(
                    "{} has compared its keys in {} ms, and pulled {} writes that it had missed",
                    store.config().selfName(),
                    TimeUnit.NANOSECONDS.toMillis(peers.nowNs() - beganNs),
                    missedCount);
        }
        cancel();
    }

    private void publish(final List<String> members) {
        // A full store cannot catch up however long operators wait, and they learn of it by its space.
        final List<String> shown = roundCount > 0 && store.isFull() ? List.of() : members;
        store.repairClock().setBacklog(new Backlog(shown, !shown.isEmpty() && roundCount < ROUNDS_UNTIL_READY));
    }
}
