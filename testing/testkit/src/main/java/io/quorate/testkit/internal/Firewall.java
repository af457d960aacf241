package io.quorate.testkit.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A relay on loopback that can forget its connections without a word, or hold bytes as a paused server or a cut link does. */
public final class Firewall implements AutoCloseable {
    private static final long LONGEST_PAUSE_MINUTES = 5;

    private final ServerSocket front;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private final int serverPort;
    private final Direction requests = new Direction();
    private final Direction replies = new Direction();
    private volatile int droppedFrom;
    private volatile int droppedBelow;

    public Firewall(final int serverPort) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), serverPort);
    }

    public Firewall(final InetSocketAddress listen, final int serverPort) throws IOException {
        this.front = new ServerSocket(listen.getPort(), 0, listen.getAddress());
        this.serverPort = serverPort;
        start(this::accept);
    }

    public String address() {
        return front.getInetAddress().getHostAddress() + ':' + front.getLocalPort();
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
        holdRequests();
        holdReplies();
    }

    /** Holds all that clients send, also on new connections, and also the end of a connection. */
    public void holdRequests() {
        requests.hold();
    }

    /** The same for all that the server sends. */
    public void holdReplies() {
        replies.hold();
    }

    /** Delivers what was held, as TCP does when a link is back. */
    public void resume() {
        requests.release();
        replies.release();
    }

    /** The same for only what clients have sent. */
    public void resumeRequests() {
        requests.release();
    }

    /** The same for only what the server has sent. */
    public void resumeReplies() {
        replies.release();
    }

    private void accept() {
        try {
            while (true) {
                relay(front.accept());
            }
        } catch (final IOException e) {
            // The relay is closed.
        }
    }

    private void relay(final Socket client) throws IOException {
        final Socket server = new Socket();
        sockets.add(client);
        sockets.add(server);
        try {
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort));
        } catch (final IOException e) {
            // The server may start later. For this client, it has ended the connection.
            server.close();
        }
        final int number = accepted.getAndIncrement();
        start(() -> copy(client, server, number, requests));
        start(() -> copy(server, client, number, replies));
    }

    private void copy(final Socket from, final Socket to, final int number, final Direction direction) {
        final byte[] bytes = new byte[16 << 10];
        try (to) {
            to.setTcpNoDelay(true);
            int count = read(from, bytes);
            while (direction.awaitRelease() && count >= 0) {
                if (number < droppedFrom || number >= droppedBelow) {
                    to.getOutputStream().write(bytes, 0, count);
                }
                count = read(from, bytes);
            }
        } catch (final IOException | InterruptedException e) {
            // One side has ended, and so has the other now.
        }
    }

    /** A reset counts as the end of the stream, so that it is held too. */
    private static int read(final Socket from, final byte[] bytes) {
        try {
            return from.getInputStream().read(bytes);
        } catch (final IOException e) {
            return -1;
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

    private static final class Direction {
        private volatile CountDownLatch released = new CountDownLatch(0);

        synchronized void hold() {
            if (released.getCount() == 0) {
                released = new CountDownLatch(1);
            }
        }

        void release() {
            released.countDown();
        }

        boolean awaitRelease() throws InterruptedException {
            return released.await(LONGEST_PAUSE_MINUTES, TimeUnit.MINUTES);
        }
    }
}
