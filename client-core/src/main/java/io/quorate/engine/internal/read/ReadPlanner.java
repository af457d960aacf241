package io.quorate.engine.internal.read;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.window.ClientPressure;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.ReadPlan;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaReply;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives a {@link ReadPlan} to the gets that can do with less than every replica's value, and learns from operations
 * what it needs for that: the sizes of values, and how long gets take.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None.
 */
public final class ReadPlanner {

    /**
     * A node that was spared is chosen only if another takes twice as long, and this much more. Only gets that keep to the
     * same nodes save messages, since requests share frames.
     */
    private static final long SPARED_NS = 250_000;

    /** With {@link ReadFanOut#QUORUM}, one get in this time asks all replicas, to measure the spared ones. */
    private static final long SURVEY_GAP_NS = 100_000_000;

    /** A replica in another zone is chosen only if a near one takes twice as long, and this much more. */
    private static final long OTHER_ZONE_NS = 1_000_000;

    /** Less than any reply time. */
    private static final long TIE_NS = 1_000;

    /** More than any reply time. */
    private static final long MISSING_COST = 1L << 60;

    /** Up to this reply time beyond the distance, a node has no queue that is worth spreading the gets for. Spread gets share fewer frames. */
    private static final long UNQUEUED_NS = 10_000_000;

    /** A replica waits for this share of its reply time before its next turn. */
    private static final int TURN_SHARE = 32;

    /** Few, since each of these hedges triples the bytes of a get, and all links may be full. */
    private static final int MAX_SAVED_LARGE_HEDGES = 2;

    private final ReadFanOut fanOut;
    private final String zone;
    private final long attemptTimeoutNs;
    private final Env env;
    private final ClientMetrics metrics;
    private final ClientPressure pressure;
    private final ValueSizes sizes;
    private final HedgeBudget budget = new HedgeBudget(HedgeBudget.MAX_SAVED_HEDGES);
    private final HedgeBudget largeBudget = new HedgeBudget(MAX_SAVED_LARGE_HEDGES);
    private final HedgeDelay smallDelay;
    private final HedgeDelay largeDelay;

    private volatile long lastSurveyNs;
    /** Whether a get with a plan has begun since the timer's last beat. */
    private volatile boolean hasPlannedSmall;

    private volatile boolean hasPlannedLarge;

    public ReadPlanner(
            final EngineConfig config, final Env env, final ClientMetrics metrics, final ClientPressure pressure) {
        this.fanOut = config.reads().fanOut();
        this.zone = config.reads().zone();
        this.attemptTimeoutNs = config.timing().attemptTimeoutNs();
        this.env = env;
        this.metrics = metrics;
        this.pressure = pressure;
        this.sizes = new ValueSizes(config.reads().largeValueBytes());
        this.smallDelay = new HedgeDelay(attemptTimeoutNs);
        this.largeDelay = new HedgeDelay(attemptTimeoutNs);
        this.lastSurveyNs = env.nowNs() - SURVEY_GAP_NS;
    }

    /** Whether a get of this key would save anything by a plan. */
    public boolean isWorthAPlan(final long keyHash) {
        return fanOut == ReadFanOut.QUORUM ? !sizes.isToBeReadWhole(keyHash) : sizes.isLarge(keyHash);
    }

    /** Plans a get that begins now, with the replicas of this slot of the ring. They must be {@linkplain #areAllCapable capable}. */
    public void plan(
            final OperationState state,
            final long keyHash,
            final Topology topology,
            final int ringSlot,
            final long nowNs,
            final @Nullable FrameCosts ofBusyLoop) {
        // A plan knows only one quorum, and a key that moves needs two.
        if (topology.ring().formerReplicas(ringSlot) != 0) {
            return;
        }
        final boolean isLarge = isPlannedAsLarge(keyHash);
        final ReadPlan plan = state.planRead();
        plan.ask(
                fanOut == ReadFanOut.QUORUM && isSurveyDue(nowNs) ? ReadFanOut.ALL : fanOut,
                isLarge ? ReadPlan.Values.FROM_ONE : ReadPlan.Values.FROM_EACH);
        final RingSnapshot ring = topology.ring();
        final int n = ring.replicaCount(ringSlot);
        if (ofBusyLoop != null && fanOut == ReadFanOut.ALL && ring.nodeCount() <= FrameCosts.MAX_NODES) {
            if (ofBusyLoop.frameNs != nowNs) {
                update(ofBusyLoop, topology, nowNs);
            }
            for (int i = 0; i < n; i++) {
                plan.cost(i, ofBusyLoop.byNode[ring.replica(ringSlot, i)]);
            }
        } else {
            for (int i = 0; i < n; i++) {
                plan.cost(i, costOf(topology.node(ring.replica(ringSlot, i)), isLarge));
            }
        }
        if (fanOut == ReadFanOut.QUORUM) {
            noteSpared(state.sparedReplicas(), topology, ringSlot);
        }
        final HedgeDelay delay = isLarge ? largeDelay : smallDelay;
        plan.hedgeAt(delay.dueNs(nowNs), delay.gridNs());
        if (ofBusyLoop == null) {
            keepTimerAwake(isLarge);
        }
    }

    /**
     * Ranks the replicas anew, when the get of a large value is sent over full links. The reply times then show mainly this client's own
     * past queues, and all links are needed. So the replicas take turns, and a slow one only waits longer for its next.
     */
    public void rankInTurn(
            final OperationState state, final long keyHash, final int count, final IntFunction<Node> replicas) {
        if (!isPlannedAsLarge(keyHash)) {
            return;
        }
        Node next = null;
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            final Node node = replicas.apply(i);
            // On full links every reply is late, so a late one alone does not count against a node.
            final boolean isOut = !node.isConnected()
                    || node.isUnhealthy()
                    || (node.readSpeed().isMissing() && node.isSilent(state.nowNs()));
            final long turnNs = costOf(node, true) % MISSING_COST / TURN_SHARE
                    - node.largeValueSpeed().sinceTurnNs(state.nowNs());
            // A slow link is still better than a node that is out.
            final long slowCost = hasSlowLink(node, state.nowNs()) ? MISSING_COST / 2 : 0;
            final long cost = turnNs + (isOut ? MISSING_COST : slowCost);
            state.planRead().cost(i, cost);
            if (cost < lowest) {
                lowest = cost;
                next = node;
            }
        }
        Objects.requireNonNull(next).largeValueSpeed().takeTurn(state.nowNs());
    }

    /** A node whose link only trickles is not silent. Under overload, other clients' values may keep every link as slow. */
    public boolean hasSlowLink(final Node node, final long nowNs) {
        return node.largeValueSpeed().stuckNs(nowNs) > attemptTimeoutNs && !pressure.isControlled();
    }

    /** Whether every get asks every replica, be it only for the version. */
    public boolean asksAll() {
        return fanOut == ReadFanOut.ALL;
    }

    /** The replica that a key of a batch asks for its large value. */
    public int valueReplica(final Topology topology, final int ringSlot) {
        int best = 0;
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final long cost = costOf(topology.node(topology.ring().replica(ringSlot, i)), true);
            if (cost < lowest) {
                lowest = cost;
                best = i;
            }
        }
        return best;
    }

    /** When the get of a large value hedges. */
    public long hedgeDueNs(final long sentNs) {
        return largeDelay.dueNs(sentNs);
    }

    /** Gives a get the plan whose first requests its batch has sent: see {@link #valueReplica}. */
    public void planAsSent(
            final OperationState state, final int replicaCount, final int valueReplica, final long sentNs) {
        final ReadPlan plan = state.planRead();
        plan.ask(ReadFanOut.ALL, ReadPlan.Values.FROM_ONE);
        for (int i = 0; i < replicaCount; i++) {
            plan.cost(i, i == valueReplica ? 0 : 1);
        }
        plan.hedgeAt(hedgeDueNs(sentNs), largeDelay.gridNs());
    }

    /** A get that asks all replicas has no other reason for a plan. */
    private boolean isPlannedAsLarge(final long keyHash) {
        return fanOut == ReadFanOut.ALL || sizes.isLarge(keyHash);
    }

    private void update(final FrameCosts costs, final Topology topology, final long nowNs) {
        costs.frameNs = nowNs;
        for (int node = 0; node < topology.ring().nodeCount(); node++) {
            costs.byNode[node] = costOf(topology.node(node), true);
        }
    }

    private void keepTimerAwake(final boolean isLarge) {
        if (isLarge && !hasPlannedLarge) {
            hasPlannedLarge = true;
        } else if (!isLarge && !hasPlannedSmall) {
            hasPlannedSmall = true;
        }
    }

    private static void noteSpared(final int spared, final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            topology.node(topology.ring().replica(ringSlot, i)).readSpeed().setSpared((spared & 1 << i) != 0);
        }
    }

    public static boolean areAllCapable(final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final long capabilities =
                    topology.node(topology.ring().replica(ringSlot, i)).capabilities(topology.quorate());
            if (!Capabilities.has(capabilities, Capabilities.QUORATE_NODE)
                    || Capabilities.has(capabilities, Capabilities.OWN_TIMESTAMPS)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSurveyDue(final long nowNs) {
        if (nowNs - lastSurveyNs < SURVEY_GAP_NS) {
            return false;
        }
        lastSurveyNs = nowNs;
        return true;
    }

    private long costOf(final Node node, final boolean isLarge) {
        long averageNs = node.readSpeed().averageNs();
        boolean isMissing = node.readSpeed().isMissing() || !node.isConnected() || node.isUnhealthy();
        if (isLarge) {
            averageNs = Math.max(averageNs, node.largeValueSpeed().averageNs());
            averageNs += spreadOf(averageNs);
            isMissing |= node.largeValueSpeed().isMissing();
        }
        final boolean isNear = zone.isEmpty() || zone.equals(node.descriptor().zone());
        if (averageNs == 0 && fanOut == ReadFanOut.QUORUM) {
            // So that clients which start with the same key still spread over all nodes.
            averageNs = Math.floorMod(env.random(), TIE_NS);
        }
        final long nearCost = node.readSpeed().isSpared() ? 2 * averageNs + SPARED_NS : averageNs;
        final long cost = isNear ? nearCost : 2 * averageNs + OTHER_ZONE_NS + (nearCost - averageNs);
        return isMissing ? MISSING_COST + cost : cost;
    }

    /**
     * Makes a reply time up to twice as long, by chance. The average lags by that time, so otherwise all gets would go to one replica
     * until it is overloaded, and then all to the next. Distance alone is no reason, or some gets would wait for a far replica for no gain.
     */
    private long spreadOf(final long averageNs) {
        final long excessNs = averageNs - UNQUEUED_NS;
        return excessNs <= 0 || excessNs <= pressure.baselineRttNs() ? 0 : Math.floorMod(env.random(), excessNs);
    }

    /** Learns how long a replica took for a read of a planned get. */
    public void replied(final OperationState state, final int replica, final Node node, final long replyNs) {
        replied(node, state.asksLargeValue(replica), state.nowNs() - replyNs, replyNs);
    }

    public void replied(final Node node, final boolean hasAskedLargeValue, final long sentNs, final long replyNs) {
        if (hasAskedLargeValue) {
            node.largeValueSpeed().replied(replyNs);
            node.largeValueSpeed().answered(sentNs, sentNs + replyNs);
        } else {
            node.readSpeed().replied(replyNs);
            node.largeValueSpeed().fadeTo(replyNs);
        }
    }

    /** Learns that a replica's read for a planned get has failed or is late. */
    public void missed(final OperationState state, final int replica, final Node node) {
        (state.asksLargeValue(replica) ? node.largeValueSpeed() : node.readSpeed()).missed();
    }

    /** Whether a late get may hedge: always if it {@code mustHedge}, and otherwise within the budget. */
    public boolean mayHedge(final boolean mustHedge) {
        return mayHedge(mustHedge, budget, metrics.value(Counter.GETS));
    }

    /** The same for a get in the send window of large values. Only the operations in that window earn its budget. */
    public boolean mayHedgeLarge(final boolean mustHedge, final long largeCount) {
        return mayHedge(mustHedge, largeBudget, largeCount);
    }

    /** Counts a late get that may not hedge, whatever the budget holds. Returns false. */
    public boolean denyHedge() {
        metrics.increment(Counter.HEDGES_DENIED);
        return false;
    }

    private boolean mayHedge(final boolean mustHedge, final HedgeBudget payer, final long earnedBy) {
        final boolean hedges = (!pressure.isShedding() && payer.take(earnedBy)) || mustHedge;
        metrics.increment(hedges ? Counter.HEDGES : Counter.HEDGES_DENIED);
        return hedges;
    }

    /** Learns from a put. */
    public void wrote(final long keyHash, final int valueBytes) {
        sizes.saw(keyHash, valueBytes);
    }

    /** Learns how long a planned get took to succeed. */
    public void succeeded(final long keyHash, final long latencyNs) {
        (isPlannedAsLarge(keyHash) ? largeDelay : smallDelay).record(latencyNs);
    }

    /** Learns from a get whose last reply has arrived. */
    public void retired(final long keyHash, final OperationState state) {
        if (state.replicasAhead() != 0) {
            // Read repair needs the newest value, and this get has seen only its version.
            sizes.readWholeNext(keyHash);
        } else if (state.candidate().isKnown()) {
            found(
                    keyHash,
                    state.candidate().result() == ReplicaReply.VALUE,
                    state.candidateValue().length());
        }
    }

    /** Learns from the result of a get. */
    public void found(final long keyHash, final boolean exists, final int valueBytes) {
        if (exists) {
            sizes.saw(keyHash, valueBytes);
        } else {
            sizes.sawNone(keyHash);
        }
    }

    /**
     * For the timer thread. While planned gets keep coming, requests the tick that the next of them will need, so that
     * no caller has to wake this thread to tell it.
     */
    public void tick(final long nowNs) {
        if (hasPlannedSmall) {
            hasPlannedSmall = false;
            env.wakeAt(smallDelay.dueNs(nowNs));
        }
        if (hasPlannedLarge) {
            hasPlannedLarge = false;
            env.wakeAt(largeDelay.dueNs(nowNs));
        }
    }
}
