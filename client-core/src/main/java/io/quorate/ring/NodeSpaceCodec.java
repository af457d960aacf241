package io.quorate.ring;

import java.nio.ByteBuffer;
import java.util.Objects;

/** The part of {@link RingStateCodec}'s format that holds a {@link NodeSpace}. */
final class NodeSpaceCodec {
    private static final int FIXED_BYTES = 4 * Long.BYTES + Short.BYTES;

    private NodeSpaceCodec() {}

    static int encodedLength(final NodeSpace space) {
        return FIXED_BYTES + obstacleOf(space).length();
    }

    static void encode(final NodeSpace space, final ByteBuffer out) {
        out.putLong(space.usedBytes()).putLong(space.allowedBytes());
        out.putLong(space.liveCount()).putLong(space.deadCount());
        RingStateCodec.putText(out, "purgeObstacle", obstacleOf(space), NodeSpace.MAX_OBSTACLE_CHARS);
    }

    static NodeSpace decode(final ByteBuffer in) {
        RingStateCodec.require(in, FIXED_BYTES);
        return new NodeSpace(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                RingStateCodec.getText(in, NodeSpace.MAX_OBSTACLE_CHARS));
    }

    private static String obstacleOf(final NodeSpace space) {
        return Objects.requireNonNullElse(space.purgeObstacle(), "");
    }
}
