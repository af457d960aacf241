package io.quorate.server.grpc.internal.server;

import io.quorate.internal.files.ReleaseNumber;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.proto.v1.History;
import io.quorate.proto.v1.PartDigests;
import io.quorate.proto.v1.PeerInfo;
import io.quorate.proto.v1.RepairedRange;
import io.quorate.proto.v1.ScanEntry;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.ring.StoreRecord;
import io.quorate.transport.grpc.internal.wire.RosterMessages;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts what nodes ask each other. Throws an {@link IllegalArgumentException} for what makes no sense. */
public final class StoreMessages {
    private StoreMessages() {}

    private static ScanEntry of(final PeerEntry entry) {
        return ScanEntry.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(entry.key()))
                .setTimestamp(entry.timestamp())
                .setWriterId(entry.writerId())
                .setTombstone(entry.tombstone())
                .setValue(UnsafeByteOperations.unsafeWrap(entry.value()))
                .build();
    }

    private static PeerEntry of(final ScanEntry entry) {
        return new PeerEntry(
                entry.getKey().toByteArray(),
                entry.getTombstone(),
                entry.getTimestamp(),
                entry.getWriterId(),
                entry.getValue().toByteArray());
    }

    private static History of(final ClusterHistory history) {
        return History.newBuilder()
                .setIdHigh(history.id().getMostSignificantBits())
                .setIdLow(history.id().getLeastSignificantBits())
                .setOrigin(
                        switch (history.origin()) {
                            case PROPOSED -> History.Origin.ORIGIN_PROPOSED;
                            case FOUNDED -> History.Origin.ORIGIN_FOUNDED;
                            case UPGRADED -> History.Origin.ORIGIN_UPGRADED;
                        })
                .setWriteQuorum(history.writeQuorum())
                .setPurgedUpTo(history.purgedUpTo())
                .setLossAcceptedMs(history.lossAcceptedMs())
                .setAllowsAtomicKeys(history.allowsAtomicKeys())
                .setPlainPurgedUpTo(history.plainPurgedUpTo())
                .setConfirmedFloor(history.confirmedFloor())
                .setClockReset(history.clockReset())
                .build();
    }

    private static ClusterHistory of(final History history) {
        return new ClusterHistory(
                new UUID(history.getIdHigh(), history.getIdLow()),
                switch (history.getOrigin()) {
                    case ORIGIN_PROPOSED -> ClusterHistory.Origin.PROPOSED;
                    case ORIGIN_FOUNDED -> ClusterHistory.Origin.FOUNDED;
                    case ORIGIN_UPGRADED -> ClusterHistory.Origin.UPGRADED;
                    default -> throw new IllegalArgumentException("the node's history is of a later release");
                },
                history.getWriteQuorum(),
                history.getPurgedUpTo(),
                history.getLossAcceptedMs(),
                history.getAllowsAtomicKeys(),
                history.getPlainPurgedUpTo(),
                history.getConfirmedFloor(),
                history.getClockReset());
    }

    public static ScanRequest of(final PeerCall call) {
        final ScanRequest.Builder out = ScanRequest.newBuilder()
                .setFrom(RosterMessages.of(call.from()))
                .setVotes(call.votes())
                .setFence(call.fence())
                .setRingEpoch(call.ringEpoch())
                .setStartKey(UnsafeByteOperations.unsafeWrap(call.start()))
                .setEndKey(UnsafeByteOperations.unsafeWrap(call.end()))
                .setLimitCount(call.limitCount())
                .setWantValues(true)
                .setForget(call.forgets())
                .setSalvage(call.salvages())
                .setRelease(ReleaseNumber.CURRENT)
.setWriteMark(call.writeMark());
        final ClusterHistory history = call.history();
        if (history != null) {
            out.setHistory(of(history));
        }
        final PurgeStep step = call.purgeStep();
        if (step != null) {
            out.setPurgeStep(
                    switch (step) {
                        case CONFIRM -> ScanRequest.PurgeStep.PURGE_STEP_CONFIRM;
                        case STORE -> ScanRequest.PurgeStep.PURGE_STEP_STORE;
                        case DROP -> ScanRequest.PurgeStep.PURGE_STEP_DROP;
                    });
        }
        call.keys().forEach(key -> out.addKeys(of(key)));
        final RangeDigests digests = call.digests();
        if (digests != null) {
            Arrays.stream(digests.bounds()).forEach(out::addDigestBounds);
            Arrays.stream(digests.digests()).forEach(out::addDigests);
            out.setDigestsOfTree(digests.ofTree());
        }
        final RangeQuery ranges = call.ranges();
        if (ranges != null) {
            final io.quorate.proto.v1.RangeQuery.Builder query = out.getRangesBuilder()
                    .setPartBits(ranges.partBits())
                    .setByTree(ranges.byTree())
                    .setFullShares(ranges.fullShares());
            Arrays.stream(ranges.bounds()).forEach(query::addBounds);
        }
        return out.build();
    }

    public static PeerCall of(final ScanRequest request) {
        return new PeerCall(
                RosterMessages.of(request.getFrom()),
                request.getVotes(),
                request.getFence(),
                request.getRingEpoch(),
                request.getStartKey().toByteArray(),
                request.getEndKey().toByteArray(),
                Math.max(0, Math.min(request.getLimitCount(), ScanService.MAX_PAGE_ENTRIES)),
                request.getKeysList().stream().map(StoreMessages::of).toList(),
                request.getForget(),
                request.getDigestsCount() == 0
                        ? null
                        : new RangeDigests(
                                request.getDigestBoundsList().stream()
                                        .mapToLong(Long::longValue)
                                        .toArray(),
                                request.getDigestsList().stream()
                                        .mapToLong(Long::longValue)
                                        .toArray(),
                                request.getDigestsOfTree()),
                request.getSalvage(),
                request.hasHistory() ? of(request.getHistory()) : null,
                switch (request.getPurgeStep()) {
                    case PURGE_STEP_CONFIRM -> PurgeStep.CONFIRM;
                    case PURGE_STEP_STORE -> PurgeStep.STORE;
                    case PURGE_STEP_DROP -> PurgeStep.DROP;
                    default -> null;
                },
                request.hasRanges() ? of(request.getRanges()) : null,
                request.getWriteMark());
    }

    private static RangeQuery of(final io.quorate.proto.v1.RangeQuery query) {
        final long[] bounds = new long[query.getBoundsCount()];
        Arrays.setAll(bounds, query::getBounds);
        return new RangeQuery(bounds, query.getPartBits(), query.getByTree(), query.getFullShares());
    }

    private static long[] of(final PartDigests told) {
        final long[] digests = new long[told.getDigestsCount()];
        Arrays.setAll(digests, told::getDigests);
        return digests;
    }

    public static ScanResponse.Builder of(final PeerAnswer answer) {
        final PeerInfo.Builder peer = PeerInfo.newBuilder()
                .setSelf(RosterMessages.of(answer.self()))
                .setStanding(RosterMessages.of(answer.standing()))
                .setIsNew(answer.isNew())
                .setHasVoted(answer.hasVoted())
                .setKnowsAsker(answer.knowsAsker())
                .setRingEpoch(answer.ringEpoch())
                .setChecksum(answer.checksum())
                .setEqualParts(answer.equalParts())
                .setTombstoneGraceMs(answer.tombstoneGraceMs())
                .setDamaged(answer.isDamaged())
                .setFingerprint(Objects.requireNonNullElse(answer.fingerprint(), ""))
                .setWallMs(answer.wallMs())
                .setAtomicHorizonMs(answer.atomicHorizonMs())
                .setRememberedMark(answer.rememberedMark())
                .addAllMembers(answer.members())
.setRelease(ReleaseNumber.CURRENT)
                .setHelp(answer.isHelp());
        final ClusterHistory history = answer.history();
        if (history != null) {
            peer.setHistory(of(history));
        }
        final long[] digests = answer.partDigests();
        if (digests != null) {
            final PartDigests.Builder told = PartDigests.newBuilder();
            Arrays.stream(digests).forEach(told::addDigests);
            peer.setPartDigests(told);
        }
        final StoreRecord remembered = answer.remembered();
        if (remembered != null) {
            peer.setRemembered(RosterMessages.of(remembered));
        }
        answer.stores().forEach(store -> peer.addStores(RosterMessages.of(store)));
        final ScanResponse.Builder out = ScanResponse.newBuilder().setPeer(peer);
        answer.entries().forEach(entry -> out.addEntries(of(entry)));
        final byte[] next = answer.next();
        return next == null ? out : out.setNextKey(ByteString.copyFrom(next));
    }

    public static PeerAnswer of(final ScanResponse response) {
        if (!response.hasPeer()) {
            throw new IllegalArgumentException(ReleaseNumber.upgradeAdvice(ReleaseNumber.UNKNOWN));
        }
        final PeerInfo peer = response.getPeer();
        final @Nullable StoreRecord remembered = peer.hasRemembered() ? RosterMessages.of(peer.getRemembered()) : null;
        return new PeerAnswer(
                RosterMessages.of(peer.getSelf()),
                RosterMessages.of(peer.getStanding()),
                peer.getIsNew(),
                peer.getHasVoted(),
                remembered,
                peer.getKnowsAsker(),
                peer.getStoresList().stream().map(RosterMessages::of).toList(),
                peer.getRingEpoch(),
                peer.getHelp(),
                response.getEntriesList().stream().map(StoreMessages::of).toList(),
                response.getNextKey().isEmpty() ? null : response.getNextKey().toByteArray(),
                peer.getChecksum(),
                peer.getEqualParts(),
                peer.getTombstoneGraceMs(),
                peer.getDamaged(),
                peer.getFingerprint().isEmpty() ? null : peer.getFingerprint(),
                peer.hasHistory() ? of(peer.getHistory()) : null,
                peer.getWallMs(),
                peer.getAtomicHorizonMs(),
                peer.hasPartDigests() ? of(peer.getPartDigests()) : null,
                peer.getRememberedMark(),
                List.copyOf(peer.getMembersList()));
    }

    public static RepairedRange of(final RepairScope scope) {
        return RepairedRange.newBuilder()
                .setFirstToken(scope.firstToken())
                .setLastToken(scope.lastToken())
                .setReadAll(scope.readsAll())
                .build();
    }

    public static RepairScope of(final RepairedRange range) {
        return new RepairScope(range.getFirstToken(), range.getLastToken(), range.getReadAll());
    }
}
