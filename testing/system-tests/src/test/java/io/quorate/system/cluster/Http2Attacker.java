package io.quorate.system.cluster;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** One connection that speaks HTTP/2 as no client should. */
final class Http2Attacker extends Attacker {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;
    static final int END_STREAM = 1;
    static final int END_HEADERS = 4;

    private static final int HEADER_BYTES = 9;
    private static final int FIRST_CREDIT = 65_535;
    private static final int INITIAL_WINDOW = 4;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    /** How much more the node takes on this connection. */
    private final AtomicLong credit = new AtomicLong(FIRST_CREDIT);

    Http2Attacker(final int port) throws IOException {
        super("127.0.0.2", port);
    }

    /** Begins as a client should, and lets the node send as much as it likes. */
    Http2Attacker begin() throws IOException {
        send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        send(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6)
                        .putShort((short) INITIAL_WINDOW)
                        .putInt(Integer.MAX_VALUE)
                        .array());
        send(
                WINDOW_UPDATE,
                0,
                0,
                ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE - FIRST_CREDIT).array());
        return this;
    }

    void send(final int type, final int flags, final int stream, final byte[] payload) throws IOException {
        send(frame(type, flags, stream, payload.length, payload));
    }

    /** A frame whose header may lie about its length. */
    static byte[] frame(final int type, final int flags, final int stream, final int length, final byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .put((byte) (length >> 16))
                .putShort((short) length)
                .put((byte) type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    /** The headers of a call, as literals. */
    static byte[] call(final String path) {
        final ByteArrayOutputStream block = new ByteArrayOutputStream();
        header(block, ":method", "POST");
        header(block, ":scheme", "http");
        header(block, ":path", path);
        header(block, ":authority", "localhost");
        header(block, "te", "trailers");
        header(block, "content-type", "application/grpc");
        header(block, "quorate-ring-flags", "255");
        return block.toByteArray();
    }

    private static void header(final ByteArrayOutputStream block, final String name, final String value) {
        block.write(0);
        for (final String text : new String[] {name, value}) {
            block.write(text.length());
            block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Waits until the node takes so many bytes more; false if it does not. */
    boolean awaitCredit(final int bytes) {
        final long startNs = System.nanoTime();
        while (credit.get() < bytes) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        credit.addAndGet(-bytes);
        return true;
    }

    /** Reads what the node sends, on a thread of its own, to learn how much it takes. */
    Http2Attacker listen() {
        final Thread reader = new Thread(this::read, "attacker");
        reader.setDaemon(true);
        reader.start();
        return this;
    }

    private void read() {
        try {
            final DataInputStream in = new DataInputStream(in());
            while (true) {
                final int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
                final int type = in.readUnsignedByte();
                in.readByte();
                final int stream = in.readInt();
                final byte[] payload = in.readNBytes(length);
                if (type == WINDOW_UPDATE && stream == 0) {
                    credit.addAndGet(ByteBuffer.wrap(payload).getInt());
                }
            }
        } catch (final IOException e) {
            // The node has closed the connection, or the attack is over.
        }
    }
}
