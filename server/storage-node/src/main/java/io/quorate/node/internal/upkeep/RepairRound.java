package io.quorate.node.internal.upkeep;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.ComparisonOwner;
import io.quorate.node.internal.pull.RepairTally;
import io.quorate.node.internal.pull.ReplicaComparison;
import io.quorate.node.internal.store.LocalStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One comparison with all peers, one after the other.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class RepairRound implements ComparisonOwner {
    enum Kind {
        /** Runs about once a minute, and gives way to a repair. */
        COMPARISON,
        /** Follows a restart. Operators wait for it, so it reads all keys if a hash tree is missing. */
        AFTER_RESTART,

        /** Operators can ask for its result, and the sweep of tombstones follows it. */
        REPAIR
    }

    private final Kind kind;
    private final LocalStore store;
    private final Peers peers;
    private final long epoch;
    private final Function<String, ReplicaComparison.@Nullable Plan> planFor;
    private final Consumer<RepairRound> onEnd;
    private final Deque<String> left;
    private final int peerCount;
    private final List<String> uncompared;
    private final RepairTally tally;
    private final long beganNs;
    private final long bytesBefore;

    /** Why it has not compared all keys with a peer, by the peer's name. */
    private final Map<String, String> skipped = new LinkedHashMap<>();

    private String member = "";
    private @Nullable ReplicaComparison comparison;
    private @Nullable String refusal;
    private int unfitCount;

    /** {@code planFor} yields null for a member whose store is not known. */
    RepairRound(
            final Kind kind,
            final LocalStore store,
            final Peers peers,
            final long epoch,
            final List<String> members,
            final Function<String, ReplicaComparison.@Nullable Plan> planFor,
            final Consumer<RepairRound> onEnd) {
        this.kind = kind;
        this.store = store;
        this.peers = peers;
        this.epoch = epoch;
        this.planFor = planFor;
        this.onEnd = onEnd;
        this.left = new ArrayDeque<>(members);
        this.peerCount = members.size();
        this.uncompared = new ArrayList<>(members);
        this.tally = new RepairTally(store);
        this.beganNs = peers.nowNs();
        this.bytesBefore = store.pulls().byteCount();
    }

    void begin() {
        store.pulls().beginRepair(epoch);
        compareWithNext();
    }

    /** Only for a round that has not ended. */
    void stop() {
        if (comparison != null) {
            comparison.stop();
        }
        store.pulls().endRepair(epoch);
    }

    private void compareWithNext() {
        if (left.isEmpty()) {
            stop();
            onEnd.accept(this);
            return;
        }
        member = left.remove();
        final ReplicaComparison.Plan plan = planFor.apply(member);
        if (plan == null) {
            onPeerUnfit("has no vote");
        } else {
            comparison = new ReplicaComparison(store, peers, plan, tally, this);
            comparison.begin();
        }
    }

    @Override
    public void onCompared(final boolean isPeerDamaged) {
        uncompared.remove(member);
        if (isPeerDamaged) {
            skipped.put(member, "cannot read some of its records");
        }
        compareWithNext();
    }

    @Override
    public void onPeerUnfit(final String problem) {
        unfitCount++;
        skipped.put(member, problem);
        compareWithNext();
    }

    @Override
    public void onPeerWithoutTree() {
        skipped.put(member, "has no hash tree yet");
        compareWithNext();
    }

    @Override
    public void onStoreRefuses(final String problem) {
        refusal = problem;
        skipped.put(member, problem);
        compareWithNext();
    }

    /**
     * Why the round does not count as complete; null if it does. A peer that cannot serve has an alarm of its own, so it is left out. But a node
     * that reaches none of several peers is more likely cut off itself.
     */
    @Nullable
    String whyIncomplete() {
        if (refusal != null) {
            return refusal;
        }
        if (tally.damagedCount() > 0) {
            return "it cannot replace its damaged records: start it on an empty directory";
        }
        return unfitCount > 1 && unfitCount == peerCount
                ? "it can compare with no other member: check the network between the nodes"
                : null;
    }

    /** Whether it has peers, but none could serve. It then proves nothing. */
    boolean hasSkippedAll() {
        return peerCount > 0 && uncompared.size() == peerCount;
    }

    /** The peers whose comparison has not reached its end. */
    List<String> uncompared() {
        return List.copyOf(uncompared);
    }

    boolean hasStoreRefused() {
        return refusal != null;
    }

    boolean isRepair() {
        return kind == Kind.REPAIR;
    }

    Map<String, String> skipped() {
        return skipped;
    }

    RepairTally tally() {
        return tally;
    }

    long beganNs() {
        return beganNs;
    }

    long byteCount() {
        return store.pulls().byteCount() - bytesBefore;
    }
}
