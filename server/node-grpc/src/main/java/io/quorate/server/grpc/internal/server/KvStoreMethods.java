package io.quorate.server.grpc.internal.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ServerServiceDefinition;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.RecordImport;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.PreviousState;
import io.quorate.proto.kvstore.PutRequest;
import io.quorate.proto.kvstore.PutResponse;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.proto.kvstore.StoreResult;
import io.quorate.proto.v1.NodeLimits;
import io.quorate.proto.v1.Ring;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.Roster;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.RingMessages;
import io.quorate.transport.grpc.internal.wire.RosterMessages;
import io.quorate.transport.grpc.internal.wire.SpaceMessages;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The gRPC service {@code kvstore.KVStore} of the contract, with Quorate's additions.
 *
 * <p>Fills the contract's fields correctly: whether there was an old value, which one, and its timestamp.
 */
public final class KvStoreMethods {
    private KvStoreMethods() {}

    public static ServerServiceDefinition service(final NodeHandler node, final StorageNode storage) {
        return ServerServiceDefinition.builder(KVStoreGrpc.SERVICE_NAME)
                .addMethod(KVStoreGrpc.getGetMethod(), NodeCall.handler(new Get(), node))
                .addMethod(KVStoreGrpc.getPutMethod(), NodeCall.handler(new Put(), node))
                .addMethod(KVStoreGrpc.getGetRingStateMethod(), NodeCall.handler(new GetRingState(storage), node))
                .build();
    }

    static ByteString bytesOf(final NodeReply reply) {
        // Copied, because the reply is reused before the message is written.
        final byte[] copy = new byte[reply.valueLength()];
        reply.bytes().get(reply.valueOffset(), copy);
        return UnsafeByteOperations.unsafeWrap(copy);
    }

    static RingState ringOf(final NodeReply reply) {
        return RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
    }

    private static final class Get implements NodeMethod<GetRequest, GetResponse> {
        @Override
        public NodeRequest request(final GetRequest message) {
            final ByteString key = message.getRawKey().isEmpty() ? message.getKeyBytes() : message.getRawKey();
            return new NodeRequest()
                    .begin(ReplicaRequest.READ)
                    .version(0, message.getClientId())
                    .origin(message.getRequestId(), message.getRingEpoch())
                    .roster(message.getRoster())
                    .keyAndValue(key.asReadOnlyByteBuffer(), ByteString.EMPTY.asReadOnlyByteBuffer());
        }

        @Override
        public GetResponse response(final GetRequest message, final NodeReply reply) throws BadAnswerException {
            final GetResponse.Builder out = GetResponse.newBuilder()
                    .setIncarnationHigh(reply.incarnationHigh())
                    .setIncarnationLow(reply.incarnationLow())
                    .setRingEpoch(reply.ringEpoch())
                    .setNodeWallMs(reply.nodeWallMs())
                    .setTimestamp(reply.timestamp())
                    .setWriterId(reply.writerId())
                    .setTombstone(reply.result() == ReplicaReply.TOMBSTONE);
            if (reply.result() == ReplicaReply.VALUE) {
                out.setExists(true);
                final ByteString value = bytesOf(reply);
                if (message.getRawReply()) {
                    out.setRawValue(value);
                } else if (value.isValidUtf8()) {
                    out.setValueBytes(value);
                } else {
                    throw new BadAnswerException(Failure.refused(
                            ReplicaListener.CODE_UNKNOWN, "the value is not UTF-8: ask for it with raw_reply"));
                }
            }
            return out.build();
        }
    }

    private static final class Put implements NodeMethod<PutRequest, PutResponse> {
        @Override
        public NodeRequest request(final PutRequest message) {
            final ByteString key = message.getRawKey().isEmpty() ? message.getKeyBytes() : message.getRawKey();
            final ByteString value = message.hasRawValue() ? message.getRawValue() : message.getValueBytes();
            final boolean wantPrevious = !message.hasWantPrevious() || message.getWantPrevious();
            return new NodeRequest()
                    .begin(message.getRepair() ? ReplicaRequest.REPAIR : ReplicaRequest.STORE)
                    .flags((message.getTombstone() ? ReplicaRequest.FLAG_TOMBSTONE : 0)
                            | (message.getPurge() ? ReplicaRequest.FLAG_PURGE : 0)
                            | (wantPrevious ? ReplicaRequest.FLAG_WANT_PREVIOUS : 0))
                    .version(
                            message.getTimestamp(),
                            message.hasWriterId() ? message.getWriterId() : message.getClientId())
                    .origin(message.getRequestId(), message.getRingEpoch())
                    .roster(message.getRoster())
                    .keyAndValue(key.asReadOnlyByteBuffer(), value.asReadOnlyByteBuffer());
        }

        @Override
        public PutResponse response(final PutRequest message, final NodeReply reply) {
            final PutResponse.Builder out = PutResponse.newBuilder()
                    .setIncarnationHigh(reply.incarnationHigh())
                    .setIncarnationLow(reply.incarnationLow())
                    .setRingEpoch(reply.ringEpoch())
                    .setNodeWallMs(reply.nodeWallMs())
                    .setResult(resultOf(reply.result()))
                    .setTimestamp(reply.timestamp())
                    .setWriterId(reply.writerId())
                    .setPrevious(previousOf(reply.previous()))
                    .setHadOldValue(reply.previous() == ReplicaReply.VALUE)
                    .setOldTimestamp(reply.previousTimestamp())
                    .setPreviousWriterId(reply.previousWriterId());
            if (reply.valueLength() > 0) {
                final ByteString value = bytesOf(reply);
                if (message.getRawReply()) {
                    out.setRawOldValue(value);
                } else if (value.isValidUtf8()) {
                    out.setOldValueBytes(value);
                }
                // Otherwise the value is not text. The store has succeeded, so this is not a failure.
            }
            return out.build();
        }

        private static StoreResult resultOf(final int result) {
            return switch (result) {
                case ReplicaReply.STORED -> StoreResult.STORE_RESULT_STORED;
                case ReplicaReply.KEPT_NEWER -> StoreResult.STORE_RESULT_KEPT_NEWER;
                case ReplicaReply.EQUAL -> StoreResult.STORE_RESULT_EQUAL;
                default -> throw new IllegalStateException("a store ended with result " + result);
            };
        }

        private static PreviousState previousOf(final int previous) {
            return switch (previous) {
                case ReplicaReply.ABSENT -> PreviousState.PREVIOUS_STATE_ABSENT;
                case ReplicaReply.VALUE -> PreviousState.PREVIOUS_STATE_VALUE;
                case ReplicaReply.TOMBSTONE -> PreviousState.PREVIOUS_STATE_TOMBSTONE;
                default -> PreviousState.PREVIOUS_STATE_UNKNOWN;
            };
        }
    }

    private record GetRingState(StorageNode storage) implements NodeMethod<RingStateRequest, RingStateResponse> {
        @Override
        public NodeRequest request(final RingStateRequest message) {
            return new NodeRequest()
                    .begin(ReplicaRequest.RING_STATE)
                    .flags(ReplicaRequest.FLAG_WANT_CLUSTER
                            | (message.getWantFeatures() ? ReplicaRequest.FLAG_WANT_FEATURES : 0)
                            | (message.getWantSpace() ? ReplicaRequest.FLAG_WANT_SPACE : 0));
        }

        @Override
        public RingStateResponse response(final RingStateRequest message, final NodeReply reply) {
            final RingState state = ringOf(reply);
            final Ring ring = RingMessages.ringOf(state);
            final RingStateResponse.Builder out = RingStateResponse.newBuilder()
                    .setVersion(state.epoch())
                    .setUpdatedAt(TimeUnit.MILLISECONDS.toSeconds(state.updatedAtMs()))
                    .setIncarnationHigh(reply.incarnationHigh())
                    .setIncarnationLow(reply.incarnationLow())
                    .setRing(ring)
                    .setNodeWallMs(reply.nodeWallMs())
                    .setCommit(Objects.requireNonNullElse(BuildCommit.ofThisProgram(), ""))
                    .setRelease(ReleaseNumber.CURRENT)
                    .setFeatures(state.features())
                    .setFloorLeadMs(Nodes.partsOf(storage).floorLeadMs())
                    .setMaxBehindMs(Nodes.partsOf(storage).maxBehindMs())
                    .setCondition(ConditionMessages.of(storage.condition()))
                    .setRepairAge(ConditionMessages.of(
                            storage.repairAge(), Nodes.partsOf(storage).uncomparedMembers()))
                    .setIsRestoring(new RecordImport(storage).isRestoring())
                    .setLimits(NodeLimits.newBuilder()
                            .setMaxKeyBytes(storage.config().maxKeyBytes())
                            .setMaxValueBytes(storage.config().maxValueBytes())
                            .setRefusesAtomicKeys(Nodes.partsOf(storage).whyNoAtomicKeys() != null))
                    .setCapabilities(Capabilities.QUORATE_NODE);
            for (final RingMember member : state.members()) {
                out.putNodes(member.node().name(), member.active());
            }
            final String self = state.selfName();
            if (self != null) {
                out.setSelfName(self);
            }
            final Roster roster = state.roster();
            if (roster != null) {
                out.setRoster(RosterMessages.of(roster));
            }
            final ClusterFacts cluster = state.cluster();
            if (cluster != null) {
                out.setCluster(RingMessages.clusterOf(cluster));
            }
            final NodeSpace space = state.space();
            if (space != null) {
                out.setSpace(SpaceMessages.of(space));
            }
            return out.build();
        }
    }
}
