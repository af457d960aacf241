package io.quorate.transport.inprocess;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import java.util.List;

/**
 * Creates the storage engines of an {@link EmbeddedCluster}.
 *
 * <p><b>Threads.</b> Called on the thread that starts a node. <b>Ownership.</b> A node closes its engine when it crashes, possibly with requests
 * in flight. The engine then leaves them unanswered.
 */
@FunctionalInterface
public interface EngineFactory {
    /**
     * Creates the engine of a node that is starting.
     *
     * @param config the node, on its first start or a restart
     * @param env the cluster's clock and random numbers
     * @return the engine
     */
    StorageEngine open(NodeConfig config, Env env);

    /**
     * Creates the engine of a node that is alone in its ring and has the default settings. A cluster never calls this method.
     *
     * @param node the node
     * @param env the clock and random numbers
     * @return the engine
     * @deprecated use {@link #open(NodeConfig, Env)}, which tells the engine the ring's hash
     */
    @Deprecated
    default StorageEngine open(final NodeDescriptor node, final Env env) {
        return open(NodeConfig.of(node.name(), List.of(node)), env);
    }
}
