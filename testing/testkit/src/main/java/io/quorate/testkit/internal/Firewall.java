package io.quorate.testkit.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A relay on loopback that can forget its connections without a word, or hold all bytes as a paused server does. */
public final class Firewall implements AutoCloseable {
    private static final long LONGEST_PAUSE_MINUTES = 5;

    private final ServerSocket front = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private final int serverPort;
    private volatile CountDownLatch resumed = new CountDownLatch(0);
    private volatile int droppedFrom;
    private volatile int droppedBelow;

    public Firewall(final int serverPort) throws IOException {
        this.serverPort = serverPort;
        start(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + front.getLocalPort();
    }

    public int acceptedCount() {
        return accepted.get();
    }

    /** Swallows all bytes of the present connections, except those of the first so many. New ones work. */
    public void dropAllBut(final int count) {
        droppedFrom = count;
        droppedBelow = accepted.get();
    }

    public void pause() {
        resumed = new CountDownLatch(1);
    }

    public void resume() {
        resumed.countDown();
    }

    private void accept() {
        try {
            while (true) {
                final Socket client = front.accept();
                sockets.add(client);
                final Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                sockets.add(server);
                final int number = accepted.getAndIncrement();
                start(() -> copy(client, server, number));
                start(() -> copy(server, client, number));
            }
        } catch (final IOException e) {
            // The relay or its server is closed.
        }
    }

    private void copy(final Socket from, final Socket to, final int number) {
        final byte[] bytes = new byte[16 << 10];
        try (to) {
            to.setTcpNoDelay(true);
            int count = from.getInputStream().read(bytes);
            while (count >= 0 && resumed.await(LONGEST_PAUSE_MINUTES, TimeUnit.MINUTES)) {
                if (number < droppedFrom || number >= droppedBelow) {
                    to.getOutputStream().write(bytes, 0, count);
                }
                count = from.getInputStream().read(bytes);
            }
        } catch (final IOException | InterruptedException e) {
            // One side has ended, and so has the other now.
        }
    }

    private static void start(final Runnable task) {
        final Thread thread = new Thread(task, "firewall");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        front.close();
        resume();
        for (final Socket socket : sockets) {
            socket.close();
        }
    }
}
