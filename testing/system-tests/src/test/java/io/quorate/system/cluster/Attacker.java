package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.TestRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** One connection of an {@link Attack}, in any protocol. Sending fails when the node has closed it. */
abstract class Attacker implements Closeable {
    private static final int SMALL_BUFFER = 4 << 10;
    private static final int BULK_BYTES = 16 << 10;
    private static final int PATIENCE_S = 60;

    private final Socket socket;
    private OutputStream out;

    /** Opens the connections of an attack. */
    interface Opener<A extends Attacker> {
        A open() throws IOException;
    }

    /** One step of an attack. */
    interface Step<A extends Attacker> {
        void send(A attacker, int number) throws IOException;
    }

    /** Connects from a loopback address that no other client shares, and leaves little room for what the node sends. */
    Attacker(final String from, final int port) throws IOException {
        this.socket = new Socket();
        socket.setReceiveBufferSize(SMALL_BUFFER);
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(PATIENCE_S));
        this.out = socket.getOutputStream();
    }

    final void send(final byte[] bytes) throws IOException {
        out.write(bytes);
    }

    final InputStream in() throws IOException {
        return socket.getInputStream();
    }

    /** From now on, sends many frames with each system call. That costs the attacker less and the node more. */
    private void inBulk() throws IOException {
        socket.setSendBufferSize(BULK_BYTES);
        out = new BufferedOutputStream(out, BULK_BYTES);
    }

    /** Whether the node closes the connection, or else leaves it silent for a minute. */
    private boolean isClosed() {
        try {
            in().transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (final SocketTimeoutException e) {
            return false;
        } catch (final IOException e) {
            return true;
        }
    }

    @Override
    public final void close() throws IOException {
        socket.close();
    }

    /** A frame that asks for one value again and again. */
    static byte[] reads(final String key, final int count) {
        final ByteBuffer frame = ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES);
        RequestFrameWriter.header(frame, 0, count);
        int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        for (int i = 0; i < count; i++) {
            at += RequestFrameWriter.entry(TestRequest.read(key.getBytes(StandardCharsets.US_ASCII)), i, frame, at);
        }
        return Arrays.copyOf(frame.array(), at);
    }

    /** Waits until the node has closed every connection. */
    static String awaitClosed(final List<? extends Attacker> open) throws IOException {
        int closed = 0;
        while (closed < open.size() && ((Attacker) open.get(closed)).isClosed()) {
            closed++;
        }
        closeAll(open);
        assertEquals(open.size(), closed);
        return closed + " connections closed";
    }

    /** Leaves the connections alone until the attack is over. */
    static void hold(final List<? extends Attacker> open, final long endNs) throws IOException {
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        closeAll(open);
    }

    static void closeAll(final List<? extends Attacker> open) throws IOException {
        for (final Attacker attacker : open) {
            attacker.close();
        }
    }

    /** Repeats a step until the node closes the connection, then with a new one. */
    static <A extends Attacker> String untilClosed(final Opener<A> opener, final long endNs, final Step<A> step) {
        // A cold node on a busy machine may not have seen enough of the attack in its time.
        final long lastNs = endNs + TimeUnit.SECONDS.toNanos(60);
        int closed = 0;
        long sent = 0;
        while (System.nanoTime() - (closed > 0 ? endNs : lastNs) < 0) {
            try (A attacker = opener.open()) {
                ((Attacker) attacker).inBulk();
                for (int i = 0; System.nanoTime() - (closed > 0 ? endNs : lastNs) < 0; i++) {
                    step.send(attacker, i);
                    sent++;
                }
            } catch (final IOException e) {
                closed++;
            }
        }
        assertTrue(sent > 0, "the attack has not begun");
        assertTrue(closed > 0, "the node has closed no connection");
        return sent + " sent, " + closed + " connections closed";
    }
}
