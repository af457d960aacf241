package io.quorate.serving.internal.access;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.transport.ReplicaRequest;

/** Handles the requests of a server: normally {@link io.quorate.node.StorageNode#handle}. */
@FunctionalInterface
public interface NodeHandler {
    void handle(ReplicaRequest request, NodeReply reply, ReplySink sink);
}
