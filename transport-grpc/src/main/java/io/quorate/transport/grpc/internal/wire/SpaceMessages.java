package io.quorate.transport.grpc.internal.wire;

import io.quorate.ring.NodeSpace;
import java.util.Objects;

/** Converts a node's space to its message and back. */
public final class SpaceMessages {
    private SpaceMessages() {}

    public static io.quorate.proto.v1.NodeSpace of(final NodeSpace space) {
        final io.quorate.proto.v1.NodeSpace.Builder out = io.quorate.proto.v1.NodeSpace.newBuilder()
                .setUsedBytes(space.usedBytes())
                .setPurgeObstacle(Objects.requireNonNullElse(space.purgeObstacle(), ""));
        if (space.allowedBytes() != NodeSpace.UNKNOWN) {
            out.setAllowedBytes(space.allowedBytes());
        }
        if (space.liveCount() != NodeSpace.UNKNOWN) {
            out.setLiveCount(space.liveCount());
        }
        if (space.deadCount() != NodeSpace.UNKNOWN) {
            out.setDeadCount(space.deadCount());
        }
        return out.build();
    }

    static NodeSpace of(final io.quorate.proto.v1.NodeSpace space) {
        return new NodeSpace(
                space.getUsedBytes(),
                space.hasAllowedBytes() ? space.getAllowedBytes() : NodeSpace.UNKNOWN,
                space.hasLiveCount() ? space.getLiveCount() : NodeSpace.UNKNOWN,
                space.hasDeadCount() ? space.getDeadCount() : NodeSpace.UNKNOWN,
                space.getPurgeObstacle());
    }
}
