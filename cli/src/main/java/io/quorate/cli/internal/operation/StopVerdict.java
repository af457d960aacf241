package io.quorate.cli.internal.operation;

import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether an operator may stop a node now: whether every key keeps a majority of sound replicas without it.
 *
 * @param stoppable the members that may stop, one at a time
 * @param reason why the others may not; null if all may. It avoids "up" and "down", which scripts search for
 * @param unknown what the members cannot tell, and the verdict leaves out
 */
record StopVerdict(List<String> stoppable, @Nullable String reason, List<String> unknown) {

    /** {@code faults} has the members that a quorum cannot count on, each with words that follow its name. */
    static StopVerdict of(final RingSnapshot ring, final Map<String, String> faults) {
        final Set<String> needed = new FailureTolerance(ring, List.copyOf(faults.keySet())).neededMembers();
        final List<String> members =
                ring.nodes().stream().map(NodeDescriptor::name).sorted().toList();
        final List<String> stoppable =
                members.stream().filter(name -> !needed.contains(name)).toList();
        if (stoppable.equals(members)) {
            return new StopVerdict(stoppable, null, List.of());
        }
        final String cause =
                faults.isEmpty() ? "each has only " + Numbers.counted(ring.replicaCount(), "replica") : textOf(faults);
        return new StopVerdict(stoppable, "keys would lose their quorum, since " + cause, List.of());
    }

    static StopVerdict never(final String reason) {
        return new StopVerdict(List.of(), reason, List.of());
    }

    /**
     * Members with lower limits may stop, so that they can get higher ones, even if they are the majority. So may faulty members, which could
     * otherwise never be mended.
     *
     * @param lower the members that refuse writes which another takes, each with words that follow its name
     */
    StopVerdict withLowerLimits(final Map<String, String> lower, final Set<String> faulty) {
        return onlyFor(lower, faulty, "some writes could lose their quorum");
    }

    /** A restarted member may lack a write that only one other has, however many replicas are left. So only it may stop, and faulty members. */
    StopVerdict withComparing(final List<String> comparing, final Set<String> faulty) {
        final Map<String, String> causes = new TreeMap<>();
        comparing.forEach(name -> causes.put(name, "still compares its keys after a restart"));
        return onlyFor(causes, faulty, "a write could lose its last copy");
    }

    private StopVerdict onlyFor(final Map<String, String> causes, final Set<String> faulty, final String risk) {
        if (causes.isEmpty()) {
            return this;
        }
        return new StopVerdict(
                stoppable.stream()
                        .filter(name -> causes.containsKey(name) || faulty.contains(name))
                        .toList(),
                (reason == null ? risk + ", since " : reason + ", ") + textOf(causes),
                unknown);
    }

    StopVerdict withUnknown(final List<String> newUnknown) {
        return new StopVerdict(stoppable, reason, newUnknown);
    }

    private static String textOf(final Map<String, String> byMember) {
        return byMember.entrySet().stream()
                .map(member -> member.getKey() + " " + member.getValue())
                .collect(Collectors.joining(", "));
    }

    boolean allowsAny() {
        return reason == null;
    }

    String text() {
        final String caveat = unknown.isEmpty() ? "" : "; unknown: " + String.join(", and ", unknown);
        if (allowsAny()) {
            return "yes: every key keeps its quorum without any one node" + caveat;
        }
        return "no: " + reason + caveat
                + (stoppable.isEmpty() ? "" : "; you may stop only " + String.join(" or ", stoppable));
    }
}
