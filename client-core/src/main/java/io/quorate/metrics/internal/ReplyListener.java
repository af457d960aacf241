package io.quorate.metrics.internal;

import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;

/**
 * A {@link ClientListener} that also receives each replica's reply latency, for example to find the replica behind tail latency. Set it as the
 * client's listener.
 *
 * <p>Covers all sends of gets, puts and deletes: reads and write-backs of a get, both rounds of a linearizable put, retries, and sends from
 * before an operation moved to another ring. Excludes read repairs, ring refreshes and probes.
 *
 * <p><b>Threads.</b> As {@link ClientListener}, but calls for the same operation never overlap.
 *
 * <p><b>Units.</b> Names that end in {@code Ns} are nanoseconds. The client reads its clock once per event, so sends or replies that it handles
 * together have the same time.
 *
 * <p><b>Allocation.</b> The client allocates nothing for these events. Other listeners do not pay for them.
 *
 * <p><b>Guarantee.</b> Each send, accepted or not, ends in exactly one {@link #onReply} or {@link #onNoReply}. The exception: if too many
 * decided operations wait for late replies, the client stops waiting for the oldest ({@link Counter#DISOWNED}), and reports nothing more about
 * it.
 */
public interface ReplyListener extends ClientListener {

    /**
     * A node answered a send, in time or late. Called before any event that this reply triggers.
     *
     * @param node member name
     * @param operation kind of operation
     * @param request kind of request, one of the constants of {@link io.quorate.transport.ReplicaRequest}
     * @param latencyNs time since the send
     */
    default void onReply(final String node, final OperationKind operation, final byte request, final long latencyNs) {}

    /**
     * A send ended without a valid reply, or the transport did not accept it.
     *
     * @param node member name
     * @param operation kind of operation
     * @param request kind of request, one of the constants of {@link io.quorate.transport.ReplicaRequest}
     * @param code failure code, one of the constants of {@link io.quorate.transport.ReplicaListener}
     */
    default void onNoReply(final String node, final OperationKind operation, final byte request, final int code) {}

    /**
     * The last send of a successful operation has ended. With a quorum of k, the k-th reply decided the operation: the slowest one inside the
     * quorum. With several rounds, it is the reply that completed the last round.
     *
     * @param operation kind of operation
     * @param decider member name of the node whose reply decided
     * @param decidedNs time from the operation's start to that reply
     * @param last member name of the node that answered last, possibly the same
     * @param lastNs time from the operation's start to that reply, at least {@code decidedNs}
     * @param complete whether every send was answered; if not, some node may be slower than {@code last}
     */
    default void onReplies(
            final OperationKind operation,
            final String decider,
            final long decidedNs,
            final String last,
            final long lastNs,
            final boolean complete) {}

    /**
     * Whether {@link #onReply} and {@link #onNoReply} also get the sends of operations on atomic keys. The client asks once. The time of a
     * queued prepare includes its wait for its turn.
     *
     * @return false by default, since a listener may not know these kinds of requests
     * @since 0.7.0
     */
    default boolean hearsAtomicKeys() {
        return false;
    }
}
