package io.quorate.node;

import io.quorate.node.PullPlan.Range;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is left of some ranges after an operator has accepted a loss. It reads every store of the cluster that answers, also backups and
 * other stores without a vote, and also those that are no replicas of the range.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class Salvage implements Puller {

    private final StoreJoin.Listener listener;
    private final Pulls pulls;
    private final Set<String> members = new LinkedHashSet<>();

    Salvage(final StorageNode node, final Peers peers, final long bytesPerSecond, final StoreJoin.Listener listener) {
        this.listener = listener;
        this.pulls = new Pulls(this, node, peers, bytesPerSecond);
    }

    /** Pulls from the next member, unless a pull is under way or all have been read. Returns whether one is under way now. */
    boolean pullNext(final List<PeerAnswer> answers, final Supplier<List<Range>> ranges) {
        if (!pulls.isIdle()) {
            return true;
        }
        for (final PeerAnswer answer : answers) {
            // Older releases give keys only while they vote, and then they are sources of the join.
            if (answer.history() != null && members.add(answer.member())) {
                pulls.add(answer.self(), ranges.get());
            }
        }
        return pulls.next(members);
    }

    /** Whether a member is among those that are read. */
    boolean reads(final String member) {
        return members.contains(member);
    }

    void stop() {
        members.clear();
        pulls.clear();
    }

    /** How far it is, or null if it does not pull. */
    @Nullable
    String progress() {
        return pulls.progress();
    }

    @Override
    public long epochOfSources() {
        return 0;
    }

    @Override
    public boolean isCurrent(final StorePull asking) {
        return pulls.isCurrent(asking);
    }

    @Override
    public boolean salvages() {
        return true;
    }

    @Override
    public void onFailure(final String member, final String problem) {
        listener.onFailure(member, problem);
    }

    @Override
    public void onPulled(final String member) {
        pulls.end(member);
        listener.onStep();
    }

    @Override
    public boolean skipsDamaged(final int keyCount) {
        return true;
    }

    @Override
    public void onProgress() {
        listener.onStep();
    }
}
