package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.quorum.internal.OperationState;

/**
 * Decides whether a late get may ask further replicas. A hedge for a large value triples the bytes of its get. So it needs a budget, unless
 * another replica is idle or far faster than the late one, or the late one is silent or has a slow link.
 *
 * <p><b>Threads.</b> The owner of the slot's shard. <b>Allocation.</b> None.
 */
final class HedgeRule {
    /** A link that is only somewhat faster would soon be full too, if all late gets turned to it. */
    private static final int FAR_FASTER = 16;

    /** A replica that took more than a quarter of the get's wait for a mere version has a queue of other clients. */
    private static final int IDLE_FASTER = 4;

    /** Links that are equally full send their values at about the same intervals. */
    private static final int STUCK_LONGER = 4;

    private final OperationState state;
    private final Replicas replicas;
    private final Permit permit;
    private final ReadPlanner reads;

    HedgeRule(final OperationState state, final Replicas replicas, final Permit permit, final ReadPlanner reads) {
        this.state = state;
        this.replicas = replicas;
        this.permit = permit;
        this.reads = reads;
    }

    /** Notes which replica the get has asked for a large value, so that other gets do not take it for idle. */
    void onBegun() {
        for (int i = 0; i < replicas.count(); i++) {
            if (state.isOutstanding(i) && state.asksLargeValue(i)) {
                replicas.node(i).largeValueSpeed().asked(state.nowNs());
            }
        }
    }

    /**
     * Also tells the planner which replicas are late.
     *
     * @param leftNs the time until the get's deadline
     * @param hasTimeToWait whether a later hedge would still be in time
     */
    boolean allows(final long waitedNs, final long leftNs, final boolean isLastChance, final boolean hasTimeToWait) {
        boolean awaitsLargeValue = false;
        boolean awaitsSilentReplica = false;
        boolean awaitsSlowLink = false;
        boolean hasOtherReplica = false;
        boolean hasFasterReplica = false;
        boolean hasQuickReplica = false;
        for (int i = 0; i < replicas.count(); i++) {
            final Node node = replicas.node(i);
            if (state.isOutstanding(i)) {
                reads.missed(state, i, node);
                awaitsLargeValue |= state.asksLargeValue(i);
                awaitsSilentReplica |= node.isSilent(state.nowNs());
                awaitsSlowLink |= state.asksLargeValue(i) && reads.hasSlowLink(node, state.nowNs());
            } else if (!node.isSilent(state.nowNs())) {
                hasOtherReplica = true;
                hasFasterReplica |= isIdle(node, waitedNs) || isFarFaster(node, waitedNs);
                hasQuickReplica |= FAR_FASTER * node.readSpeed().latestNs() <= leftNs;
            }
        }
        // A hedge only fills the links if the get is not late yet, or if its answer would come after the deadline.
        // The baseline RTT also contains slow writes, so a quick read overrules it.
        if (awaitsLargeValue && Math.min(waitedNs, leftNs) < permit.baselineRttNs() && !hasQuickReplica) {
            return reads.denyHedge();
        }
        final boolean cannotWait = isLastChance && !hasTimeToWait;
        // Under overload, a busy replica seems silent too.
        final boolean awaitsLostReplica = (awaitsSilentReplica || awaitsSlowLink)
                && hasOtherReplica
                && (cannotWait || !permit.pressure().isControlled());
        if (!awaitsLargeValue || hasFasterReplica || awaitsLostReplica || (isLastChance && awaitsStuckLink(waitedNs))) {
            return reads.mayHedge(isLastChance);
        }
        final boolean mustHedge = cannotWait && !permit.meetsFullLinks();
        return permit.isSmall() ? reads.mayHedge(mustHedge) : reads.mayHedgeLarge(mustHedge, permit.largeCount());
    }

    /**
     * Whether a late replica has sent no large value during the get's whole wait, while another replica keeps sending them. Under overload
     * that proves nothing, because the values of other clients may fill the late replica's link.
     */
    private boolean awaitsStuckLink(final long waitedNs) {
        long lateNs = 0;
        long otherNs = Long.MAX_VALUE;
        for (int i = 0; i < replicas.count(); i++) {
            final Node node = replicas.node(i);
            final long stuckNs = node.largeValueSpeed().stuckNs(state.nowNs());
            if (state.isOutstanding(i) && state.asksLargeValue(i)) {
                lateNs = Math.max(lateNs, stuckNs);
            } else if (!state.isOutstanding(i) && !node.isSilent(state.nowNs())) {
                otherNs = Math.min(otherNs, stuckNs);
            }
        }
        return lateNs >= waitedNs
                && otherNs < lateNs / STUCK_LONGER
                && !permit.pressure().isControlled();
    }

    /**
     * Whether a replica has answered this client's latest request for a large value. Its average may then show a queue that has drained.
     * Hedges do not count, so that all gets of a burst can leave a slow link together.
     */
    private boolean isIdle(final Node node, final long waitedNs) {
        final long distanceNs = permit.baselineRttNs();
        return !node.largeValueSpeed().owesReply()
                && !permit.pressure().isControlled()
                && IDLE_FASTER * Math.max(0, node.readSpeed().latestNs() - distanceNs) < waitedNs - distanceNs;
    }

    /** Whether a replica would probably send a large value in a small part of the time that the get has waited, both beyond the distance. */
    private boolean isFarFaster(final Node node, final long waitedNs) {
        final long distanceNs = permit.baselineRttNs();
        final long expectedNs =
                Math.max(node.largeValueSpeed().averageNs(), node.readSpeed().latestNs());
        return FAR_FASTER * Math.max(0, expectedNs - distanceNs) < waitedNs - distanceNs;
    }
}
