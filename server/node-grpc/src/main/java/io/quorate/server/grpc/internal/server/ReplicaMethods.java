package io.quorate.server.grpc.internal.server;

import com.google.protobuf.ByteString;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.RepairState;
import io.quorate.proto.v1.AtomicRequest;
import io.quorate.proto.v1.AtomicResponse;
import io.quorate.proto.v1.CompactRequest;
import io.quorate.proto.v1.CompactResponse;
import io.quorate.proto.v1.GetRingRequest;
import io.quorate.proto.v1.GetRingResponse;
import io.quorate.proto.v1.Held;
import io.quorate.proto.v1.NodeInfo;
import io.quorate.proto.v1.ReadVersionRequest;
import io.quorate.proto.v1.ReadVersionResponse;
import io.quorate.proto.v1.RepairRequest;
import io.quorate.proto.v1.RepairResponse;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.wire.RingMessages;
import io.quorate.transport.grpc.internal.wire.RosterMessages;
import java.util.function.Supplier;

/** The gRPC service {@code quorate.v1.Replica}, for everything that the contract has no method for. */
public final class ReplicaMethods {
    private ReplicaMethods() {}

    public static ServerServiceDefinition service(
            final StorageNode node, final NodeHandler handler, final ScanService scans) {
        return ServerServiceDefinition.builder(ReplicaGrpc.SERVICE_NAME)
                .addMethod(ReplicaGrpc.getReadVersionMethod(), NodeCall.handler(new ReadVersion(), handler))
                .addMethod(ReplicaGrpc.getAtomicMethod(), NodeCall.handler(new Atomic(), handler))
                .addMethod(ReplicaGrpc.getGetRingMethod(), NodeCall.handler(new GetRing(), handler))
                .addMethod(ReplicaGrpc.getScanMethod(), scans.handler())
                .addMethod(
                        ReplicaGrpc.getRepairMethod(),
                        ServerCalls.asyncUnaryCall((request, observer) -> reply(observer, () -> repair(node, request))))
                .addMethod(
                        ReplicaGrpc.getCompactMethod(),
                        ServerCalls.asyncUnaryCall(
                                (request, observer) -> reply(observer, () -> compact(node, request))))
                .build();
    }

    private static <T> void reply(final StreamObserver<T> observer, final Supplier<T> answer) {
        final T response;
        try {
            response = answer.get();
        } catch (final IllegalStateException | IllegalArgumentException e) {
            observer.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
            return;
        }
        observer.onNext(response);
        observer.onCompleted();
    }

    private static CompactResponse compact(final StorageNode node, final CompactRequest request) {
        final CompactionState state = Nodes.partsOf(node).compact(request.getBeginId(), request.getRingEpoch());
        return CompactResponse.newBuilder()
                .setId(state.id())
                .setRunning(state.isRunning())
                .setProblem(state.problem())
                .build();
    }

    private static RepairResponse repair(final StorageNode node, final RepairRequest request) {
        final RepairState state =
                Nodes.partsOf(node).repair(request.hasBegin() ? StoreMessages.of(request.getBegin()) : null);
        return RepairResponse.newBuilder()
                .setEndedCount(state.endedCount())
                .setRunning(state.isRunning())
                .setRange(StoreMessages.of(state.scope()))
                .setMissedCount(state.missedCount())
                .setByteCount(state.byteCount())
                .setDamagedCount(state.damagedCount())
                .addAllSkipped(state.skipped())
                .build();
    }

    /** The identity of the answering node. */
    static NodeInfo infoOf(final StorageNode node) {
        return NodeInfo.newBuilder()
                .setIncarnationHigh(node.incarnationHigh())
                .setIncarnationLow(node.incarnationLow())
                .setRingEpoch(node.ringState().epoch())
                .setWallMs(Nodes.partsOf(node).wallMs())
                .build();
    }

    private static NodeInfo infoOf(final NodeReply reply) {
        return NodeInfo.newBuilder()
                .setIncarnationHigh(reply.incarnationHigh())
                .setIncarnationLow(reply.incarnationLow())
                .setRingEpoch(reply.ringEpoch())
                .setWallMs(reply.nodeWallMs())
                .build();
    }

    private static final class ReadVersion implements NodeMethod<ReadVersionRequest, ReadVersionResponse> {
        @Override
        public NodeRequest request(final ReadVersionRequest message) {
            return new NodeRequest()
                    .begin(ReplicaRequest.READ_VERSION)
                    .version(0, message.getClientId())
                    .origin(message.getRequestId(), message.getRingEpoch())
                    .roster(message.getRoster())
                    .key(message.getKey().toByteArray());
        }

        @Override
        public ReadVersionResponse response(final ReadVersionRequest message, final NodeReply reply) {
            return ReadVersionResponse.newBuilder()
                    .setHeld(heldOf(reply.result()))
                    .setTimestamp(reply.timestamp())
                    .setWriterId(reply.writerId())
                    .setNode(infoOf(reply))
                    .build();
        }

        private static Held heldOf(final int result) {
            return switch (result) {
                case ReplicaReply.ABSENT -> Held.HELD_ABSENT;
                case ReplicaReply.VALUE -> Held.HELD_VALUE;
                case ReplicaReply.TOMBSTONE -> Held.HELD_TOMBSTONE;
                default -> throw new IllegalStateException("a read of a version ended with result " + result);
            };
        }
    }

    private static final class Atomic implements NodeMethod<AtomicRequest, AtomicResponse> {

        /** No kind of request, so the node refuses it. */
        private static final byte UNKNOWN = 0;

        @Override
        public NodeRequest request(final AtomicRequest message) {
            final byte kind = (byte) message.getKind();
            final int flags = message.getKind() >>> Byte.SIZE;
            return new NodeRequest()
                    .begin(
                            ReplicaRequest.isAtomic(kind) && (flags & ReplicaRequest.FLAG_TOMBSTONE) == 0
                                    ? kind
                                    : UNKNOWN)
                    .flags(flags | (message.getTombstone() ? ReplicaRequest.FLAG_TOMBSTONE : 0))
                    .version(message.getTimestamp(), message.getWriterId())
                    .origin(message.getRequestId(), message.getRingEpoch())
                    .roster(message.getRoster())
                    .keyAndValue(
                            message.getKey().asReadOnlyByteBuffer(),
                            message.getState().asReadOnlyByteBuffer());
        }

        @Override
        public AtomicResponse response(final AtomicRequest message, final NodeReply reply) {
            return AtomicResponse.newBuilder()
                    .setPromiseTimestamp(reply.timestamp())
                    .setPromiseWriterId(reply.writerId())
                    .setHeld(ReadVersion.heldOf(reply.previous()))
                    .setTimestamp(reply.previousTimestamp())
                    .setWriterId(reply.previousWriterId())
                    .setState(ByteString.copyFrom(reply.bytes().slice(reply.valueOffset(), reply.valueLength())))
                    .setNode(infoOf(reply))
                    .build();
        }
    }

    private static final class GetRing implements NodeMethod<GetRingRequest, GetRingResponse> {
        @Override
        public NodeRequest request(final GetRingRequest message) {
            return new NodeRequest().begin(ReplicaRequest.RING_STATE);
        }

        @Override
        public GetRingResponse response(final GetRingRequest message, final NodeReply reply) {
            final RingState state = KvStoreMethods.ringOf(reply);
            final String fingerprint = state.fingerprintText();
            final GetRingResponse.Builder out = GetRingResponse.newBuilder()
                    .setCapabilities(Capabilities.QUORATE_NODE)
                    .setNode(infoOf(reply));
            final boolean known = message.getKnownEpoch() == state.epoch()
                    && message.getKnownFingerprint().equals(fingerprint);
            if (!known) {
                out.setRing(RingMessages.ringOf(state));
            }
            final String self = state.selfName();
            if (self != null) {
                out.setSelfName(self);
            }
            final Roster roster = state.roster();
            if (roster != null) {
                out.setRoster(RosterMessages.of(roster));
            }
            return out.build();
        }
    }
}
