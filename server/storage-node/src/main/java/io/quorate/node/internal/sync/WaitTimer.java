package io.quorate.node.internal.sync;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.peer.Peers;

/**
 * Measures how long a store has waited for its peers, and wakes the {@link SyncMachine} when a limit has passed.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class WaitTimer {

    private static final long ANSWER_WAIT_NS = 1_000_000_000;

    private final Peers peers;
    private final SyncOptions options;
    private final Runnable onLimit;
    private long sinceNs;

    WaitTimer(final Peers peers, final SyncOptions options, final Runnable onLimit) {
        this.peers = peers;
        this.options = options;
        this.onLimit = onLimit;
    }

    /** Begins the wait again: at the start, and whenever the store has lost a peer that it needs. */
    void restart() {
        sinceNs = peers.nowNs();
        peers.after(ANSWER_WAIT_NS, onLimit);
        if (options.acceptsLoss()) {
            peers.after(options.acceptLossAfterNs(), onLimit);
        }
    }

    /** Whether every running peer has had time to answer. */
    boolean hasWaitedForAnswers() {
        return peers.nowNs() - sinceNs >= ANSWER_WAIT_NS;
    }

    /** Whether the operator accepts a loss, and the wait for that is over. */
    boolean hasWaitedForLoss() {
        return options.acceptsLoss() && peers.nowNs() - sinceNs >= options.acceptLossAfterNs();
    }
}
