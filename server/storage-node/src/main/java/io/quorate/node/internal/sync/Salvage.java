package io.quorate.node.internal.sync;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects what is left of some ranges after an operator has accepted a loss. It reads every store of the cluster that
 * answers, including backups, stores without a vote, and stores that are no replicas of the range.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class Salvage extends JoinPuller {

    private final Set<String> members = new LinkedHashSet<>();

    Salvage(final LocalStore store, final Peers peers, final long bytesPerSecond, final JoinListener listener) {
        super(store, peers, bytesPerSecond, listener);
    }

    /** Pulls from the next peer, unless a pull is running or all have been read. Returns whether one is running now. */
    boolean pullNext(final List<PeerAnswer> answers, final Supplier<List<Range>> ranges) {
        if (!pulls.isIdle()) {
            return true;
        }
        for (final PeerAnswer answer : answers) {
            if (members.add(answer.member())) {
                pulls.add(answer.self(), ranges.get());
            }
        }
        return pulls.next(members);
    }

    /** Whether a member is one of the sources of this salvage. */
    boolean reads(final String member) {
        return members.contains(member);
    }

    void stop() {
        members.clear();
        pulls.clear();
    }

    @Override
    public long epochOfSources() {
        return 0;
    }

    @Override
    public boolean salvages() {
        return true;
    }

    @Override
    public boolean skipsDamaged(final int keyCount) {
        return true;
    }
}
