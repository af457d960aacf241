package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormatException;
import java.nio.charset.StandardCharsets;

/**
 * A client's first packet. Bytes behind its fields are for later releases, and are skipped.
 *
 * @param needs features that the node must have, as bits; none is defined
 * @param maxFrameBytes the largest frame that the client takes
 * @param token who the client is; empty if its certificate says so, or nobody asks
 * @param release the number of the client's release; 0 if the packet ends with the token, so that a node can tell such a client to upgrade
 * @param client its name
 */
public record Hello(int needs, int maxFrameBytes, String token, int release, Introduction client) {
    private static final int NAME_AFTER_RELEASE = 2 * Integer.BYTES + Long.BYTES;

    private static final int FIXED_BYTES = 3 * Integer.BYTES;

    public byte[] packet() {
        final byte[] text = token.getBytes(StandardCharsets.US_ASCII);
        final byte[] name = client.name().getBytes(StandardCharsets.UTF_8);
        return Packets.begin(Packets.HELLO, FIXED_BYTES + text.length + NAME_AFTER_RELEASE + name.length)
                .putInt(needs)
                .putInt(maxFrameBytes)
                .putInt(text.length)
                .put(text)
                .putInt(release)
                .putLong(client.instance())
                .putInt(name.length)
                .put(name)
                .array();
    }

    /** Reads the current packet, or throws a {@link FrameFormatException}. */
    public static Hello of(final PacketReader packet) {
        packet.expect(Packets.HELLO);
        final int tokenBytes = packet.intAt(2 * Integer.BYTES);
        final String token = packet.textAt(FIXED_BYTES, tokenBytes);
        final int releaseAt = FIXED_BYTES + tokenBytes;
        final boolean endsWithToken = packet.length() == releaseAt;
        return new Hello(
                packet.intAt(0),
                Math.max(Packets.MAX_BODY_BYTES, packet.intAt(Integer.BYTES)),
                token,
                endsWithToken ? 0 : packet.intAt(releaseAt),
                endsWithToken ? Introduction.NONE : clientIn(packet, releaseAt));
    }

    private static Introduction clientIn(final PacketReader packet, final int releaseAt) {
        final int nameAt = releaseAt + NAME_AFTER_RELEASE;
        return new Introduction(
                packet.textAt(nameAt, packet.intAt(nameAt - Integer.BYTES)), packet.longAt(releaseAt + Integer.BYTES));
    }

    /** Without the token, which is a secret. */
    @Override
    public String toString() {
        return "Hello[needs=" + needs + ", maxFrameBytes=" + maxFrameBytes + ", release=" + release + "]";
    }
}
