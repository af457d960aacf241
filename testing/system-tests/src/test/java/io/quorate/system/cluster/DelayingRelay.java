package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Sends the connections of a transport through TCP relays on loopback, which add 20 to 60 ms to a round trip. */
@SuppressWarnings("FutureReturnValueIgnored") // closing a socket is what ends each task
final class DelayingRelay implements Transport {
    private static final long SHORTEST_NS = 10_000_000;
    private static final long LONGEST_NS = 30_000_000;

    private final Transport transport;
    private final Random random;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Closeable> listeners = new ConcurrentLinkedQueue<>();

    private DelayingRelay(final Transport transport, final long seed) {
        this.transport = transport;
        this.random = new Random(seed);
    }

    /** Returns the transport itself with {@code -Dquorate.atomic.delay=false}. */
    static Transport around(final Transport transport, final long seed) {
        return "false".equals(System.getProperty("quorate.atomic.delay"))
                ? transport
                : new DelayingRelay(transport, seed);
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        try {
            final ServerSocket server = new ServerSocket(Ports.take(), 0, InetAddress.getLoopbackAddress());
            listeners.add(server);
            threads.submit(() -> {
                while (true) {
                    final Socket client = server.accept();
                    threads.submit(() -> relay(client, URI.create("tcp://" + node.address())));
                }
            });
            return transport.open(node.withAddress("127.0.0.1:" + server.getLocalPort()), listener);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Void relay(final Socket client, final URI address) throws Exception {
        try (client;
                Socket node = new Socket(address.getHost(), address.getPort())) {
            final Callable<Void> requests = () -> copy(client, node);
            return threads.invokeAny(List.of(requests, () -> copy(node, client)));
        }
    }

    /** Keeps the order, and reads on while earlier bytes wait, so that delays do not add up. */
    private Void copy(final Socket from, final Socket to) throws InterruptedException {
        final ExecutorService writer = Executors.newSingleThreadExecutor();
        final byte[] buffer = new byte[16_384];
        try {
            to.setTcpNoDelay(true);
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                final byte[] bytes = Arrays.copyOf(buffer, count);
                final long dueNs = System.nanoTime() + random.nextLong(SHORTEST_NS, LONGEST_NS);
                writer.submit(() -> {
                    TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
                    to.getOutputStream().write(bytes);
                    return null;
                });
            }
        } catch (final IOException e) {
            // A reset ends the connection like a close.
        }
        writer.shutdown();
        writer.awaitTermination(1, TimeUnit.SECONDS);
        return null;
    }

    @Override
    public boolean onTransportThread() {
        return transport.onTransportThread();
    }

    @Override
    public void close() {
        transport.close();
        threads.shutdownNow();
        assertAll(listeners.stream().map(listener -> listener::close));
    }
}
