package io.quorate.cli;

import io.quorate.ring.internal.HostPort;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards a loopback port, as an SSH tunnel does. */
@SuppressWarnings("FutureReturnValueIgnored") // closing a socket is what ends each task
public final class PortForward implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(Ports.take(), 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Socket> clients = new ConcurrentLinkedQueue<>();
    private volatile String target;

    public PortForward(final String first) throws IOException {
        target = first;
        threads.submit(() -> {
            while (true) {
                final Socket client = server.accept();
                clients.add(client);
                threads.submit(() -> relay(client, HostPort.parse(target)));
            }
        });
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Also ends the open connections. */
    public void leadTo(final String address) throws IOException {
        target = address;
        for (Socket client = clients.poll(); client != null; client = clients.poll()) {
            client.close();
        }
    }

    private long relay(final Socket client, final HostPort to) throws Exception {
        try (client;
                Socket peer = new Socket(to.host(), to.port())) {
            return threads.invokeAny(List.of(copy(client, peer), copy(peer, client)));
        }
    }

    private static Callable<Long> copy(final Socket from, final Socket to) {
        return () -> {
            try (to) {
                to.setTcpNoDelay(true);
                return from.getInputStream().transferTo(to.getOutputStream());
            }
        };
    }

    @Override
    public void close() throws IOException {
        server.close();
        leadTo(target);
        threads.shutdownNow();
    }
}
