package io.quorate.comparison.internal.peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** TCP relays on the loopback interface that hold all bytes back for a time, in each direction. */
@SuppressWarnings("FutureReturnValueIgnored") // closing a socket is what ends each task
public final class Relays implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final long delayNs;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new ArrayList<>();

    /** An empty one ends the stream. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(byte[] bytes, long dueNs) {}

    /** Starts nothing yet. */
    public Relays(final Duration delay) {
        this.delayNs = delay.toNanos();
    }

    /** Starts a relay to a port, and returns its own. */
    public int to(final int port) {
        try {
            final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            threads.submit(() -> {
                while (true) {
                    final Socket client = listener.accept();
                    threads.submit(() -> relay(client, port));
                }
            });
            return listener.getLocalPort();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Socket relay(final Socket client, final int port)
            throws IOException, InterruptedException, ExecutionException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return threads.invokeAny(List.<Callable<Socket>>of(() -> copy(client, server), () -> copy(server, client)));
        }
    }

    /** Another thread reads while bytes wait, so that delays do not add up. Returns the socket that has ended. */
    private Socket copy(final Socket from, final Socket to) throws IOException, InterruptedException {
        final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();
        to.setTcpNoDelay(true);
        threads.execute(() -> read(from, chunks));
        for (Chunk chunk = chunks.take(); chunk.bytes().length > 0; chunk = chunks.take()) {
            while (chunk.dueNs() - System.nanoTime() > 0) {
                LockSupport.parkNanos(chunk.dueNs() - System.nanoTime());
            }
            to.getOutputStream().write(chunk.bytes());
        }
        return from;
    }

    private void read(final Socket from, final BlockingQueue<Chunk> chunks) {
        final byte[] buffer = new byte[BUFFER_BYTES];
        try {
            final InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                chunks.add(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delayNs));
            }
        } catch (final IOException e) {
            // A reset ends the connection like a close.
        }
        chunks.add(new Chunk(new byte[0], 0));
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (final ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
