package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.packet.Hello;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** One connection that speaks the direct protocol as no client should. It follows proto/DIRECT.md, not our code. */
final class DirectAttacker extends Attacker {
    static final String PREFACE = "QUORATE\n";
    static final int HELLO = 1;
    static final int FRAME = 4;
    static final int PIECE = 6;
    static final int PING = 8;
    static final int FIRST_OPTIONAL = 128;

    private static final int WELCOME = 2;
    private static final int LARGE = 5;
    private static final int LENGTH_BITS = 24;

    DirectAttacker(final int port) throws IOException {
        super("127.0.0.3", port);
    }

    /** Begins as a client should, and waits for the node's welcome. */
    DirectAttacker begin() throws IOException {
        try {
            send(preface());
            send(hello());
            assertEquals(PREFACE, new String(read(PREFACE.length()).array(), StandardCharsets.US_ASCII));
            final int header = read(Integer.BYTES).getInt();
            assertEquals(WELCOME, header >>> LENGTH_BITS);
            read(header & ((1 << LENGTH_BITS) - 1));
            return this;
        } catch (final IOException e) {
            close();
            throw e;
        }
    }

    static byte[] preface() {
        return PREFACE.getBytes(StandardCharsets.US_ASCII);
    }

    /** Needs nothing, takes frames of any size, and has no token. */
    private static byte[] hello() {
        return new Hello(0, Integer.MAX_VALUE, "", ReleaseNumber.CURRENT, Introduction.NONE).packet();
    }

    void send(final int type, final byte[] body) throws IOException {
        send(packet(type, body.length, body));
    }

    /** Announces a frame that is to follow in pieces. */
    void announce(final int bytes, final long callId) throws IOException {
        send(
                LARGE,
                buffer(Integer.BYTES + Long.BYTES).putInt(bytes).putLong(callId).array());
    }

    /** A packet whose header may lie about its length. */
    static byte[] packet(final int type, final int length, final byte[] body) {
        return buffer(Integer.BYTES + body.length)
                .putInt(type << LENGTH_BITS | length)
                .put(body)
                .array();
    }

    private ByteBuffer read(final int count) throws IOException {
        final byte[] bytes = in().readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer buffer(final int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
