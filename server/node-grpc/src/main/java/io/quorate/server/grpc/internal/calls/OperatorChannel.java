package io.quorate.server.grpc.internal.calls;

import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.server.ConditionMessages;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import io.quorate.transport.grpc.internal.wire.RingMessages;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator's connection to one node. Its address may lead to another node after a reconnect, which then gets no call.
 *
 * <p><b>Threads.</b> One at a time, except for {@link #close}.
 */
final class OperatorChannel {
    private final Supplier<ManagedChannel> dial;
    private volatile ManagedChannel channel;
    private volatile boolean isClosed;
    private boolean isUnverified;
    private int release = ReleaseNumber.CURRENT;
    private @Nullable String name;
    private @Nullable UUID history;
    private volatile @Nullable StoreCondition condition;

    OperatorChannel(final GrpcTransport transport, final NodeDescriptor node) {
        this.dial = () -> Channels.of(transport).open(node, false, () -> {});
        this.channel = dial.get();
    }

    ManagedChannel get() {
        return channel;
    }

    void redial() {
        channel.shutdownNow();
        channel = dial.get();
        isUnverified = name != null;
        if (isClosed) {
            close();
        }
    }

    /** Call it before each request. A failed call throws gRPC's own exception. */
    void verify(final Deadline deadline) throws IOException {
        if (isUnverified) {
            ring(deadline);
        }
    }

    /** The first answer fixes the node's identity. */
    RingState ring(final Deadline deadline) throws IOException {
        final RingStateResponse response = KVStoreGrpc.newBlockingStub(channel)
                .withDeadline(deadline)
                .getRingState(RingStateRequest.getDefaultInstance());
        final RingState ring = decode(response);
        final ClusterFacts cluster = ring.cluster();
        final UUID told = cluster == null ? null : cluster.history();
        if (name != null && !name.equals(ring.selfName())) {
            throw new IOException("at its address answers " + ring.selfName());
        }
        if (history != null && !history.equals(told)) {
            throw new IOException("it has lost its store meanwhile, or its address leads to another cluster");
        }
        name = ring.selfName();
        history = told;
        isUnverified = false;
        release = response.getRelease();
        condition = ConditionMessages.in(response);
        return ring;
    }

    /** Commands read older nodes, but write only to those that may be members. */
    void requireRecentNode() throws IOException {
        if (ReleaseNumber.isTooOld(release)) {
            throw new IOException("it " + ReleaseNumber.upgradeAdvice(release));
        }
    }

    /** From the last answer to {@link #ring}; null if there is none, or the node does not tell. */
    @Nullable
    StoreCondition condition() {
        return condition;
    }

    private static RingState decode(final RingStateResponse response) throws IOException {
        if (response.getRing().getFingerprint().isEmpty()) {
            throw new IOException("it is no Quorate node, and cannot list its keys");
        }
        try {
            return RingMessages.stateOf(response, false);
        } catch (final IllegalArgumentException e) {
            throw new IOException("its ring cannot be read: " + e.getMessage(), e);
        }
    }

    void close() {
        isClosed = true;
        channel.shutdownNow();
    }
}
