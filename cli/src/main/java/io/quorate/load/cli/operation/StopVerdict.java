package io.quorate.load.cli.operation;

import io.quorate.load.cli.option.FailureTolerance;
import io.quorate.load.cli.option.Numbers;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether an operator may stop a node now: whether every key keeps a majority of sound replicas without it.
 *
 * @param stoppable the members that may stop, one at a time
 * @param reason why the others may not; null if all may. It avoids "up" and "down", which scripts search for
 */
record StopVerdict(List<String> stoppable, @Nullable String reason) {

    /** {@code faults} has the members that a quorum cannot count on, each with words that follow its name. */
    static StopVerdict of(final RingSnapshot ring, final Map<String, String> faults) {
        final FailureTolerance tolerance = new FailureTolerance(ring, List.copyOf(faults.keySet()));
        final List<String> members =
                ring.nodes().stream().map(NodeDescriptor::name).sorted().toList();
        final List<String> stoppable =
                members.stream().filter(tolerance::survivesWithout).toList();
        if (stoppable.equals(members)) {
            return new StopVerdict(stoppable, null);
        }
        final String cause = faults.isEmpty()
                ? "each has only " + Numbers.counted(ring.replicaCount(), "replica")
                : faults.entrySet().stream()
                        .map(fault -> fault.getKey() + " " + fault.getValue())
                        .collect(Collectors.joining(", "));
        return new StopVerdict(stoppable, "keys would lose their quorum, since " + cause);
    }

    static StopVerdict never(final String reason) {
        return new StopVerdict(List.of(), reason);
    }

    boolean allowsAny() {
        return reason == null;
    }

    String text() {
        if (allowsAny()) {
            return "yes: every key keeps its quorum without any one node";
        }
        return "no: " + reason + (stoppable.isEmpty() ? "" : "; you may stop only " + String.join(" or ", stoppable));
    }
}
