package io.quorate.bench.internal.tcp;

import io.quorate.node.StorageNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Puts nodes on loopback TCP: a port for each, one thread for all.
 *
 * <p><b>Threads.</b> All methods from any thread; only {@link #close} blocks. <b>Allocation.</b> None in steady state. <b>Errors.</b> A connection that breaks or
 * talks nonsense is closed; the others are served on.
 */
public final class TcpServer implements AutoCloseable {

    /** How often to look for requests of a polling client in vain before the thread sleeps; some milliseconds. */
    private static final int POLLS = 10_000;

    private final Selector selector = Selector.open();
    private final List<ServerSocketChannel> listeners = new ArrayList<>();
    private final List<TcpConnection> connections = new ArrayList<>();
    private final Consumer<SelectionKey> onReady = this::ready;
    private final LoopThread thread = new LoopThread("tcp-nodes", selector, this::run);
    private int pollsLeft;

    private TcpServer() throws IOException {}

    /**
     * Serves storage nodes, the very ones that other servers serve too. Their engines must answer at once, as the memory engine does.
     *
     * @param nodes what to serve; not closed by the server
     * @return the running server
     * @throws IOException if there are no ports
     */
    public static TcpServer ofNodes(final List<StorageNode> nodes) throws IOException {
        final List<Function<FramedSocket, TcpConnection>> served = new ArrayList<>();
        nodes.forEach(node -> served.add(socket -> new NodeConnection(socket, node)));
        return start(served);
    }

    /**
     * Serves a hash map, which does no more than a {@link MinimalTcpLoop} needs.
     *
     * @param count how many nodes it plays
     * @return the running server
     * @throws IOException if there are no ports
     */
    public static TcpServer ofMap(final int count) throws IOException {
        final List<Function<FramedSocket, TcpConnection>> served = new ArrayList<>();
        final Long2ObjectHashMap<byte[]> values = MinimalConnection.values();
        for (int i = 0; i < count; i++) {
            served.add(socket -> new MinimalConnection(socket, values));
        }
        return start(served);
    }

    private static TcpServer start(final List<Function<FramedSocket, TcpConnection>> nodes) throws IOException {
        final TcpServer server = new TcpServer();
        try {
            for (final Function<FramedSocket, TcpConnection> node : nodes) {
                final ServerSocketChannel listener = ServerSocketChannel.open();
                server.listeners.add(listener);
                listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                listener.configureBlocking(false);
                final Runnable onAccept = () -> server.accept(listener, node);
                listener.register(server.selector, SelectionKey.OP_ACCEPT, onAccept);
            }
        } catch (final IOException e) {
            server.closeAll();
            throw e;
        }
        server.thread.start();
        return server;
    }

    /** {@return the address of each node, {@code host:port}, in the order of the nodes} */
    public List<String> addresses() {
        return listeners.stream()
                .map(listener -> "127.0.0.1:" + listener.socket().getLocalPort())
                .toList();
    }

    /** Closes ports and connections. */
    @Override
    public void close() {
        thread.close();
    }

    private void run() {
        try {
            while (!thread.isClosing()) {
                if (pollsLeft == 0) {
                    selector.select(onReady);
                } else if (selector.selectNow(onReady) == 0) {
                    pollsLeft--;
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            closeAll();
        }
    }

    private void ready(final SelectionKey key) {
        if (!(key.attachment() instanceof TcpConnection connection)) {
            ((Runnable) key.attachment()).run();
            return;
        }
        try {
            if (connection.ready()) {
                pollsLeft = connection.isPolling() ? POLLS : 0;
            } else {
                drop(connection);
            }
        } catch (final IOException e) {
            drop(connection);
        }
    }

    private void accept(final ServerSocketChannel listener, final Function<FramedSocket, TcpConnection> node) {
        try {
            final SocketChannel accepted = listener.accept();
            if (accepted != null) {
                final FramedSocket socket = new FramedSocket(accepted, selector);
                final TcpConnection connection = node.apply(socket);
                socket.key().attach(connection);
                connections.add(connection);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot accept", e);
        }
    }

    private void drop(final TcpConnection connection) {
        connections.remove(connection);
        try {
            connection.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close a connection", e);
        }
    }

    private void closeAll() {
        try {
            for (final TcpConnection connection : connections) {
                connection.close();
            }
            for (final ServerSocketChannel listener : listeners) {
                listener.close();
            }
            selector.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close", e);
        }
    }
}
