package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.SoftDeadline;

/**
 * The deadline of a send. It can move if the node is never silent for long, see {@link ReplicaRequest#silenceNs()}.
 *
 * @param deadlineNs the deadline if the node is silent
 * @param silenceNs how long the node may be silent after that; 0 if the deadline is final
 * @param latestNs the hard deadline; unused if {@code silenceNs} is 0
 */
record SendDeadline(long deadlineNs, long silenceNs, long latestNs) {
    static SendDeadline of(final ReplicaRequest request, final long deadlineNs) {
        return new SendDeadline(deadlineNs, request.silenceNs(), request.finalDeadlineNs());
    }

    /** The deadline, given that the node was last heard at {@code heardNs}. */
    long endNs(final long heardNs) {
        return SoftDeadline.endNs(deadlineNs, silenceNs, latestNs, heardNs);
    }

    /** The hard deadline. */
    long finalNs() {
        return silenceNs == 0 ? deadlineNs : latestNs;
    }
}
