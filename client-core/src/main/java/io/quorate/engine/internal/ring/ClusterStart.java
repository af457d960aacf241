package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.StartHandler;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.error.ConnectionFailedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client's start ends. It succeeds once there is a ring and the reachability of its members is known, and fails once no server is
 * left that could provide a ring. A start in the background never fails.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}.
 */
final class ClusterStart {

    /*
     * The start waits for the members, so that the first operations do not hit unfinished connections. It always waits a moment, and up to the
     * dial timeout while so many members are silent that some key could miss its quorum.
     */
    private static final long SETTLE_NS = 1_000_000_000L;

    /** The outcome of the start, and the handler to tell. */
    record End(StartHandler handler, @Nullable QuorateException error) {}

    private final EngineConfig config;
    private final CurrentReplication replication;
    private final Env env;
    private @Nullable StartHandler handler;
    private @Nullable QuorateException refusal;
    private boolean isForbidden;
    private boolean settling;
    private long settleAtNs;
    private long deadlineNs;

    ClusterStart(final EngineConfig config, final CurrentReplication replication, final Env env) {
        this.config = config;
        this.replication = replication;
        this.env = env;
    }

    void begin(final StartHandler newHandler, final long nowNs) {
        handler = newHandler;
        deadlineNs = nowNs + config.timing().dialTimeoutNs();
    }

    boolean isUnderWay() {
        return handler != null;
    }

    /** Whether the start is under way, and ends by {@link #deadlineNs}. */
    boolean hasDeadline() {
        return handler != null && (settling || !config.start().inBackground());
    }

    /** Why there is no ring yet. */
    String problem(final Collection<Node> nodes) {
        return settling
                ? "it waits for the cluster's members"
                : String.valueOf((refusal == null ? unreachable(nodes, false) : refusal).getMessage());
    }

    /** The latest end of the start. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** Records that the cluster cannot be used. The start fails with this error, unless a usable ring arrives first. */
    void refuse(final QuorateException error) {
        refusal = error;
    }

    /** Records that the client's settings are unsafe for its cluster. The start fails, even if a node without a vote has given it a ring. */
    void forbid(final QuorateException error) {
        refuse(error);
        isForbidden = true;
    }

    /** Ends the start from outside; returns null if it has already ended. */
    @Nullable
    End abandon(final QuorateException error) {
        return handler == null ? null : end(handler, error);
    }

    /** Ends the start if it is time. Returns null otherwise, and always after the end. */
    @Nullable
    End poll(final long nowNs, final @Nullable Topology found, final Collection<Node> nodes) {
        if (handler == null) {
            return null;
        }
        if (isForbidden && !config.start().inBackground()) {
            return end(handler, refusal);
        }
        if (found != null) {
            return mustSettle(nowNs, found, nodes) || mayBeStray(nowNs, found, nodes) ? null : end(handler, null);
        }
        if (config.start().inBackground()) {
            return null;
        }
        if (refusal != null) {
            return end(handler, refusal);
        }
        return deadlineNs - nowNs <= 0 || noneIsLeft(nodes) ? end(handler, unreachable(nodes, true)) : null;
    }

    private End end(final StartHandler told, final @Nullable QuorateException error) {
        handler = null;
        return new End(told, error);
    }

    private boolean mustSettle(final long nowNs, final Topology found, final Collection<Node> nodes) {
        if (!settling) {
            settling = true;
            if (config.start().inBackground()) {
                deadlineNs = nowNs + config.timing().dialTimeoutNs();
            }
            final long settledNs = nowNs + SETTLE_NS;
            settleAtNs = settledNs - deadlineNs < 0 ? settledNs : deadlineNs;
            env.wakeAt(settleAtNs);
        }
        final int unsettled = unsettledMembers(found, nodes);
        final boolean keepsWaiting = deadlineNs - nowNs > 0 && (settleAtNs - nowNs > 0 || quorumMayMiss(unsettled));
        if (unsettled == 0 || !keepsWaiting) {
            return false;
        }
        env.wakeAt(settleAtNs - nowNs > 0 ? settleAtNs : deadlineNs);
        return true;
    }

    /**
     * Whether to wait for the other seeds: a node that reports a ring of one may be a member of a larger cluster that
     * was started without its peers.
     */
    private boolean mayBeStray(final long nowNs, final Topology found, final Collection<Node> nodes) {
        return found.ring().nodeCount() == 1
                && deadlineNs - nowNs > 0
                && !nodes.stream().allMatch(this::isSettled);
    }

    /** In the background, a failed dial settles nothing: the cluster may not have been there yet. */
    private boolean isSettled(final Node node) {
        return node.isSettled() && (node.isConnected() || !config.start().inBackground());
    }

    /** The number of members whose reachability is still unknown. A seed that has not answered yet may lead to one that seems down. */
    private int unsettledMembers(final Topology topology, final Collection<Node> nodes) {
        long openSeeds = nodes.stream()
                .filter(node -> !topology.includes(node) && !node.isSettled())
                .count();
        int count = 0;
        for (int i = 0; i < topology.ring().nodeCount(); i++) {
            final Node member = topology.node(i);
            if (!isSettled(member)) {
                count++;
            } else if ((!member.isServing() || member.isAtUnprovenAddress()) && openSeeds > 0) {
                count++;
                openSeeds--;
            }
        }
        return count;
    }

    /** Whether some key may have so many of these members as replicas that it cannot meet its quorum without them. */
    private boolean quorumMayMiss(final int members) {
        final Replication own = replication.get();
        return members > own.ring().replicationFactor() - Math.max(own.readQuorum(), own.writeQuorum());
    }

    /** Whether every node is known to be unreachable or without a ring. */
    private static boolean noneIsLeft(final Collection<Node> nodes) {
        return nodes.stream().allMatch(Node::isSettled);
    }

    private static ConnectionFailedException unreachable(final Collection<Node> nodes, final boolean hasEnded) {
        final StringBuilder text = new StringBuilder(128)
                .append(
                        hasEnded || noneIsLeft(nodes)
                                ? "no server could be reached:"
                                : "no server has answered so far:");
        for (final Node node : nodes) {
            text.append(' ')
                    .append(node.descriptor().address())
                    .append(" (")
                    .append(node.startProblem(hasEnded))
                    .append(");");
        }
        text.setLength(text.length() - 1);
        return new ConnectionFailedException(text.toString(), ErrorDetails.TRANSIENT);
    }
}
