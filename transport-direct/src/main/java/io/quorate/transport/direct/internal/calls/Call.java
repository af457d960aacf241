package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A reusable place for one request. Calls link to each other by index, and stages are numbers, because the garbage
 * collector makes every store of a reference dear.
 */
final class Call {

    static final int NONE = -1;

    static final byte FREE = 0;
    /** The node cannot have the whole request yet. */
    static final byte QUEUED = 1;
    /** The node may have it. */
    static final byte SENT = 2;
    /** It will never be sent, and waits for the event loop to say so. */
    static final byte REFUSED = 3;

    final int index;
    /** The index in the low half, and above it how often this place was used. So a late answer finds no call. */
    long id;
    /** The next call of the queue or free list that this one is in. */
    int next = NONE;

    byte stage;
    byte kind;
    long correlationId;
    long deadlineNs;
    long silenceNs;
    long finalDeadlineNs;
    /** The length of its entry, or of its large frame. */
    int length;

    @Nullable
    ByteBuffer largeFrame;

    @Nullable
    Failure refusal;

    Call(final int index) {
        this.index = index;
        this.id = index;
    }

    void begin(final long newCorrelationId, final ReplicaRequest request, final long newDeadlineNs) {
        kind = request.kind();
        correlationId = newCorrelationId;
        deadlineNs = newDeadlineNs;
        silenceNs = request.silenceNs();
        finalDeadlineNs = silenceNs == 0 ? newDeadlineNs : request.finalDeadlineNs();
    }

    /** The time that the node gets for the request, in whole microseconds, rounded up; 0 or less if it is over. */
    long timeoutUs(final long nowNs) {
        return (finalDeadlineNs - nowNs + 999) / 1_000;
    }
}
