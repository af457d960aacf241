package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;

/**
 * A quorum protocol as a pure state machine: the same state and event always give the same effects.
 *
 * <p><b>Threads.</b> Stateless: everything mutable is in the {@link OperationState}. The driver delivers the events of one operation one at a
 * time, and sets {@link OperationState#nowNs(long)} before every call.
 *
 * <p><b>Allocation.</b> None in steady state; see {@link OperationState}.
 *
 * <p><b>Guarantee.</b> Calls {@link Effects#decide} exactly once, and then {@link Effects#retire} exactly once, when the last send has ended. Do
 * not call the machine again for a retired operation.
 */
public interface QuorumMachine {

    /**
     * Fate of a send, in addition to those of {@link io.quorate.transport.ReplicaListener}: nothing was sent, because of backpressure or because
     * the node is still connecting. Does not count as a send; retried until the deadline.
     */
    int NOT_YET = -1;

    /**
     * {@return the fate of a failed send for {@link #onFailure}} Waiting uses no attempt: neither in a connection's
     * queue, nor for a node that lacks data.
     *
     * @param fate as the transport reported it
     * @param code as the transport reported it
     */
    static int fateOf(final int fate, final int code) {
        final boolean lacksData = code == ReplicaListener.CODE_NO_VOTE && fate != ReplicaListener.MAYBE_APPLIED;
        final boolean wasQueued = code == ReplicaListener.CODE_OVERLOADED && fate == ReplicaListener.NOT_SENT;
        return lacksData || wasQueued ? NOT_YET : fate;
    }

    /**
     * Starts the operation.
     *
     * @param op the operation, freshly reset
     * @param out receives the effects
     */
    void begin(OperationState op, Effects out);

    /**
     * Starts an undecided operation again after the ring has changed and the driver has called {@link OperationState#restart}.
     *
     * @param op the operation, with the replicas of the new ring
     * @param out receives the effects
     */
    void onRing(OperationState op, Effects out);

    /**
     * Handles a replica's reply.
     *
     * @param op the operation
     * @param replica index in the preference list
     * @param attempt number that {@link Effects#send} was given
     * @param reply the reply; valid only during this call
     * @param out receives the effects
     */
    void onReply(OperationState op, int replica, int attempt, ReplicaReply reply, Effects out);

    /**
     * Handles a send that ended without an answer.
     *
     * @param op the operation
     * @param replica index in the preference list
     * @param attempt number that {@link Effects#send} was given
     * @param fate one of the fates of {@link io.quorate.transport.ReplicaListener}
     * @param out receives the effects
     */
    void onFailure(OperationState op, int replica, int attempt, int fate, Effects out);

    /**
     * Handles a tick. It may be one requested by {@link Effects#wakeAt} or any other.
     *
     * @param op the operation
     * @param out receives the effects
     */
    void onTick(OperationState op, Effects out);
}
