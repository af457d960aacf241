package io.quorate.cli.internal.operation;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClockCheck;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.calls.NodeReport;
import io.quorate.transport.grpc.GrpcTransport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What {@code quorate ring} has found out about the members.
 *
 * @param nodes sorted by name
 * @param reports by name; none for Redis servers
 * @param redisSpace by name; Redis servers do not tell it with their ring
 * @param isRedis whether the members are Redis servers
 */
record MemberView(
        List<NodeStatus> nodes, Map<String, NodeReport> reports, Map<String, NodeSpace> redisSpace, boolean isRedis) {

    static MemberView of(final QuorateClient client, final ConnectionOptions reach) throws InterruptedException {
        final List<NodeStatus> nodes = NodeStatuses.sorted(withoutDeadTunnels(client));
        if (reach.transportKind() == TransportKind.REDIS) {
            return new MemberView(nodes, Map.of(), reach.redisServers().usage(ProvenMembers.of(nodes)), true);
        }
        try (GrpcTransport transport = reach.grpcTransport()) {
            final List<NodeDescriptor> asked = ProvenMembers.of(nodes);
            final Map<String, NodeReport> reports =
                    new LinkedHashMap<>(NodeReport.ask(transport, asked, reach.dialTimeout()));
            // One lost answer must not let a stalled member pass.
            final List<NodeDescriptor> silent = asked.stream()
                    .filter(node -> NodeReport.UNKNOWN.equals(reports.get(node.name())))
                    .toList();
            reports.putAll(NodeReport.ask(transport, silent, reach.dialTimeout()));
            return new MemberView(nodes, reports, Map.of(), false);
        }
    }

    /** While a member is down, an address that leads nowhere may be its forwarded port. It would then show twice. */
    private static List<NodeStatus> withoutDeadTunnels(final QuorateClient client) {
        final RingSnapshot ring = TargetCluster.of(client).ring();
        final boolean lacksMember =
                TargetCluster.membersOf(client).stream().anyMatch(node -> !NodeStatuses.isUsable(node));
        return client.nodes().stream()
                .filter(node -> !lacksMember || node.connected() || ring.indexOf(node.name()) >= 0)
                .toList();
    }

    /** The addresses that lead nowhere, and are not among its nodes. */
    List<NodeStatus> leftOutOf(final QuorateClient client) {
        return NodeStatuses.sorted(client.nodes()).stream()
                .filter(node -> nodes.stream().noneMatch(shown -> shown.name().equals(node.name())))
                .toList();
    }

    FailureTolerance toleranceOf(final RingSnapshot ring) {
        return new FailureTolerance(
                ring,
                nodes.stream()
                        .filter(node -> !NodeStatuses.isUsable(node) && ring.indexOf(node.name()) >= 0)
                        .map(NodeStatus::name)
                        .toList());
    }

    NodeReport.Build buildOf(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).build();
    }

    @Nullable
    NodeSpace spaceOf(final NodeStatus node) {
        return node.space() == null ? redisSpace.get(node.name()) : node.space();
    }

    /** Null if the member does not tell. */
    @Nullable
    StoreCondition conditionOf(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).condition();
    }

    /** Null if the member does not tell. */
    @Nullable
    RepairAge repairAgeOf(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).repairAge();
    }

    /** Null if the member does not tell. */
    NodeReport.@Nullable Limits limitsOf(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).limits();
    }

    /** The members with which a node has yet to compare its keys since its restart. */
    List<String> uncomparedOf(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).uncompared();
    }

    /** The restarted members that have yet to compare their keys with a usable one. Nobody can wait for a comparison with any other. */
    List<String> comparing() {
        final List<NodeStatus> usable =
                nodes.stream().filter(NodeStatuses::isUsable).toList();
        return usable.stream()
                .filter(node -> usable.stream().map(NodeStatus::name).anyMatch(uncomparedOf(node)::contains))
                .map(NodeStatus::name)
                .toList();
    }

    boolean isRestoring(final NodeStatus node) {
        return reports.getOrDefault(node.name(), NodeReport.UNKNOWN).isRestoring();
    }

    /** A member that does not tell has no known fault. */
    StoreCondition knownFaultsOf(final NodeStatus node) {
        return Objects.requireNonNullElse(conditionOf(node), StoreCondition.SOUND);
    }

    /** Whether a member has a vote, but still refuses, loses or lacks writes, or cannot work with nodes of this release. */
    boolean hasFailingVoter() {
        return hasClockProblem()
                || !stalled().isEmpty()
                || !upgradeAdvice().isEmpty()
                || !comparing().isEmpty()
                || !untold().isEmpty();
    }

    /** The members that serve, but whose report has not arrived. Any of them may be stalled, or still compare. */
    List<String> untold() {
        return nodes.stream()
                .filter(node -> NodeStatuses.isUsable(node) && !node.olderServer())
                .map(NodeStatus::name)
                .filter(name -> NodeReport.UNKNOWN.equals(reports.get(name)))
                .toList();
    }

    /** By name, for the members that are too old. */
    Map<String, String> upgradeAdvice() {
        final Map<String, String> advice = new LinkedHashMap<>();
        nodes.stream()
                .filter(node -> buildOf(node).isTooOld())
                .forEach(node -> advice.put(
                        node.name(), ReleaseNumber.upgradeAdvice(buildOf(node).release())));
        return advice;
    }

    List<String> stalled() {
        return nodes.stream()
                .filter(node -> knownFaultsOf(node).isStalled())
                .map(NodeStatus::name)
                .toList();
    }

    ClockCheck clocks() {
        return new ClockCheck(nodes, reports);
    }

    private boolean hasClockProblem() {
        return nodes.stream().map(clocks()::problemOf).anyMatch(Objects::nonNull);
    }
}
