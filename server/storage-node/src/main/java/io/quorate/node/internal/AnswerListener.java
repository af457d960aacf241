package io.quorate.node.internal;

/**
 * Is told of each answer of a node, for metrics.
 *
 * <p><b>Threads.</b> Called concurrently, on the thread that answers. Must not block or throw.
 */
public interface AnswerListener {
    /**
     * The fate of a request that was answered. The other fates are constants of
     * {@link io.quorate.transport.ReplicaListener}.
     */
    int ANSWERED = 0;

    /**
     * The node has answered a request.
     *
     * @param kind kind of request, one of the constants of {@link io.quorate.transport.ReplicaRequest}
     * @param fate {@link #ANSWERED}, or why the request failed
     * @param ns time from the call of node to the answer, in nanoseconds
     */
    void onAnswer(byte kind, int fate, long ns);
}
