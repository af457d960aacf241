package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.internal.ReplyRun;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Ends the calls of a stream, each exactly once, and keeps the number of requests at the node within the node's limit. Further requests wait on
 * this side, where they do not load the node.
 *
 * <p><b>Threads.</b> Any thread may end a call. Only the loop that writes frames counts requests in.
 */
final class OpenCalls {
    /** Number of requests that a node accepts at a time, if it does not say. */
    static final int USUAL_OPERATIONS = 1_024;

    static final Failure RETIRED =
            Failure.notSent(ReplicaListener.CODE_DISCONNECTED, "the connection was closed before the request was sent");

    private static final Failure CANCELLED =
            Failure.maybeApplied(ReplicaListener.CODE_CANCELLED, "cancelled by the caller");

    private final GrpcConnection connection;
    private final StreamCalls calls;
    private final Runnable flush;
    private final AtomicInteger atNode = new AtomicInteger();
    private volatile int maxAtNode = USUAL_OPERATIONS;
    /** Whether requests wait until the node has answered others. */
    private volatile boolean held;

    /**
     * Creates the bookkeeping of one stream.
     *
     * @param flush requests a drain of the queue
     */
    OpenCalls(final GrpcConnection connection, final StreamCalls calls, final Runnable flush) {
        this.connection = connection;
        this.calls = calls;
        this.flush = flush;
    }

    /** Sets the node's limit. */
    void limit(final int operations) {
        maxAtNode = operations;
    }

    /** Whether the node's limit is reached. The next answer then resumes the drain. */
    boolean isNodeFull() {
        if (atNode.get() < maxAtNode) {
            return false;
        }
        held = true;
        // An answer may have arrived before this flag was visible.
        return atNode.get() >= maxAtNode;
    }

    boolean isHeld() {
        return held;
    }

    /** Makes the next answer request a drain, because nothing else will. */
    void hold() {
        held = true;
    }

    /** Marks a call as passed to the node; false if it ended meanwhile. */
    boolean enterNode(final StreamCall place, final long state) {
        // Count first, because the answer can arrive at once.
        atNode.incrementAndGet();
        if (place.move(state, StreamCall.WRITTEN)) {
            return true;
        }
        atNode.decrementAndGet();
        return false;
    }

    /** Claims the call that an answer belongs to; false if its callback has already been made. */
    boolean answered(final StreamCall place, final long state) {
        if (!place.move(state, StreamCall.FREE)) {
            return false;
        }
        leaveNode();
        return true;
    }

    /** Records that the node has one request fewer, or that its answer is no longer needed. */
    private void leaveNode() {
        atNode.decrementAndGet();
        if (held) {
            held = false;
            flush.run();
        }
    }

    /** Cancels a read. */
    void cancel(final long correlationId) {
        for (int i = 0; i < calls.made(); i++) {
            final StreamCall place = calls.place(i);
            if (place == null) {
                continue;
            }
            final long state = place.state();
            if (StreamCall.isOpen(state) && place.correlationId() == correlationId && !place.isStore()) {
                cancel(place, state);
                return;
            }
        }
    }

    private void cancel(final StreamCall place, final long state) {
        if (StreamCall.stage(state) != StreamCall.WRITTEN) {
            end(place, state, CANCELLED);
        } else if (place.move(state, StreamCall.CANCEL_IN_QUEUE)) {
            leaveNode();
            final long correlationId = place.correlationId();
            place.noteCancel(StreamCall.callId(state));
            calls.enqueue(place);
            flush.run();
            fail(correlationId, CANCELLED);
        }
    }

    /** Fails all open calls. */
    void abandon(final Failure failure) {
        for (int i = 0; i < calls.made(); i++) {
            final StreamCall place = calls.place(i);
            if (place == null) {
                continue;
            }
            final long state = place.state();
            if (StreamCall.isOpen(state)) {
                end(place, state, failure);
            }
        }
    }

    /** Fails a call. A request that was never in a frame was surely not sent. */
    void end(final StreamCall place, final long state, final Failure failure) {
        final long correlationId = place.correlationId();
        final boolean written = StreamCall.stage(state) == StreamCall.WRITTEN;
        // Before the call ends, because its callback must not be lost if memory runs out.
        final Failure told = written ? failure.inDoubt() : failure.unsent();
        if (written) {
            if (answered(place, state)) {
                give(place);
                fail(correlationId, told);
            }
        } else if (place.move(state, StreamCall.ENDED_IN_QUEUE)) {
            fail(correlationId, told);
        } else {
            // It has been written or has ended meanwhile.
            final long now = place.state();
            if (StreamCall.callId(now) == StreamCall.callId(state) && StreamCall.isOpen(now)) {
                end(place, now, failure);
            }
        }
    }

    /** Makes the callback of a call that the caller has ended. */
    void fail(final long correlationId, final Failure failure) {
        connection.callbackDue();
        // Release first, because the callback may send again.
        connection.calls().release();
        connection.tellFailure(correlationId, failure);
    }

    /** Delivers an answer, as part of its frame's callback. */
    void reply(final long correlationId, final ReplyFrameReader reply, final @Nullable ReplyRun run) {
        connection.calls().release();
        if (run == null || !run.take(correlationId, reply)) {
            connection.tellReplyInside(correlationId, reply);
        }
    }

    /** Reserves the bytes of a request's value. If the limit is reached, releases the place and returns false. */
    boolean countValue(final StreamCall place, final ReplicaRequest request) {
        if (!connection.calls().acquireBytes(request.valueLength())) {
            calls.give(place);
            return false;
        }
        place.countedBytes(request.valueLength());
        return true;
    }

    /** Releases a place that is not in the queue and has no owner, with the bytes counted for it. */
    void give(final StreamCall place) {
        connection.calls().releaseBytes(place.countedBytes());
        place.countedBytes(0);
        calls.give(place);
    }

    /** Whether any place is in use. */
    boolean isIdle() {
        for (int i = 0; i < calls.made(); i++) {
            final StreamCall place = calls.place(i);
            if (place != null && StreamCall.stage(place.state()) != StreamCall.FREE) {
                return false;
            }
        }
        return true;
    }
}
