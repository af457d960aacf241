package io.quorate.etcd.internal;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.quorate.internal.libraries.Thrown;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One request. Finds out how far it got, to tell one that was lost from one that was never sent. */
final class UnaryCall<R> extends ClientCall.Listener<R> {

    private static final String NOT_CONNECTED = "not connected";

    private final EtcdMember member;
    private final End<R> reply;
    private final Trace trace = new Trace();
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile boolean messageSent;
    private @Nullable R response;

    /** Receives the end of the request, once. */
    interface End<R> {
        void onReply(R response);

        void onFailure(Failed failed);
    }

    UnaryCall(final EtcdMember member, final End<R> reply) {
        this.member = member;
        this.reply = reply;
    }

    /**
     * Sends the request.
     *
     * @param mayWait whether to wait for a connection; otherwise the request fails if there is none
     */
    <Q> void start(
            final MethodDescriptor<Q, R> method,
            final Q request,
            final Metadata headers,
            final long timeoutNs,
            final boolean mayWait) {
        final ClientCall<Q, R> call = member.channel()
                .newCall(
                        method,
                        CallOptions.DEFAULT
                                .withDeadlineAfter(timeoutNs, TimeUnit.NANOSECONDS)
                                .withStreamTracerFactory(trace));
        try {
            call.start(this, headers);
            if (trace.waits && !mayWait) {
                call.cancel(NOT_CONNECTED, null);
                return;
            }
            // Two, although one is expected: then the status arrives without another request.
            call.request(2);
            messageSent = true;
            call.sendMessage(request);
            call.halfClose();
        } catch (final RuntimeException e) {
            call.cancel("the request could not be sent", e);
            fail(new Failed(
                    messageSent ? EtcdFailure.IN_DOUBT : EtcdFailure.NOT_SENT,
                    "the request could not be sent: " + Thrown.text(e)));
        }
    }

    @Override
    public void onMessage(final R message) {
        response = message;
    }

    @Override
    public void onClose(final Status status, final Metadata trailers) {
        final R received = response;
        if (status.isOk() && received != null) {
            if (ended.compareAndSet(false, true)) {
                reply.onReply(received);
            }
            return;
        }
        if (trace.answered) {
            fail(refused(status));
        } else {
            final boolean silence = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
            fail(new Failed(ofThisSide(status), silence ? Failed.SILENCE.message() : Texts.of(status)));
        }
    }

    private void fail(final Failed failed) {
        if (ended.compareAndSet(false, true)) {
            reply.onFailure(failed);
        }
    }

    private Failed refused(final Status status) {
        final Refusal refusal = Refusal.of(status);
        final String text = Texts.of(status);
        member.onRefusal(refusal);
        return switch (refusal) {
            case NO_LEADER, BAD_TOKEN, NO_RIGHT, NEEDS_NO_LOGIN -> new Failed(EtcdFailure.REFUSED, refusal, text);
            // Like a member that is down, it says nothing about the request, and another member may take it.
            case LEARNER -> new Failed(EtcdFailure.NOT_SENT, refusal, "only a learner is connected: " + text);
            case NO_SPACE ->
                new Failed(
                        EtcdFailure.IN_DOUBT,
                        refusal,
                        text
                                + ", though the write may have been applied: compact and defragment etcd, then disarm its alarm");
            case OTHER -> new Failed(ofServer(status), text);
        };
    }

    private static EtcdFailure ofServer(final Status status) {
        return switch (status.getCode()) {
            case INVALID_ARGUMENT,
                    OUT_OF_RANGE,
                    FAILED_PRECONDITION,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    UNIMPLEMENTED -> EtcdFailure.REFUSED;
            case RESOURCE_EXHAUSTED -> EtcdFailure.OVERLOADED;
            case DEADLINE_EXCEEDED -> EtcdFailure.TIMEOUT;
            default ->
                // etcd answers so if it has waited in vain for its peers.
                String.valueOf(status.getDescription()).contains("timed out")
                        ? EtcdFailure.TIMEOUT
                        : EtcdFailure.IN_DOUBT;
        };
    }

    private EtcdFailure ofThisSide(final Status status) {
        if (member.channel().isShutdown()) {
            return EtcdFailure.CLOSED;
        }
        final boolean lostBefore = status.getCode() == Status.Code.UNAVAILABLE && !trace.headersSent;
        if (!messageSent || !trace.streamCreated || lostBefore) {
            return EtcdFailure.NOT_SENT;
        }
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED ? EtcdFailure.TIMEOUT : EtcdFailure.IN_DOUBT;
    }

    /** What gRPC does with the request. Written by the thread that does it, read after the call has closed. */
    private static final class Trace extends ClientStreamTracer.Factory {
        private volatile boolean waits;
        private volatile boolean streamCreated;
        private volatile boolean headersSent;
        private volatile boolean answered;

        @Override
        public ClientStreamTracer newClientStreamTracer(
                final ClientStreamTracer.StreamInfo info, final Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void createPendingStream() {
                    waits = true;
                }

                @Override
                public void streamCreated(final Attributes transport, final Metadata sent) {
                    streamCreated = true;
                }

                @Override
                public void outboundHeaders() {
                    headersSent = true;
                }

                @Override
                public void inboundTrailers(final Metadata trailers) {
                    answered = true;
                }
            };
        }
    }
}
