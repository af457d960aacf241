package io.quorate.server.grpc.internal.calls;

import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.internal.net.PeerText;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.proto.v1.CompactRequest;
import io.quorate.proto.v1.CompactResponse;
import io.quorate.proto.v1.RepairRequest;
import io.quorate.proto.v1.RepairResponse;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.internal.server.StoreMessages;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells one node to compare its keys with the other replicas, or to compact its files, and hears how that goes.
 *
 * <p><b>Threads.</b> One at a time; calls block. <b>Ownership.</b> The caller closes the transport, after this.
 */
public final class RepairCalls implements AutoCloseable {
    private final OperatorChannel channel;
    private boolean hasAnswered;

    /**
     * Prepares a connection; the first call makes it.
     *
     * @param transport how to reach the node
     * @param node the node
     */
    public RepairCalls(final GrpcTransport transport, final NodeDescriptor node) {
        this.channel = new OperatorChannel(transport, node);
    }

    RepairCalls(final OperatorChannel verified) {
        this.channel = verified;
        this.hasAnswered = true;
    }

    /**
     * Asks for the state of the node's repairs.
     *
     * @param begins what the node is to repair now, unless a repair is under way; null to begin nothing
     * @param limit the longest wait
     * @return the state before that
     * @throws IOException if the node does not answer, or cannot begin
     */
    public RepairState ask(final @Nullable RepairScope begins, final Duration limit) throws IOException {
        final RepairResponse state = call(
                limit,
                stub -> stub.repair(
                        begins == null
                                ? RepairRequest.getDefaultInstance()
                                : RepairRequest.newBuilder()
                                        .setBegin(StoreMessages.of(begins))
                                        .build()));
        return new RepairState(
                state.getEndedCount(),
                state.getRunning(),
                StoreMessages.of(state.getRange()),
                state.getMissedCount(),
                state.getByteCount(),
                state.getDamagedCount(),
                state.getSkippedList());
    }

    /**
     * Asks for the state of the node's latest compaction.
     *
     * @param beginId of the compaction to begin now, in place of any other; 0 to begin nothing
     * @param ringEpoch the ring that it is for
     * @param limit the longest wait
     * @return the state before that
     * @throws IOException if the node does not answer, or cannot compact
     */
    public CompactionState askOfCompaction(final long beginId, final long ringEpoch, final Duration limit)
            throws IOException {
        final CompactResponse state = call(
                limit,
                stub -> stub.compact(CompactRequest.newBuilder()
                        .setBeginId(beginId)
                        .setRingEpoch(ringEpoch)
                        .build()));
        return new CompactionState(state.getId(), state.getRunning(), PeerText.clean(state.getProblem()));
    }

    private <T> T call(final Duration limit, final Function<ReplicaGrpc.ReplicaBlockingStub, T> call)
            throws IOException {
        try {
            final Deadline deadline = Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS);
            channel.verify(deadline);
            final T response =
                    call.apply(ReplicaGrpc.newBlockingStub(channel.get()).withDeadline(deadline));
            hasAnswered = true;
            return response;
        } catch (final StatusRuntimeException e) {
            final Status status = e.getStatus();
            if (hasAnswered && status.getCode() == Status.Code.UNAVAILABLE) {
                // A repair may last longer than a node keeps a connection.
                hasAnswered = false;
                channel.redial();
                return call(limit, call);
            }
            if (status.getCode() == Status.Code.UNIMPLEMENTED) {
                throw new IOException("its release lacks this command: upgrade it", e);
            }
            throw new IOException(
                    status.getCode() == Status.Code.FAILED_PRECONDITION
                            ? PeerText.clean(status.getDescription())
                            : Causes.ofHandshake(status),
                    e);
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
