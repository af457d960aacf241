package io.quorate.transport.grpc.internal.client;

import com.google.protobuf.ByteString;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.internal.net.PeerText;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.grpc.internal.client.message.Answers;
import io.quorate.transport.grpc.internal.client.message.CallTrace;
import io.quorate.transport.grpc.internal.client.message.StatusMapping;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;
import io.quorate.transport.grpc.internal.wire.Failure;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request as one gRPC call, with exactly one callback.
 *
 * <p>gRPC calls the listener methods one at a time, usually on the event loop; {@link #cancel} and {@link #abandon} run on any thread. The first
 * thread to set {@code done} makes the callback; all others find the call ended.
 */
final class UnaryCall<M> extends ClientCall.Listener<M> implements PendingCall {
    private static final VarHandle DONE = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "done", VarHandle.class, UnaryCall.class, boolean.class);
    private static final Logger LOG = LoggerFactory.getLogger(UnaryCall.class);
    private static final String ABANDONED = "the connection was closed on this side";
    private static final String OVERDUE = "no answer by the deadline";
    private static final String CANCELLED = "cancelled by the caller";
    private static final Failure EXPIRED = Failure.maybeApplied(ReplicaListener.CODE_DEADLINE, OVERDUE);
    private static final Failure UNREADABLE =
            Failure.maybeApplied(ReplicaListener.CODE_UNKNOWN, "the end of the call could not be read");

    private final GrpcConnection connection;
    private final UnarySession session;
    private final long correlationId;
    private final SendDeadline deadline;
    private final long sentTimestamp;
    private final boolean cancellable;
    private final ByteString value;
    private final Answers.Reader<M> reader;
    private final CallTrace trace = new CallTrace();
    private int slot;

    private volatile boolean starting;
    private volatile @Nullable ClientCall<?, M> call;
    private volatile boolean cancelled;
    private volatile boolean overdue;

    @SuppressWarnings("unused") // written through DONE
    private volatile boolean done;

    private @Nullable M answer;
    private boolean answeredTwice;

    UnaryCall(
            final GrpcConnection connection,
            final UnarySession session,
            final long correlationId,
            final SendDeadline deadline,
            final long sentTimestamp,
            final boolean cancellable,
            final ByteString value,
            final Answers.Reader<M> reader) {
        this.connection = connection;
        this.session = session;
        this.correlationId = correlationId;
        this.deadline = deadline;
        this.sentTimestamp = sentTimestamp;
        this.cancellable = cancellable;
        this.value = value;
        this.reader = reader;
    }

    /** Sends the request with these headers. */
    <Q> void start(final ClientCall<Q, M> newCall, final Metadata headers, final Q request) {
        starting = true;
        if (done) {
            return;
        }
        try {
            trace.starting();
            try {
                newCall.start(this, headers);
            } finally {
                CallTrace.started();
            }
            // Ask for two messages, although one is expected: then the status arrives without another request.
            newCall.request(2);
            newCall.sendMessage(request);
            newCall.halfClose();
        } catch (final Throwable e) {
            newCall.cancel("the request could not be sent", e);
            fail(Failure.maybeApplied(
                    ReplicaListener.CODE_UNKNOWN, PeerText.clean("the request could not be sent: " + e)));
        }
        // Only now may other threads cancel it: gRPC leaks the buffer of a request that is cancelled before it was
        // passed on completely.
        call = newCall;
        if (overdue) {
            newCall.cancel(OVERDUE, null);
        }
        if (done) {
            // Abandoned during the start, when there may have been nothing to cancel yet.
            newCall.cancel(ABANDONED, null);
        }
    }

    /** Ends the call without sending it. */
    void fail(final Failure failure) {
        if (claim()) {
            connection.tellFailure(correlationId, failure);
        }
    }

    @Override
    public void setSlot(final int newSlot) {
        slot = newSlot;
    }

    @Override
    public long correlationId() {
        return correlationId;
    }

    SendDeadline deadline() {
        return deadline;
    }

    @Override
    public long deadlineNs(final long heardNs) {
        return deadline.endNs(heardNs);
    }

    @Override
    public void expire() {
        if (overdue) {
            // gRPC has lost the call, which happens if it runs out of memory while reporting the end.
            fail(EXPIRED);
            return;
        }
        overdue = true;
        final ClientCall<?, M> started = call;
        if (started != null) {
            started.cancel(OVERDUE, null);
        }
    }

    @Override
    public void cancel() {
        final ClientCall<?, M> started = call;
        if (cancellable && started != null) {
            cancelled = true;
            started.cancel(CANCELLED, null);
        }
    }

    @Override
    public void abandon(final Failure failure) {
        if (!claim()) {
            return;
        }
        // A call that has not started yet will see that it is done.
        connection.tellFailure(correlationId, starting ? failure : failure.unsent());
        final ClientCall<?, M> started = call;
        if (started != null) {
            started.cancel(ABANDONED, null);
        }
    }

    @Override
    public void onMessage(final M message) {
        answeredTwice = answer != null;
        answer = message;
    }

    @Override
    public void onClose(final Status told, final Metadata trailers) {
        if (!claim()) {
            return;
        }
        @Nullable Failure failure;
        @Nullable ReplyFields reply = null;
        try {
            final Status status = endedAtDeadline(told) ? Status.DEADLINE_EXCEEDED : told;
            noteSigns(status);
            if (status.isOk()) {
                reply = new ReplyFields();
                failure = read(reply);
            } else {
                failure = StatusMapping.failureOf(status, trailers, trace, value, cancelled);
            }
        } catch (final Throwable e) {
            FaultLog.error(LOG, "the end of a call could not be read", e);
            failure = UNREADABLE;
        }
        if (failure == null && reply != null) {
            connection.tellReply(correlationId, reply);
        } else {
            connection.tellFailure(correlationId, failure == null ? UNREADABLE : failure);
        }
    }

    private void noteSigns(final Status status) {
        if (trace.trailersReceived()) {
            session.onSignOfLife();
        } else if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            session.onSilence();
        }
    }

    /** Whether the status is due to the deadline. Overdue calls end by a cancellation, from this side or, a moment earlier, from the server. */
    private boolean endedAtDeadline(final Status status) {
        return status.getCode() == Status.Code.CANCELLED
                && (overdue || (!cancelled && connection.nowNs() - deadline.finalNs() >= 0));
    }

    /** Reads the answer into {@code reply}; returns a failure if it is invalid, otherwise null. */
    private @Nullable Failure read(final ReplyFields reply) {
        final M message = answer;
        if (message == null || answeredTwice) {
            return Failure.maybeApplied(
                    ReplicaListener.CODE_PROTOCOL,
                    message == null ? "the server sent no response" : "the server sent two responses");
        }
        try {
            reader.read(message, session.peer(), sentTimestamp, reply);
            return null;
        } catch (final BadAnswerException e) {
            final Failure failure = e.failure();
            return new Failure(
                    failure.fate(), failure.code(), PeerText.clean(failure.detail(), value.asReadOnlyByteBuffer()));
        } catch (final RuntimeException e) {
            FaultLog.error(LOG, "a response could not be read", e);
            return Failure.maybeApplied(
                    ReplicaListener.CODE_PROTOCOL,
                    PeerText.clean("the response could not be read: " + e, value.asReadOnlyByteBuffer()));
        }
    }

    /**
     * Claims the callback: true for exactly one caller, which must make it. Releases the reservation first, because the callback may send again.
     */
    private boolean claim() {
        if (!DONE.compareAndSet(this, false, true)) {
            return false;
        }
        connection.callbackDue();
        connection.calls().releaseBytes(value.size());
        connection.calls().remove(slot);
        return true;
    }
}
