package io.quorate.transport.grpc.internal.wire;

import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.proto.v1.Member;
import io.quorate.proto.v1.Ring;
import io.quorate.proto.v1.RingParameters;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Converts ring states to messages and back. */
public final class RingMessages {
    private RingMessages() {}

    /**
     * Reads the ring state from a response.
     *
     * @throws IllegalArgumentException if a part of it is malformed
     */
    public static RingState stateOf(final RingStateResponse response, final boolean older) {
        final List<RingMember> members = new ArrayList<>();
        if (older) {
            for (final Map.Entry<String, Boolean> node : response.getNodesMap().entrySet()) {
                final String name = node.getKey();
                members.add(new RingMember(new NodeDescriptor(name, name, 1, ""), node.getValue()));
            }
            return RingState.ofLegacy(members);
        }
        final Ring ring = response.getRing();
        for (final Member member : ring.getMembersList()) {
            members.add(new RingMember(nodeOf(member), response.getNodesOrDefault(member.getName(), true)));
        }
        return new RingState(
                false,
                ring.getEpoch(),
                response.getSelfName().isEmpty() ? null : response.getSelfName(),
                members,
                ring.getFormerMembersList().stream().map(RingMessages::nodeOf).toList(),
                ring.getFingerprint().isEmpty() ? null : ring.getFingerprint(),
                Math.max(0, TimeUnit.SECONDS.toMillis(response.getUpdatedAt())),
                response.hasRoster() ? RosterMessages.of(response.getRoster()) : null,
                response.hasCluster() ? clusterOf(response.getCluster()) : null,
                response.hasSpace() ? SpaceMessages.of(response.getSpace()) : null,
                response.getFeatures());
    }

    public static io.quorate.proto.v1.ClusterFacts clusterOf(final ClusterFacts cluster) {
        final UUID history = cluster.history();
        return io.quorate.proto.v1.ClusterFacts.newBuilder()
                .setHistoryHigh(history == null ? 0 : history.getMostSignificantBits())
                .setHistoryLow(history == null ? 0 : history.getLeastSignificantBits())
                .setSafeWriteQuorum(cluster.safeWriteQuorum())
                .build();
    }

    private static ClusterFacts clusterOf(final io.quorate.proto.v1.ClusterFacts cluster) {
        final boolean isKnown = (cluster.getHistoryHigh() | cluster.getHistoryLow()) != 0;
        return new ClusterFacts(
                isKnown ? new UUID(cluster.getHistoryHigh(), cluster.getHistoryLow()) : null,
                cluster.getSafeWriteQuorum());
    }

    /** Converts the ring, without the fields that belong to the surrounding response. */
    public static Ring ringOf(final RingState state) {
        final Ring.Builder out = Ring.newBuilder().setEpoch(state.epoch());
        for (final RingMember member : state.members()) {
            out.addMembers(memberOf(member.node()));
        }
        for (final NodeDescriptor node : state.former()) {
            out.addFormerMembers(memberOf(node));
        }
        final String fingerprint = state.fingerprintText();
        if (fingerprint != null) {
            out.setFingerprint(fingerprint).setParameters(parametersOf(RingFingerprint.parse(fingerprint)));
        }
        return out.build();
    }

    private static Member memberOf(final NodeDescriptor node) {
        return Member.newBuilder()
                .setName(node.name())
                .setAddress(node.address().equals(node.name()) ? "" : node.address())
                .setWeight(node.weight())
                .setZone(node.zone())
                .build();
    }

    private static NodeDescriptor nodeOf(final Member member) {
        return new NodeDescriptor(
                member.getName(),
                member.getAddress().isEmpty() ? member.getName() : member.getAddress(),
                member.getWeight() == 0 ? 1 : member.getWeight(),
                member.getZone());
    }

    private static RingParameters parametersOf(final RingFingerprint fingerprint) {
        return RingParameters.newBuilder()
                .setHash(fingerprint.hashName())
                .setHashKeyCheck(fingerprint.hashKeyDigest())
                .setVnodesPerWeight(fingerprint.vnodesPerWeight())
                .setReplicationFactor(fingerprint.replicationFactor())
                .setLinearizablePuts(fingerprint.linearizablePuts())
                .build();
    }
}
