package io.quorate.server.grpc.internal.server;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.quorate.internal.net.PeerText;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.proto.v1.DescribeRequest;
import io.quorate.proto.v1.DescribeResponse;
import io.quorate.proto.v1.ImportRequest;
import io.quorate.proto.v1.ImportResponse;
import io.quorate.proto.v1.InitClusterRequest;
import io.quorate.proto.v1.ResetClockRequest;
import io.quorate.proto.v1.RestoreGrpc;
import io.quorate.proto.v1.SetRestoringRequest;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC service {@code quorate.v1.Restore}. {@code Access} lets only the role admin call it. */
public final class RestoreService extends RestoreGrpc.RestoreImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreService.class);

    private final StorageNode node;
    private final RecordImport records;

    public RestoreService(final StorageNode node) {
        this.node = node;
        this.records = new RecordImport(node);
    }

    @Override
    public void describe(final DescribeRequest request, final StreamObserver<DescribeResponse> observer) {
        if (!request.getChecksAtomicKeys()) {
            // It would take the grace of plain keys for that of atomic keys, and could bring deleted ones back.
            observer.onError(Status.FAILED_PRECONDITION
                    .withDescription("upgrade the command: it does not check for purged atomic keys")
                    .asRuntimeException());
            return;
        }
        final StoreOrigin origin = records.origin();
        final UUID history = origin.history();
        final NodeConfig config = node.config();
        final long atomicPurgedUpTo = origin.atomicPurgedUpTo();
        final long plainGraceMs = origin.mayHavePurged() ? config.tombstoneGraceMs() : 0;

        observer.onNext(DescribeResponse.newBuilder()
                .setNode(ReplicaMethods.infoOf(node))
                .setHistory(history == null ? "" : history.toString())
                .setTombstoneGraceMs(plainGraceMs)
                .setAtomicPurgedUpTo(atomicPurgedUpTo)
                .setHasAtomicKeys(records.hasAtomicKeys())
                .setClockReset(origin.clockReset())
                .setHasNoOpenClockReset(!records.hasOpenClockReset())
                .setIsEmpty(node.entryCount() == 0)
                .setIsRestoring(records.isRestoring())
                .setRestoreLabel(records.restoreLabel())
                .setAwaitsInit(Nodes.partsOf(node).awaitsInit())
                .setMaxKeyBytes(config.maxKeyBytes())
                .setMaxValueBytes(config.maxValueBytes())
                .build());
        observer.onCompleted();
    }

    @Override
    public void importRecords(final ImportRequest request, final StreamObserver<ImportResponse> observer) {
        final List<PeerEntry> entries =
                request.getEntriesList().stream().map(RecordMessages::of).toList();
        records.take(
                request.getRingEpoch(),
                request.getFingerprint(),
                entries,
                request.getRefuseDeleted(),
                request.getBackupMs(),
                (refusal, effects) -> answer(observer, refusal, effects));
    }

    @Override
    public void resetClock(final ResetClockRequest request, final StreamObserver<ImportResponse> observer) {
        if (request.getKind() == ResetClockRequest.Kind.UNRECOGNIZED) {
            observer.onError(Status.UNIMPLEMENTED.asRuntimeException());
            return;
        }
        RecordMessages.stepOf(request)
                .applyTo(
                        node,
                        request.getRingEpoch(),
                        request.getFingerprint(),
                        refusal -> answer(observer, refusal, List.of()));
    }

    @Override
    public void setRestoring(final SetRestoringRequest request, final StreamObserver<ImportResponse> observer) {
        try {
            records.setRestoring(request.getIsRestoring(), request.getLabel());
        } catch (final UncheckedIOException e) {
            answer(
                    observer,
                    new RecordImport.Refusal("it cannot write to its directory: " + e.getMessage(), true),
                    List.of());
            return;
        }
        LOG.info(request.getIsRestoring() ? "a restore begins, so clients are refused" : "clients are served again");
        answer(observer, null, List.of());
    }

    @Override
    public void initCluster(final InitClusterRequest request, final StreamObserver<ImportResponse> observer) {
        Nodes.partsOf(node).initCluster();
        answer(observer, null, List.of());
    }

    /** Never throws: it may run on the thread that writes all stores. */
    private void answer(
            final StreamObserver<ImportResponse> observer,
            final RecordImport.@Nullable Refusal refusal,
            final List<RecordImport.Effect> effects) {
        try {
            if (refusal == null) {
                observer.onNext(ImportResponse.newBuilder()
                        .addAllEffects(
                                effects.stream().map(RecordMessages::messageOf).toList())
                        .setNode(ReplicaMethods.infoOf(node))
                        .build());
                observer.onCompleted();
            } else {
                final Status status = refusal.isRetryable() ? Status.ABORTED : Status.FAILED_PRECONDITION;
                observer.onError(
                        status.withDescription(PeerText.clean(refusal.reason())).asRuntimeException());
            }
        } catch (final RuntimeException e) {
            LOG.debug("nobody waits for the end of an import any more", e);
        }
    }
}
