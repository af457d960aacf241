package io.quorate.transport.internal;

import io.quorate.transport.ReplicaRequest;

/** The rule of {@link ReplicaRequest#silenceNs()}: a deadline moves while the node is never silent for long. */
public final class SoftDeadline {

    /** A silence that no operation outlasts, and that can be added to an instant. */
    public static final long ANY_SILENCE_NS = Long.MAX_VALUE / 4;

    private SoftDeadline() {}

    /** When a send ends on a connection that does not track when it last heard the node. */
    public static long endIfSilentNs(final ReplicaRequest request, final long deadlineNs) {
        return request.silenceNs() == ANY_SILENCE_NS ? request.finalDeadlineNs() : deadlineNs;
    }

    /** When a send ends, given that the node was last heard at {@code heardNs}. */
    public static long endNs(final long deadlineNs, final long silenceNs, final long latestNs, final long heardNs) {
        final long silentNs = heardNs + silenceNs;
        if (silenceNs == 0 || silentNs - deadlineNs <= 0) {
            return deadlineNs;
        }
        return silentNs - latestNs < 0 ? silentNs : latestNs;
    }
}
