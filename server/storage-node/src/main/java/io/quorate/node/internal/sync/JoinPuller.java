package io.quorate.node.internal.sync;

import io.quorate.node.Reserve;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.Puller;
import io.quorate.node.internal.pull.Pulls;
import io.quorate.node.internal.pull.StorePull;
import io.quorate.node.internal.store.LocalStore;
import org.jspecify.annotations.Nullable;

/**
 * A step of a join that pulls from one member after the other, and leaves each decision to its listener.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
abstract class JoinPuller implements Puller {

    final Pulls pulls;
    final JoinListener listener;

    JoinPuller(final LocalStore store, final Peers peers, final long bytesPerSecond, final JoinListener listener) {
        this.listener = listener;
        this.pulls = new Pulls(this, store, peers, bytesPerSecond);
    }

    /** How far the running pull is; null if there is none. */
    final @Nullable String progress() {
        return pulls.progress();
    }

    @Override
    public final boolean isCurrent(final StorePull pull) {
        return pulls.isCurrent(pull);
    }

    @Override
    public final void onFailure(final String member, final String problem) {
        listener.onFailure(member, problem);
    }

    @Override
    public final void onPulled(final String member) {
        pulls.end(member);
        listener.onStep();
    }

    @Override
    public final void onProgress() {
        listener.onStep();
    }

    /** The sources may have used all of theirs, and nothing is purged until this store votes. */
    @Override
    public Reserve reserve() {
        return Reserve.ALL;
    }
}
