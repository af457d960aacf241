package io.quorate.comparison.internal.overload;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** Relays on the loopback interface. All connections to one server share a rate for their requests, and the rest waits in their sockets. */
@SuppressWarnings("FutureReturnValueIgnored") // closing a socket is what ends each task
final class SlowLinks implements Closeable {
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int SOCKET_BYTES = 32 << 10;
    /** A thread that wakes late may catch up by so much. */
    private static final long SLACK_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final long nsPerByte;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    SlowLinks(final int bytesPerSecond) {
        this.nsPerByte = TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
    }

    /** Starts a relay to a port, and returns its own. */
    int to(final int port) {
        final AtomicLong freeNs = new AtomicLong(System.nanoTime());
        try {
            final ServerSocket listener = new ServerSocket();
            listeners.add(listener);
            listener.setReceiveBufferSize(SOCKET_BYTES);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            threads.submit(() -> {
                while (true) {
                    final Socket client = listener.accept();
                    threads.execute(() -> relay(client, port, freeNs));
                }
            });
            return listener.getLocalPort();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void relay(final Socket client, final int port, final AtomicLong freeNs) {
        sockets.add(client);
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            threads.execute(() -> copy(server, client, bytes -> {}));
            copy(client, server, bytes -> awaitTurn(freeNs, bytes));
        } catch (final IOException e) {
            // The server is not up, which the client learns by the close.
        } finally {
            sockets.remove(client);
        }
    }

    private void awaitTurn(final AtomicLong freeNs, final int bytes) {
        final long earliestNs = System.nanoTime() - SLACK_NS;
        final long dueNs = freeNs.updateAndGet(atNs -> Math.max(atNs, earliestNs) + bytes * nsPerByte);
        while (dueNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNs - System.nanoTime());
        }
    }

    private static void copy(final Socket from, final Socket to, final IntConsumer beforeWrite) {
        final byte[] buffer = new byte[BUFFER_BYTES];
        try (to) {
            to.setTcpNoDelay(true);
            final InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                beforeWrite.accept(count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (final IOException e) {
            // A reset ends the connection like a close.
        }
    }

    /** Ends all connections, with the requests that still wait in them. */
    void clear() throws IOException {
        for (final Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (final ServerSocket listener : listeners) {
            listener.close();
        }
        clear();
        threads.shutdownNow();
    }
}
