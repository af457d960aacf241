package io.quorate.transport.inprocess;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.time.Env;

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
}
