package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingSnapshot;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the passes of one {@link Stage}: at an interval, and every second while the store is nearly full. A pass begins
 * with a handshake with all members. With an empty index there is not even a timer.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class PassSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(PassSchedule.class);
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPORT_NS = TimeUnit.MINUTES.toNanos(10);

    private final Stage stage;
    private final LocalStore store;
    private final CurrentRing ring;
    private final Peers peers;
    private final LongSupplier intervalMs;

    private boolean isWanted;

    /** Whether a next step will come. There is never more than one. */
    private boolean isRunning;

    private long lastPassNs;
    private long lastTurn;
    private long nextReportNs;

    PassSchedule(
            final Stage stage,
            final LocalStore store,
            final CurrentRing ring,
            final Peers peers,
            final LongSupplier intervalMs) {
        this.stage = stage;
        this.store = store;
        this.ring = ring;
        this.peers = peers;
        this.intervalMs = intervalMs;
        this.lastPassNs = peers.nowNs();
        this.nextReportNs = lastPassNs;
    }

    void begin() {
        isWanted = true;
        if (!isRunning) {
            isRunning = true;
            checkLater();
        }
    }

    /** The current batch still ends. */
    void stop() {
        isWanted = false;
    }

    private long intervalNs() {
        return TimeUnit.MILLISECONDS.toNanos(intervalMs.getAsLong());
    }

    private void checkLater() {
        stage.cursor().whenNotEmpty(() -> peers.after(Math.min(CHECK_NS, intervalNs()), () -> step(this::check)));
    }

    private void step(final Runnable action) {
        isRunning = isWanted && !store.isClosed();
        try {
            if (isRunning) {
                action.run();
            }
        } catch (final RuntimeException e) {
            if (!store.isClosed()) {
                LOG.warn(
                        "{} cannot free the space of dead keys now, and tries again",
                        store.config().selfName(),
                        e);
            }
            peers.after(intervalNs(), this::checkLater);
        }
    }

    private void check() {
        final long turn = stage.isShared() ? turn() : 0;
        final boolean isTime = turn != lastTurn || peers.nowNs() - lastPassNs >= intervalNs();
        lastTurn = turn;
        if ((isTime || store.isNearlyFull()) && stage.isDue()) {
            lastPassNs = peers.nowNs();
            Members.ask(
                    peers,
                    ring.snapshot(),
                    store.config().selfName(),
                    member -> new PeerRequest.Handshake(false),
                    members -> step(() -> continuePass(members, stage.beginPass(members))));
        } else {
            checkLater();
        }
    }

    /**
     * Rises once per interval, and for each member at another moment. Members that pass together would do the same work. It only brings a
     * pass forward, so a wrong clock delays none.
     */
    private long turn() {
        final RingSnapshot members = ring.snapshot();
        final long everyMs = intervalMs.getAsLong();
        final long offsetMs = everyMs * members.indexOf(store.config().selfName()) / members.nodeCount();
        return (store.wallMs() - offsetMs) / everyMs;
    }

    private void continuePass(final Members members, final boolean mayGoOn) {
        if (!mayGoOn || !stage.cursor().hasNext()) {
            if (peers.nowNs() - nextReportNs >= 0 && stage.report()) {
                nextReportNs = peers.nowNs() + REPORT_NS;
            }
            checkLater();
            return;
        }
        final long beganNs = peers.nowNs();
        final List<PeerEntry> batch = stage.cursor().next(() -> peers.nowNs() - beganNs);
        // A backlog leaves the processor and the disk to clients for as long as it has read.
        final long pauseNs = store.isNearlyFull() ? 0 : peers.nowNs() - beganNs;
        stage.clean(batch, members, isDone -> peers.after(pauseNs, () -> step(() -> continuePass(members, isDone))));
    }
}
