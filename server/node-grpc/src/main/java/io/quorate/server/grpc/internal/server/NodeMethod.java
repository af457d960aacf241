package io.quorate.server.grpc.internal.server;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;

/** Maps one gRPC method to the node: decodes its request, and encodes the node's answer. */
interface NodeMethod<Q, M> {
    NodeRequest request(Q message);

    /**
     * Creates the response.
     *
     * @throws BadAnswerException if the answer cannot be expressed in this method's response
     */
    M response(Q message, NodeReply reply) throws BadAnswerException;
}
