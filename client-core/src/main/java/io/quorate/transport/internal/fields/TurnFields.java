package io.quorate.transport.internal.fields;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.concurrent.TimeUnit;

/**
 * The fields of a {@link ReplicaRequest#QUEUED_PREPARE}. The wire has no free ones, so they share the writer ids of request and reply.
 * {@code proto/STREAM.md} has the layout.
 */
public final class TurnFields {

    /** The writer of a reported promise that only says that others queue for the key. No ballot has it. */
    public static final long TURNED_AWAY = -2;

    /** The replica has promised the request's ballot. */
    public static final int PROMISED = 1;

    /** The request has waited, or others wait behind it. */
    public static final int SHARED = 1 << 1;

    /** The key has no queue for now. */
    public static final int CLOSED = 1 << 2;

    /** The queue has no free place. */
    public static final int FULL = 1 << 3;

    /** In the writer id of a withdrawal: the client still takes a turn that has begun. */
    public static final long ONLY_IF_WAITING = 1;

    /** How long a queue stays closed after a writer that does not queue. */
    public static final long CLOSED_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long LIMIT_MASK = 0xFFFF;
    private static final long LONGEST_TURN_MS = 2_000;

    private TurnFields() {}

    /** Adds to a ballot how long others have to wait for its accept. */
    public static long withTurnLimit(final long writerId, final long limitNs) {
        return ballotOf(writerId) | Math.min(TimeUnit.NANOSECONDS.toMillis(limitNs), LONGEST_TURN_MS);
    }

    public static long turnLimitNs(final long writerId) {
        return TimeUnit.MILLISECONDS.toNanos(Math.min(writerId & LIMIT_MASK, LONGEST_TURN_MS));
    }

    public static long ballotOf(final long writerId) {
        return writerId & ~LIMIT_MASK;
    }

    /** The writer id of a reply. */
    public static long answer(final int marks, final long heldNs) {
        return Math.min(TimeUnit.NANOSECONDS.toMicros(heldNs), Integer.MAX_VALUE) << Integer.SIZE | marks;
    }

    public static int marksOf(final ReplicaReply reply) {
        return (int) reply.writerId();
    }

    /** The part of a reply's time in which its request was not held. */
    public static long withoutHold(final ReplicaReply reply, final long replyNs) {
        return Math.max(0, replyNs - TimeUnit.MICROSECONDS.toNanos(reply.writerId() >>> Integer.SIZE));
    }
}
