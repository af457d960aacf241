package io.quorate.cli.support.internal.option;

import static io.quorate.engine.internal.ring.FoundCluster.historyOf;
import static io.quorate.engine.internal.ring.FoundCluster.votes;

import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.ring.FoundCluster;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides which cluster the addresses of a command mean. One of them may be outdated, and lead to another cluster by now. */
public final class TargetCluster {
    /** How long an address may stay silent after another one has answered. */
    public static final Duration GRACE = Duration.ofSeconds(2);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private TargetCluster() {}

    /** {@return the cluster that a connected client uses} */
    public static FoundCluster of(final QuorateClient client) {
        return Objects.requireNonNull(
                ClientAccess.callsOf(client).engine().parts().rings().found(), "not connected");
    }

    /** {@return the client's nodes, without the addresses that have led to no member} */
    public static List<NodeStatus> membersOf(final QuorateClient client) {
        final RingSnapshot ring = of(client).ring();
        return client.nodes().stream()
                .filter(node -> ring.indexOf(node.name()) >= 0)
                .toList();
    }

    /** A client uses the cluster that answers first. This fails if the other addresses do not back that choice. */
    static void requireMeant(final QuorateClient client) {
        final long endNs = System.nanoTime() + GRACE.toNanos();
        FoundCluster found = of(client);
        while (found.history() != null
                && !found.isSettled()
                && 2 * countOf(found.history(), found.answers())
                        <= found.seeds().size()
                && System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(POLL_NS);
            found = of(client);
        }
        requireMeant(found.history(), found.ring().nodes(), found.answers(), "--target");
    }

    /** Fails unless more of the addresses lead to this cluster than to others. The answers are by address. */
    public static void requireMeant(
            final @Nullable UUID history,
            final List<NodeDescriptor> members,
            final Map<String, RingState> answers,
            final String option) {
        final List<String> foreign = answers.entrySet().stream()
                .filter(answer -> isOfOtherCluster(answer.getValue(), history, members))
                .map(Map.Entry::getKey)
                .toList();
        if (!foreign.isEmpty() && foreign.size() >= countOf(history, answers)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    option + " names nodes of different clusters: "
                            + answers.entrySet().stream()
                                    .map(answer -> answer.getKey() + " has the history " + historyOf(answer.getValue()))
                                    .collect(Collectors.joining(", "))
                            + ". List only the addresses of one; nothing was changed");
        }
    }

    /** A node without a vote may be a member on a wrong or empty directory, so only its ring tells. */
    private static boolean isOfOtherCluster(
            final RingState told, final @Nullable UUID history, final List<NodeDescriptor> members) {
        if (votes(told)) {
            return isForeign(told, history) && !isStray(told, members);
        }
        return history != null
                && !history.equals(historyOf(told))
                && told.roster() != null
                && Collections.disjoint(
                        told.nodes().stream().map(NodeDescriptor::name).toList(),
                        members.stream().map(NodeDescriptor::name).toList());
    }

    /** A member that was started without its peers. */
    private static boolean isStray(final RingState told, final List<NodeDescriptor> members) {
        return told.nodes().size() == 1
                && members.size() > 1
                && members.stream().anyMatch(member -> member.name().equals(told.selfName()));
    }

    /** {@return how many answers have this history} */
    public static long countOf(final @Nullable UUID history, final Map<String, RingState> answers) {
        return answers.values().stream()
                .filter(told -> Objects.equals(history, historyOf(told)))
                .count();
    }

    /** False if either side has no identity. */
    public static boolean isForeign(final RingState told, final @Nullable UUID history) {
        return history != null && historyOf(told) != null && !history.equals(historyOf(told));
    }
}
