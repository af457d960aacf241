package io.quorate.transport;

import io.quorate.ring.NodeDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects a client to nodes: opens one {@link ReplicaConnection} per node and owns the I/O threads.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks, except {@link #close()}, which waits a bounded time.
 *
 * <p><b>Errors.</b> {@link #open} does not fail if a node is unreachable; the listener is told the state.
 *
 * <p><b>Guarantee.</b> When {@link #close()} returns, every accepted send has had its callback, and no callback follows.
 */
public interface Transport extends AutoCloseable {

    /**
     * Creates the connection to a node, without dialling: {@link ReplicaConnection#connect()} does that, on the transport's own threads.
     *
     * @param node the node; its {@link NodeDescriptor#address()} is resolved again on every dial
     * @param listener receives states, replies and failures, never before {@link ReplicaConnection#connect()} is called
     * @return the connection, not yet connected
     */
    ReplicaConnection open(NodeDescriptor node, ReplicaListener listener);

    /**
     * Whether this transport needs the calling thread to make progress. The client refuses blocking calls there.
     *
     * @return true on a transport thread
     */
    boolean onTransportThread();

    /** {@return the port of a seed that is given without one; 0 if seeds need a port} */
    default int defaultPort() {
        return 0;
    }

    /** {@return the servers for a client that was given none; empty if this transport knows none} */
    default List<String> defaultSeeds() {
        return List.of();
    }

    /** {@return the limit of this transport's dials, which its client keeps in line with its own; null if there is none} */
    default @Nullable DialTimeout dialTimeout() {
        return null;
    }

    /**
     * Whether connections are encrypted. If a client's URL asks for TLS, the client refuses {@link Encryption#NONE}, and
     * warns of {@link Encryption#UNKNOWN}. A transport that wraps another should pass the call on.
     *
     * @return the same answer every time
     */
    default Encryption encryption() {
        return Encryption.UNKNOWN;
    }

    /**
     * Gives access to an optional interface of this transport. A transport that wraps another should pass the call on:
     * the client then runs its operations on the event loops of the direct transport, which is faster.
     *
     * @param <T> the interface
     * @param type its class
     * @return null if the transport does not have it
     */
    default <T> @Nullable T unwrap(final Class<T> type) {
        return null;
    }

    /** Closes every connection, fails pending sends, and stops the threads. Idempotent. */
    @Override
    void close();
}
