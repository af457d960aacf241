package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;

/** What the error of an operation tells, besides the state of its machine. Valid only on the shard of its slot. */
interface OperationFacts {

    OperationType operation();

    OutgoingRequest request();

    int replicaCount();

    /** Whether the operation is still queued for the send window, and so has sent nothing. */
    boolean isQueued();

    /** Whether it has waited for the send window in vain. */
    boolean isShed();

    Node node(int replica);

    LastFailures failures();

    /** When it was called. */
    long beginNs();

    long elapsedNs();

    /** This client's wall clock. */
    long wallMs();
}
