package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;
import java.nio.charset.StandardCharsets;

/**
 * A client's first packet. Bytes behind its fields are for later releases, and are skipped.
 *
 * @param needs features that the node must have, as bits; none is defined
 * @param maxFrameBytes the largest frame that the client takes
 * @param token who the client is; empty if its certificate says so, or nobody asks
 * @param release the number of the client's release; 0 if it tells none, as 0.9.0
 */
public record Hello(int needs, int maxFrameBytes, String token, int release) {

    private static final int FIXED_BYTES = 3 * Integer.BYTES;

    public byte[] packet() {
        final byte[] text = token.getBytes(StandardCharsets.US_ASCII);
        return Packets.begin(Packets.HELLO, FIXED_BYTES + text.length + Integer.BYTES)
                .putInt(needs)
                .putInt(maxFrameBytes)
                .putInt(text.length)
                .put(text)
                .putInt(release)
                .array();
    }

    /** Reads the current packet, or throws a {@link FrameFormatException}. */
    public static Hello of(final PacketReader packet) {
        packet.expect(Packets.HELLO);
        final int tokenBytes = packet.intAt(2 * Integer.BYTES);
        final String token = packet.textAt(FIXED_BYTES, tokenBytes);
        final int releaseAt = FIXED_BYTES + tokenBytes;
        return new Hello(
                packet.intAt(0),
                Math.max(Packets.MAX_BODY_BYTES, packet.intAt(Integer.BYTES)),
                token,
                packet.length() - releaseAt < Integer.BYTES ? 0 : packet.intAt(releaseAt));
    }

    /** Without the token, which is a secret. */
    @Override
    public String toString() {
        return "Hello[needs=" + needs + ", maxFrameBytes=" + maxFrameBytes + ", release=" + release + "]";
    }
}
