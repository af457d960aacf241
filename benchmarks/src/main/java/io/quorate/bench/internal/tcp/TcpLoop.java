package io.quorate.bench.internal.tcp;

import io.quorate.bench.internal.ClosedLoop;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a quorum over plain TCP: one connection to each node, and one thread that reads them all, begins the next operations, and then
 * writes once to each connection.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
abstract class TcpLoop extends ClosedLoop {

    private static final int CONNECT_MS = 5_000;

    private final Selector selector = Selector.open();
    private final List<String> addresses;
    private final FramedSocket[] sockets;
    private final Consumer<SelectionKey> onReady = this::ready;
    private final LoopThread thread;

    private final AtomicReference<@Nullable Runnable> task = new AtomicReference<>();
    private final int[] submitted;
    private final AtomicInteger submittedCount = new AtomicInteger();
    private final AtomicInteger takenCount = new AtomicInteger();
    private volatile boolean sleeping;

    private final int[] pausedLanes;
    private int pausedCount;

    /** Does nothing yet: the subclass calls {@link #connect()} once it is complete. */
    TcpLoop(final String name, final List<String> addresses, final int laneCount) throws IOException {
        super(laneCount);
        this.thread = new LoopThread(name, selector, this::run);
        this.submitted = new int[2 * Integer.highestOneBit(laneCount)];
        this.pausedLanes = new int[laneCount];
        this.addresses = addresses;
        this.sockets = new FramedSocket[addresses.size()];
    }

    /** Appends an operation's request to every socket. */
    abstract void send(int lane, FramedSocket[] to);

    /** Takes all whole replies that have come. */
    abstract void takeReplies(FramedSocket from) throws IOException;

    /** Whether to ask for replies again and again instead of sleeping until one comes. */
    boolean isPolling() {
        return false;
    }

    /** Connects to all nodes, and starts the thread. */
    final void connect() throws IOException {
        try {
            for (int i = 0; i < sockets.length; i++) {
                sockets[i] = new FramedSocket(connect(addresses.get(i)), selector);
                sockets[i].key().attach(sockets[i]);
            }
        } catch (final IOException e) {
            selector.close();
            throw e;
        }
        thread.start();
    }

    @Override
    protected void launch(final Runnable beginAll) {
        task.set(beginAll);
        selector.wakeup();
    }

    /**
     * Passes a lane to the loop's thread through a ring. There is only one pacer, and the ring is as large as the number of lanes, so it
     * never fills.
     */
    @Override
    protected void submit(final int lane) {
        final int count = submittedCount.get();
        submitted[count & (submitted.length - 1)] = lane;
        submittedCount.set(count + 1);
        if (sleeping) {
            selector.wakeup();
        }
    }

    @Override
    protected final void begin(final int lane) {
        if (isHigh()) {
            pausedLanes[pausedCount++] = lane;
        } else {
            send(lane, sockets);
        }
    }

    @Override
    public void close() {
        thread.close();
    }

    private void run() {
        try {
            while (!thread.isClosing()) {
                beginAsked();
                flushAll();
                sleeping = true;
                if (submittedCount.get() == takenCount.get() && !isPolling()) {
                    selector.select(onReady);
                } else {
                    selector.selectNow(onReady);
                }
                sleeping = false;
            }
        } catch (final IOException | RuntimeException e) {
            failed(e);
        } finally {
            closeAll();
        }
    }

    private void beginAsked() {
        if (task.get() != null) {
            Objects.requireNonNull(task.getAndSet(null)).run();
        }
        final int until = submittedCount.get();
        for (int at = takenCount.get(); at != until; at++) {
            begin(submitted[at & (submitted.length - 1)]);
        }
        takenCount.lazySet(until);
    }

    private void ready(final SelectionKey key) {
        try {
            final FramedSocket socket = (FramedSocket) key.attachment();
            if (key.isReadable()) {
                if (!socket.fill()) {
                    throw new IOException("a node closed the connection");
                }
                takeReplies(socket);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private void flushAll() throws IOException {
        do {
            for (final FramedSocket socket : sockets) {
                socket.flush();
                socket.interest(
                        socket.waitingBytes() > 0
                                ? SelectionKey.OP_READ | SelectionKey.OP_WRITE
                                : SelectionKey.OP_READ);
            }
        } while (resumePaused());
    }

    /** Starts operations that waited for space; returns whether there is something to send. */
    private boolean resumePaused() {
        final int waiting = pausedCount;
        if (waiting == 0 || isHigh()) {
            return false;
        }
        begin(pausedLanes[--pausedCount]);
        return true;
    }

    private boolean isHigh() {
        for (final FramedSocket socket : sockets) {
            if (socket.waitingBytes() > FramedSocket.HIGH_WATER_BYTES) {
                return true;
            }
        }
        return false;
    }

    private void closeAll() {
        try {
            for (final FramedSocket socket : sockets) {
                socket.close();
            }
            selector.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close", e);
        }
    }

    private static SocketChannel connect(final String address) throws IOException {
        final HostPort server = HostPort.parse(address);
        final SocketChannel socket = SocketChannel.open();
        socket.socket().connect(new InetSocketAddress(server.host(), server.port()), CONNECT_MS);
        return socket;
    }
}
