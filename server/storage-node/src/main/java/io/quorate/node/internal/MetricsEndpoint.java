package io.quorate.node.internal;

import io.quorate.node.NodeMeter;
import io.quorate.node.StorageNode;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the metrics and the health of a node over HTTP: {@code /metrics}, {@code /livez} and {@code /readyz}. The
 * implementation is found by {@link ServiceLoader}, so that programs work without it.
 *
 * <p><b>Threads.</b> Thread-safe; starting and stopping block.
 */
public interface MetricsEndpoint {
    /**
     * Finds the implementation in the class path.
     *
     * @return the endpoint
     * @throws IllegalStateException if there is none
     */
    static MetricsEndpoint find() {
        return ServiceLoader.load(MetricsEndpoint.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "nothing on the class path can serve metrics: add io.quorate:quorate-node-metrics"));
    }

    /**
     * Starts to serve.
     *
     * @param listen {@code host:port}; port 0 picks a free one
     * @param node the node; its requests are timed from now on
     * @param more further meters, such as those of the node's server
     * @param notReady tells why the node should get no traffic now, or null if it should
     * @return the running server
     * @throws IOException if the host is unknown or the port cannot be bound
     */
    Running start(String listen, StorageNode node, List<NodeMeter> more, Supplier<@Nullable String> notReady)
            throws IOException;

    /** A running server. */
    interface Running extends AutoCloseable {
        /** {@return the address that it listens on, with the actual port} */
        String address();

        /** Stops serving. Idempotent. */
        @Override
        void close();
    }
}
