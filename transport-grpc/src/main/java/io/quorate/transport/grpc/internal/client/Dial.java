package io.quorate.transport.grpc.internal.client;

import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import io.quorate.transport.grpc.internal.client.message.PeerKind;
import io.quorate.transport.grpc.internal.wire.ClientHeaders;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect to a node, and the resulting channel: resolves the name, connects, and identifies the server.
 *
 * <p>The first call makes the channel connect, and fails with the cause if it cannot; gRPC reports that nowhere else. One deadline covers
 * everything. Each dial targets either a Quorate node or an older server: older servers close idle connections that send keepalive pings, and a
 * channel's ping setting is fixed when it is created.
 */
final class Dial {
    /** How long after its deadline a dial ends at the latest, if its end is told at all. */
    private static final long LATEST_END_NS = TimeUnit.SECONDS.toNanos(2);

    /** The share of the longest age after which a connection may be replaced. */
    private static final double MIN_AGE_FACTOR = 0.9;

    private static final String STREAM_NOT_OPENED = "the stream was not opened in time";

    private final GrpcConnection connection;
    private final ClientRuntime runtime;
    private final boolean forOlder;
    private final boolean second;
    private final Deadline deadline;
    private final int credentialChanges;
    private final long renewalNs;
    private volatile @Nullable ManagedChannel channel;
    private volatile boolean lost;

    Dial(final GrpcConnection connection, final ClientRuntime runtime, final boolean forOlder, final boolean second) {
        this.connection = connection;
        this.runtime = runtime;
        this.forOlder = forOlder;
        this.second = second;
        this.credentialChanges = runtime.channels().credentialChanges();
        // Not all at once, if many connections are as old.
        this.renewalNs = runtime.nowNs()
                + (long) (runtime.options().maxConnectionAgeNs()
                        * ThreadLocalRandom.current().nextDouble(MIN_AGE_FACTOR, 1));
        this.deadline = Deadline.after(runtime.channels().dialTimeout().ns(), TimeUnit.NANOSECONDS);
    }

    /** Whether the connection should be replaced, because credentials have changed since or it is old. */
    boolean isDueForRenewal() {
        return runtime.channels().credentialChanges() != credentialChanges || runtime.nowNs() - renewalNs >= 0;
    }

    void start() {
        try {
            final ManagedChannel created = runtime.channels().open(connection.node(), !forOlder, connection::heard);
            channel = created;
            watch(created, ConnectivityState.IDLE);
            KVStoreGrpc.newStub(created)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(ClientHeaders.of(connection.client())))
                    .withDeadline(deadline)
                    .getRingState(RingStateRequest.getDefaultInstance(), new RingStateObserver());
        } catch (final Throwable e) {
            // Catch everything: if a dial never ended, the connection would never dial again.
            connection.dialFailed(this, "the address cannot be dialled: " + Causes.ofThrown(e));
        }
    }

    ManagedChannel channel() {
        final ManagedChannel current = channel;
        if (current == null) {
            throw new IllegalStateException("the dial has not started");
        }
        return current;
    }

    /** Whether this is the second dial, after the first met the other kind of server. */
    boolean isSecond() {
        return second;
    }

    /** Whether the connection was established and then lost. */
    boolean isLost() {
        return lost;
    }

    /** Whether the end of the dial is overdue. The event can get lost if memory runs out. */
    boolean isOverdue() {
        return deadline.timeRemaining(TimeUnit.NANOSECONDS) < -LATEST_END_NS;
    }

    /** Closes the connection at once. */
    void drop() {
        final ManagedChannel current = channel;
        if (current != null) {
            current.shutdownNow();
        }
    }

    /** Closes the connection once all calls on it have ended. */
    void retire() {
        channel().shutdown();
    }

    private void watch(final ManagedChannel watched, final ConnectivityState last) {
        watched.notifyWhenStateChanged(last, () -> {
            final ConnectivityState state = watched.getState(false);
            if (state == ConnectivityState.TRANSIENT_FAILURE || state == ConnectivityState.SHUTDOWN) {
                lost = true;
                connection.connectionLost(this);
            } else {
                watch(watched, state);
            }
        });
    }

    private void identify(final RingStateResponse answer) {
        final boolean older = answer.getIncarnationHigh() == 0 && answer.getIncarnationLow() == 0;
        if (older != forOlder) {
            connection.dialOtherwise(this, older);
            return;
        }
        if (!older) {
            final UnarySession unary = unarySession(PeerKind.quorate(answer.getCapabilities()));
            if (connection.wantsStream()) {
                openStream(unary);
            } else {
                connection.dialled(this, unary);
            }
            return;
        }
        switch (runtime.options().legacyServers()) {
            case HONOURING -> connection.dialled(this, unarySession(PeerKind.HONOURING));
            case STAMPING -> connection.dialled(this, unarySession(PeerKind.STAMPING));
            case PROBE ->
                new LegacyProbe(KVStoreGrpc.newStub(channel()).withDeadline(deadline), connection.node())
                        .run(peer -> connection.dialled(this, unarySession(peer)));
        }
    }

    private UnarySession unarySession(final PeerKind peer) {
        return new UnarySession(connection, runtime, channel(), peer);
    }

    private void openStream(final UnarySession unary) {
        final StreamSession stream = new StreamSession(connection, runtime, unary, channel(), new StreamOpening(unary));
        stream.open();
        runtime.onLoopAfter(
                Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS)),
                () -> stream.cancelUnopened(STREAM_NOT_OPENED));
    }

    private String causeOf(final Status status) {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED || STREAM_NOT_OPENED.equals(status.getDescription())
                ? "no answer to the handshake within dialTimeout ("
                        + TimeUnit.NANOSECONDS.toMillis(
                                runtime.channels().dialTimeout().ns()) + " ms)"
                : Causes.ofHandshake(status);
    }

    /** Receives the answer to the first call. */
    private final class RingStateObserver implements StreamObserver<RingStateResponse> {
        private @Nullable RingStateResponse answer;

        @Override
        public void onNext(final RingStateResponse value) {
            answer = value;
        }

        @Override
        public void onError(final Throwable thrown) {
            connection.dialFailed(Dial.this, causeOf(Status.fromThrowable(thrown)));
        }

        @Override
        public void onCompleted() {
            final RingStateResponse taken = answer;
            if (taken == null) {
                connection.dialFailed(Dial.this, "the server sent no response to the handshake");
            } else {
                identify(taken);
            }
        }
    }

    /** Receives the answer to the request for a stream. */
    private final class StreamOpening implements StreamSession.Opening {
        private final UnarySession unary;

        StreamOpening(final UnarySession unary) {
            this.unary = unary;
        }

        @Override
        public void opened(final StreamSession session) {
            connection.dialled(Dial.this, session);
        }

        @Override
        public void refused(final Status status) {
            if (status.getCode() == Status.Code.UNIMPLEMENTED) {
                connection.dialled(Dial.this, unary);
            } else {
                connection.dialFailed(Dial.this, causeOf(status));
            }
        }
    }
}
