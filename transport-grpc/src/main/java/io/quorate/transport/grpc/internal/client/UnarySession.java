package io.quorate.transport.grpc.internal.client;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.PutRequest;
import io.quorate.proto.kvstore.PutResponse;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.v1.AtomicRequest;
import io.quorate.proto.v1.AtomicResponse;
import io.quorate.proto.v1.ReadVersionRequest;
import io.quorate.proto.v1.ReadVersionResponse;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.internal.client.message.Answers;
import io.quorate.transport.grpc.internal.client.message.CallTrace;
import io.quorate.transport.grpc.internal.client.message.PeerKind;
import io.quorate.transport.grpc.internal.client.message.Requests;
import io.quorate.transport.grpc.internal.client.message.TimeoutHeader;
import io.quorate.transport.grpc.internal.client.message.UnaryRequest;
import io.quorate.transport.grpc.internal.client.message.UnaryRequests;
import io.quorate.transport.grpc.internal.wire.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Sends every request as a unary call.
 *
 * <p>Refuses requests that the server cannot handle before anything is sent. For example, a repair of a server that stamps puts with its own
 * clock would turn an old value into the newest and destroy acknowledged writes.
 */
final class UnarySession implements Session {
    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withStreamTracerFactory(CallTrace.FACTORY);

    private final GrpcConnection connection;
    private final Channel channel;
    private final PeerKind peer;
    private final UnaryRequests requests;
    private final TimeoutHeader timeouts;
    private final int maxOutboundMessageBytes;
    private final SignsOfLife signsOfLife;
    /** The session to give up if the server is silent: this one, or the stream session that it belongs to. */
    private Session whole = this;

    UnarySession(
            final GrpcConnection connection, final ClientRuntime runtime, final Channel channel, final PeerKind peer) {
        final GrpcTransportOptions options = runtime.options();
        this.connection = connection;
        this.requests = runtime.unaryRequests();
        this.timeouts = runtime.timeouts();
        this.channel = channel;
        this.peer = peer;
        this.maxOutboundMessageBytes = options.maxOutboundMessageBytes();
        this.signsOfLife = new SignsOfLife(options);
    }

    @Override
    public PeerKind peer() {
        return peer;
    }

    @Override
    public void flush() {
        // Every call is already on its way, so there is nothing to do.
    }

    @Override
    public void full() {
        connection.expireBy(connection.nowNs() + CallTable.SECOND_LOOK_NS);
    }

    @Override
    public void cancel(final long correlationId) {
        connection.calls().cancel(correlationId);
    }

    @Override
    public void abandon(final Failure failure) {
        connection.calls().abandonAll(failure);
    }

    @Override
    public boolean retire() {
        // Every call ends by itself, and stays in the connection's table until then.
        return false;
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        return send(correlationId, request, SendDeadline.of(request, deadlineNs));
    }

    int send(final long correlationId, final ReplicaRequest request, final SendDeadline deadline) {
        switch (request.kind()) {
            case ReplicaRequest.READ -> read(correlationId, request, deadline);
            case ReplicaRequest.READ_VERSION -> readVersion(correlationId, request, deadline);
            case ReplicaRequest.STORE, ReplicaRequest.REPAIR -> {
                return store(correlationId, request, deadline);
            }
            case ReplicaRequest.PREPARE,
                    ReplicaRequest.ACCEPT,
                    ReplicaRequest.READ_PAIR,
                    ReplicaRequest.QUEUED_PREPARE,
                    ReplicaRequest.WITHDRAW -> {
                if (request.kind() == ReplicaRequest.ACCEPT) {
                    connection.onUnaryAccept(deadline.finalNs());
                }
                return atomic(correlationId, request, deadline);
            }
            case ReplicaRequest.RING_STATE ->
                start(
                        newCall(correlationId, request, deadline, ByteString.EMPTY, Answers::ringState),
                        KVStoreGrpc.getGetRingStateMethod(),
                        RingStateRequest.newBuilder()
                                .setWantFeatures(
                                        !peer.older() && (request.flags() & ReplicaRequest.FLAG_WANT_FEATURES) != 0)
                                .setWantSpace(!peer.older() && (request.flags() & ReplicaRequest.FLAG_WANT_SPACE) != 0)
                                .build());
            default ->
                newCall(correlationId, request, deadline, ByteString.EMPTY, Answers::ringState)
                        .fail(Failure.refused(
                                ReplicaListener.CODE_UNSUPPORTED,
                                "requests of kind " + request.kind() + " cannot be sent over gRPC"));
        }
        return ReplicaConnection.ACCEPTED;
    }

    private void read(final long correlationId, final ReplicaRequest request, final SendDeadline deadline) {
        final UnaryRequest outgoing = requests.of(request, peer.older());
        final UnaryCall<GetResponse> call = newCall(correlationId, request, deadline, ByteString.EMPTY, Answers::get);
        if (takesKey(outgoing, call)) {
            start(call, KVStoreGrpc.getGetMethod(), (GetRequest) outgoing.message());
        }
    }

    private void readVersion(final long correlationId, final ReplicaRequest request, final SendDeadline deadline) {
        final UnaryRequest outgoing = requests.of(request, peer.older());
        final UnaryCall<ReadVersionResponse> call =
                newCall(correlationId, request, deadline, ByteString.EMPTY, Answers::version);
        if (takes(Capabilities.READ_VERSION, "reads of versions", call)) {
            start(call, ReplicaGrpc.getReadVersionMethod(), (ReadVersionRequest) outgoing.message());
        }
    }

    private int store(final long correlationId, final ReplicaRequest request, final SendDeadline deadline) {
        final UnaryRequest outgoing = requests.of(request, peer.older());
        final UnaryCall<PutResponse> call = newCountedCall(correlationId, request, deadline, outgoing, Answers::put);
        if (call == null) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        if (request.kind() == ReplicaRequest.REPAIR && peer.stamping()) {
            call.fail(Failure.refused(
                    ReplicaListener.CODE_UNSUPPORTED,
                    "the server stamps on its own clock: a repair would make an old value the newest"));
            return ReplicaConnection.ACCEPTED;
        }
        final boolean fits = (!Requests.isTombstone(request) || takes(Capabilities.TOMBSTONE, "deletes", call))
                && takesKey(outgoing, call)
                && (!((PutRequest) outgoing.message()).hasRawValue()
                        || takes(Capabilities.BINARY, "a value that is not UTF-8", call));
        if (fits) {
            start(call, KVStoreGrpc.getPutMethod(), (PutRequest) outgoing.message());
        }
        return ReplicaConnection.ACCEPTED;
    }

    private int atomic(final long correlationId, final ReplicaRequest request, final SendDeadline deadline) {
        final UnaryRequest outgoing = requests.of(request, peer.older());
        final UnaryCall<AtomicResponse> call =
                newCountedCall(correlationId, request, deadline, outgoing, Answers::atomic);
        if (call == null) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        if (takes(Capabilities.QUORATE_NODE, "atomic keys", call)) {
            start(call, ReplicaGrpc.getAtomicMethod(), (AtomicRequest) outgoing.message());
        }
        return ReplicaConnection.ACCEPTED;
    }

    /** A call whose value counts as in flight; null if there is no capacity for it. */
    private <M> @Nullable UnaryCall<M> newCountedCall(
            final long correlationId,
            final ReplicaRequest request,
            final SendDeadline deadline,
            final UnaryRequest outgoing,
            final Answers.Reader<M> reader) {
        if (!connection.calls().acquireBytes(request.valueLength())) {
            return null;
        }
        try {
            return newCall(correlationId, request, deadline, outgoing.value(), reader);
        } catch (final Throwable e) {
            connection.calls().releaseBytes(request.valueLength());
            throw e;
        }
    }

    private boolean takesKey(final UnaryRequest outgoing, final UnaryCall<?> call) {
        return outgoing.isTextKey() || takes(Capabilities.BINARY, "a key that is not UTF-8", call);
    }

    private boolean takes(final long capability, final String what, final UnaryCall<?> call) {
        if (peer.can(capability)) {
            return true;
        }
        call.fail(Failure.refused(ReplicaListener.CODE_UNSUPPORTED, peer + " does not take " + what));
        return false;
    }

    private <M> UnaryCall<M> newCall(
            final long correlationId,
            final ReplicaRequest request,
            final SendDeadline deadline,
            final ByteString value,
            final Answers.Reader<M> reader) {
        final boolean cancellable = !ReplicaRequest.hasStoreReply(request.kind());
        final UnaryCall<M> call = new UnaryCall<>(
                connection, this, correlationId, deadline, request.timestamp(), cancellable, value, reader);
        connection.calls().add(call);
        return call;
    }

    /** Never throws, because the call is registered and owes a callback. */
    private <Q extends AbstractMessage, M> void start(
            final UnaryCall<M> call, final MethodDescriptor<Q, M> method, final Q request) {
        try {
            startUnsafely(call, method, request);
        } catch (final Throwable e) {
            call.fail(Failure.maybeApplied(ReplicaListener.CODE_UNKNOWN, "the request could not be sent: " + e));
        }
    }

    private <Q extends AbstractMessage, M> void startUnsafely(
            final UnaryCall<M> call, final MethodDescriptor<Q, M> method, final Q request) {
        final int sizeBytes = request.getSerializedSize();
        if (sizeBytes > maxOutboundMessageBytes) {
            call.fail(Failure.refused(
                    ReplicaListener.CODE_TOO_LARGE,
                    "the request has " + sizeBytes + " bytes, maxOutboundMessageBytes=" + maxOutboundMessageBytes));
            return;
        }
        final long remainingNs = call.deadline().finalNs() - connection.nowNs();
        if (remainingNs <= 0) {
            call.fail(Failure.notSent(ReplicaListener.CODE_DEADLINE, "the deadline had passed before the send"));
            return;
        }
        connection.expireBy(call.deadline().deadlineNs());
        call.start(newCall(method), timeouts.of(remainingNs), request);
    }

    /**
     * Creates a call outside the current gRPC context. If the caller is itself serving a gRPC call, the end of that call would otherwise cancel
     * this one, including stores still on their way to the last replicas.
     */
    private <Q, M> ClientCall<Q, M> newCall(final MethodDescriptor<Q, M> method) {
        final Context callers = Context.ROOT.attach();
        try {
            return channel.newCall(method, OPTIONS);
        } finally {
            Context.ROOT.detach(callers);
        }
    }

    /** Makes this a part of another session. Call it before the first send. */
    void partOf(final Session other) {
        whole = other;
    }

    SignsOfLife signsOfLife() {
        return signsOfLife;
    }

    /** Records an answer from the server. */
    void onSignOfLife() {
        signsOfLife.seen();
    }

    /** Records a call that timed out. */
    void onSilence() {
        connection.missed();
        final String silence = signsOfLife.missed(connection.nowNs());
        if (silence != null) {
            connection.giveUp(whole, silence);
        }
    }
}
