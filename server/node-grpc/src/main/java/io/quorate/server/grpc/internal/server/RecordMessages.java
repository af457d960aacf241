package io.quorate.server.grpc.internal.server;

import com.google.protobuf.UnsafeByteOperations;
import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.proto.v1.ImportResponse;
import io.quorate.proto.v1.ResetClockRequest;
import io.quorate.proto.v1.ScanEntry;

/** Converts a key with its version and value to a message, and back. */
public final class RecordMessages {
    private RecordMessages() {}

    public static ScanEntry of(final PeerEntry entry) {
        return ScanEntry.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(entry.key()))
                .setTimestamp(entry.timestamp())
                .setWriterId(entry.writerId())
                .setTombstone(entry.tombstone())
                .setValue(UnsafeByteOperations.unsafeWrap(entry.value()))
                .build();
    }

    public static PeerEntry of(final ScanEntry entry) {
        return new PeerEntry(
                entry.getKey().toByteArray(),
                entry.getTombstone(),
                entry.getTimestamp(),
                entry.getWriterId(),
                entry.getValue().toByteArray());
    }

    public static ImportResponse.Effect messageOf(final RecordImport.Effect effect) {
        return switch (effect) {
            case EQUAL -> ImportResponse.Effect.EFFECT_EQUAL;
            case STORED -> ImportResponse.Effect.EFFECT_STORED;
            case KEPT_NEWER -> ImportResponse.Effect.EFFECT_KEPT_NEWER;
        };
    }

    public static ResetClockRequest.Builder messageOf(final ClockResetStep step) {
        return ResetClockRequest.newBuilder()
                .setKind(
                        switch (step.kind()) {
                            case REDATE -> ResetClockRequest.Kind.KIND_REDATE;
                            case COPY -> ResetClockRequest.Kind.KIND_COPY;
                            case DROP -> ResetClockRequest.Kind.KIND_DROP;
                            case JOIN -> ResetClockRequest.Kind.KIND_JOIN;
                            case COMMIT -> ResetClockRequest.Kind.KIND_COMMIT;
                        })
                .setNumber(step.number())
                .setNowMs(step.nowMs())
                .addAllEntries(step.records().stream().map(RecordMessages::of).toList());
    }

    public static RecordImport.Effect effectOf(final ImportResponse.Effect effect) {
        return switch (effect) {
            case EFFECT_EQUAL -> RecordImport.Effect.EQUAL;
            case EFFECT_STORED -> RecordImport.Effect.STORED;
            case EFFECT_KEPT_NEWER, UNRECOGNIZED -> RecordImport.Effect.KEPT_NEWER;
        };
    }

    public static ClockResetStep stepOf(final ResetClockRequest request) {
        return new ClockResetStep(
                switch (request.getKind()) {
                    case KIND_REDATE -> ClockResetStep.Kind.REDATE;
                    case KIND_COPY -> ClockResetStep.Kind.COPY;
                    case KIND_DROP -> ClockResetStep.Kind.DROP;
                    case KIND_JOIN -> ClockResetStep.Kind.JOIN;
                    case KIND_COMMIT -> ClockResetStep.Kind.COMMIT;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("the step is of a later release");
                },
                request.getNumber(),
                request.getNowMs(),
                request.getEntriesList().stream().map(RecordMessages::of).toList());
    }
}
