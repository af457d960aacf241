package io.quorate.cli.support.internal.option;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.ring.ClockHealth;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Describes the state of members. */
public final class NodeStatuses {

    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_MS = 10;

    private NodeStatuses() {}

    /** Waits a moment for all members: one connection is enough to start, but the output should not depend on which came first. */
    public static void await(final QuorateClient client, final Duration dialTimeout) throws InterruptedException {
        final long waitNs = Math.min(LONGEST_WAIT_NS, dialTimeout.toNanos());
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < waitNs && client.nodes().stream().anyMatch(NodeStatuses::isUnknown)) {
            Thread.sleep(POLL_MS);
        }
    }

    /** {@return the nodes sorted by name} */
    public static List<NodeStatus> sorted(final Collection<NodeStatus> nodes) {
        return nodes.stream().sorted(Comparator.comparing(NodeStatus::name)).toList();
    }

    /** {@return the state of one member} */
    public static String text(final NodeStatus node) {
        final StringBuilder text = new StringBuilder(node.connected() ? "up" : "down");
        if (!node.address().equals(node.name())) {
            text.append(", reached at ").append(node.address());
        }
        if (node.olderServer()) {
            text.append(", older server");
        }
        if (node.sick()) {
            text.append(", sick after ").append(node.failuresInRow()).append(" failures");
        }
        final String problem = node.lastProblem();
        if (problem != null) {
            // A connected node has a problem only if it has not proved to be this member of this ring.
            text.append(node.connected() ? ", not used: " : ": ").append(OptionNames.in(problem));
        }
        final String noVote = node.noVote();
        if (node.connected() && noVote != null) {
            text.append(", has no vote yet: ").append(noVote);
        }
        return text.toString();
    }

    /** {@return whether all members of a known ring can be used, and vote, whatever this machine's clock says} */
    public static boolean areHealthy(final QuorateClient client) {
        return isRingHealthy(client) && TargetCluster.membersOf(client).stream().allMatch(NodeStatuses::isUsable);
    }

    /** {@return whether the client can trust its ring, whatever this machine's clock says} */
    public static boolean isRingHealthy(final QuorateClient client) {
        final RingHealth ring = client.ringHealth();
        return ring.healthy() || String.valueOf(ring.problem()).startsWith(ClockHealth.OWN_CLOCK);
    }

    /** {@return whether it has proved to be a member, and votes} */
    public static boolean isUsable(final NodeStatus node) {
        return node.connected() && node.lastProblem() == null && node.noVote() == null;
    }

    /** Whether no connection attempt has succeeded or failed yet. */
    private static boolean isUnknown(final NodeStatus node) {
        return !node.connected() && node.failuresInRow() == 0;
    }

    /** {@return a line for each member that was not usable at the end of a run} */
    public static List<String> notConnected(final Collection<NodeStatus> nodes) {
        return sorted(nodes).stream()
                .filter(node -> !node.connected() || node.lastProblem() != null)
                .map(node -> "node " + node.name() + " at the end: " + text(node))
                .toList();
    }
}
