package io.quorate.cli.internal.operation;

import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.support.internal.option.ClockCheck;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.ring.RingManager;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingSnapshot;
import io.quorate.server.grpc.internal.calls.NodeReport.Limits;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out on which members a quorum cannot count, and so comes to a {@link StopVerdict}. */
final class StopCheck {
    private final MemberView view;
    private final RingSnapshot ring;
    private final ClockCheck clocks;
    private final List<NodeStatus> members;
    private final List<Limits> knownLimits;
    private final boolean hasLimiters;

    /** {@code hasLimiters} tells whether rate limiters use a member that is short of space. */
    StopCheck(final MemberView view, final RingSnapshot ring, final boolean hasLimiters) {
        this.view = view;
        this.ring = ring;
        this.clocks = view.clocks();
        this.hasLimiters = hasLimiters;
        this.members = view.nodes().stream()
                .filter(node -> ring.indexOf(node.name()) >= 0)
                .toList();
        this.knownLimits = members.stream()
                .map(view::limitsOf)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    static StopVerdict verdictOf(final QuorateClient client, final MemberView view) {
        final RingSnapshot ring = TargetCluster.of(client).ring();
        if (IntStream.range(0, ring.tokenCount()).anyMatch(slot -> ring.formerReplicas(slot) != 0)) {
            return StopVerdict.never("the members are changing");
        }
        if (!NodeStatuses.isRingHealthy(client)) {
            return StopVerdict.never("the ring has a problem");
        }
        final RingManager rings = ClientAccess.callsOf(client).engine().parts().rings();
        return new StopCheck(view, ring, !rings.limiterWarnings().isEmpty()).verdict();
    }

    StopVerdict verdict() {
        final Map<String, String> faults = new TreeMap<>();
        final Map<String, String> lowerLimits = new TreeMap<>();
        // Also a member of which the client knows nothing yet.
        ring.nodes().forEach(member -> faults.put(member.name(), "is absent"));
        for (final NodeStatus node : members) {
            if (node.connected() && node.lastProblem() == null) {
                faults.compute(node.name(), (name, absent) -> faultOf(node));
            }
            final List<String> lower = lowerLimitsOf(node);
            if (!lower.isEmpty()) {
                lowerLimits.put(node.name(), String.join(" and ", lower));
            }
        }
        return StopVerdict.of(ring, faults)
                .withLowerLimits(lowerLimits, faults.keySet())
                .withComparing(view.comparing(), faults.keySet())
                .withUnknown(unknown());
    }

    /** Why a quorum cannot count on a member that is there for all keys and calls; null if it can. */
    private @Nullable String faultOf(final NodeStatus node) {
        if (view.knownFaultsOf(node).isStalled()) {
            return "is stalled";
        }
        if (node.noVote() != null) {
            return "has no vote";
        }
        if (!view.isRedis() && view.conditionOf(node) == null) {
            return "does not tell its condition";
        }
        if (view.knownFaultsOf(node).isDamaged()) {
            return "is damaged";
        }
        if (clocks.problemOf(node) != null) {
            return "refuses writes because of a clock";
        }
        final NodeSpace space = view.spaceOf(node);
        return space != null && space.isFull() ? "is full" : null;
    }

    /** What a member refuses and another one takes, in words that follow its name. A cache that is refused only misses, so it does not count. */
    private List<String> lowerLimitsOf(final NodeStatus node) {
        final List<String> lower = new ArrayList<>();
        final Limits own = view.limitsOf(node);
        if (own != null) {
            addIfLower("--max-key-bytes", own, Limits::maxKeyBytes, lower);
            addIfLower("--max-value-bytes", own, Limits::maxValueBytes, lower);
            if (own.refusesAtomicKeys() && !knownLimits.stream().allMatch(Limits::refusesAtomicKeys)) {
                lower.add("takes no atomic keys without --sync always");
            }
        }
        if (hasLimiters && !hasSpaceForLimiters(node) && members.stream().anyMatch(this::hasSpaceForLimiters)) {
            lower.add("has no space for new rate limits");
        }
        return lower;
    }

    private void addIfLower(
            final String option, final Limits own, final ToIntFunction<Limits> limit, final List<String> lower) {
        final int highest = knownLimits.stream().mapToInt(limit).max().orElseThrow();
        if (limit.applyAsInt(own) < highest) {
            lower.add("has " + option + " " + limit.applyAsInt(own) + " instead of " + highest);
        }
    }

    private boolean hasSpaceForLimiters(final NodeStatus node) {
        final NodeSpace space = view.spaceOf(node);
        return space == null || SpaceShare.LIMITER.hasSpace(space.usedBytes(), space.allowedBytes());
    }

    /** What the members cannot tell. That is no reason for a no, which no operator could then get out of. */
    private List<String> unknown() {
        final List<String> unknown = new ArrayList<>();
        final List<NodeStatus> usable =
                members.stream().filter(NodeStatuses::isUsable).toList();
        if (view.isRedis()) {
            unknown.add("the condition and the limits of Redis servers");
        } else {
            addIfAny(
                    "the limits of ",
                    usable.stream().filter(node -> view.limitsOf(node) == null).toList(),
                    unknown);
        }
        addIfAny(
                "the space of ",
                usable.stream().filter(node -> view.spaceOf(node) == null).toList(),
                unknown);
        return unknown;
    }

    private static void addIfAny(final String what, final List<NodeStatus> nodes, final List<String> unknown) {
        if (!nodes.isEmpty()) {
            unknown.add(what
                    + String.join(", ", nodes.stream().map(NodeStatus::name).toList()));
        }
    }
}
