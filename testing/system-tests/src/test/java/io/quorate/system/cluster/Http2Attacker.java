package io.quorate.system.cluster;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** One connection that speaks HTTP/2 as no client should. Sending fails when the node has closed it. */
final class Http2Attacker implements Closeable {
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
    private static final int SMALL_BUFFER = 4 << 10;
    private static final int BULK_BYTES = 16 << 10;
    private static final int INITIAL_WINDOW = 4;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final Socket socket;
    private OutputStream out;
    /** How much more the node takes on this connection. */
    private final AtomicLong credit = new AtomicLong(FIRST_CREDIT);

    /** Connects from an address that the other client does not share, and leaves little room for what the node sends. */
    Http2Attacker(final int port) throws IOException {
        this.socket = new Socket();
        socket.setReceiveBufferSize(SMALL_BUFFER);
        socket.bind(new InetSocketAddress("127.0.0.2", 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        this.out = socket.getOutputStream();
    }

    /** From now on, sends many frames with each system call. That costs the attacker less and the node more. */
    Http2Attacker inBulk() throws IOException {
        socket.setSendBufferSize(BULK_BYTES);
        out = new BufferedOutputStream(out, BULK_BYTES);
        return this;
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

    void send(final byte[] bytes) throws IOException {
        out.write(bytes);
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
            final DataInputStream in = new DataInputStream(socket.getInputStream());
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

    /** Whether the node closes the connection within a time. */
    boolean isClosedWithin(final int seconds) throws IOException {
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(seconds));
        final byte[] scratch = new byte[4_096];
        try {
            while (socket.getInputStream().read(scratch) >= 0) {
                // Settings and the like.
            }
            return true;
        } catch (final SocketTimeoutException e) {
            return false;
        } catch (final IOException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
