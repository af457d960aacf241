package io.quorate.node.internal.pull;

import io.quorate.node.ReplySink;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.store.LocalStore;

/**
 * The comparison with a peer before 0.9.0: a {@link StorePull}, which reads all records of the parts that differ.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class OlderPeerPull implements Puller {
    private final long epoch;
    private final RepairTally tally;
    private final ComparisonOwner owner;
    private final StorePull pull;
    private boolean hasEnded;

    OlderPeerPull(
            final LocalStore store,
            final Peers peers,
            final ReplicaComparison.Plan plan,
            final RepairTally tally,
            final ComparisonOwner owner) {
        this.epoch = plan.epoch();
        this.tally = tally;
        this.owner = owner;
        this.pull = new StorePull(this, store, peers, plan.source(), plan.ranges(), plan.tree(), plan.bytesPerSecond());
    }

    void begin() {
        pull.resume();
    }

    void stop() {
        hasEnded = true;
    }

    private void end() {
        stop();
        tally.addWork(pull.workNs());
    }

    @Override
    public long epochOfSources() {
        return epoch;
    }

    @Override
    public boolean isCurrent(final StorePull other) {
        return !hasEnded;
    }

    @Override
    public boolean accepts(final PeerAnswer answer) {
        return answer.ringEpoch() == epoch;
    }

    @Override
    public void store(final LocalStore store, final PeerEntry entry, final ReplySink sink) {
        tally.store(entry, sink);
    }

    @Override
    public boolean isRepair() {
        return true;
    }

    @Override
    public void onFailure(final String member, final String problem) {
        end();
        owner.onPeerUnfit(problem);
    }

    @Override
    public void onStoreRefuses(final String member, final String problem) {
        end();
        owner.onStoreRefuses(problem);
    }

    @Override
    public void onPulled(final String member) {
        end();
        owner.onCompared(!pull.gaps().isEmpty());
    }

    @Override
    public void onProgress() {
        // Nobody waits for a repair, so its progress is not reported.
    }

    @Override
    public boolean skipsDamaged(final int keyCount) {
        tally.addDamaged(keyCount);
        return true;
    }
}
