package io.quorate.server.grpc.internal.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.peer.PeerRequest;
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
import java.util.UUID;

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
                .setWriteMark(call.writeMark())
                .setHistory(of(call.history()));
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
                                        .toArray()),
                request.getSalvage(),
                of(request.getHistory()),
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

    public static ScanResponse.Builder of(final PeerCall call, final PeerAnswer answer) {
        final ScanResponse.Builder out = ScanResponse.newBuilder();
        final PeerInfo.Builder peer = out.getPeerBuilder()
                .setRelease(ReleaseNumber.CURRENT)
                .setSelf(RosterMessages.of(answer.self()))
                .setStanding(RosterMessages.of(answer.standing()))
                .setIsNew(answer.isNew())
                .setHasVoted(answer.hasVoted())
                .setRememberedMark(answer.rememberedMark())
                .setKnowsAsker(answer.knowsAsker())
                .setRingEpoch(answer.ringEpoch())
                .setFingerprint(answer.fingerprint())
                .setHistory(of(answer.history()))
                .setTombstoneGraceMs(answer.tombstoneGraceMs())
                .setAtomicHorizonMs(answer.atomicHorizonMs())
                .setWallMs(answer.wallMs());
        final StoreRecord remembered = answer.remembered();
        if (remembered != null) {
            peer.setRemembered(RosterMessages.of(remembered));
        }
        final PeerResult result = answer.result();
        peer.setHelp(!(result instanceof PeerResult.Refused));
        // 0.10.0 takes an answer about ranges only with the field for their digests.
        if (call.ranges() != null) {
            peer.setPartDigests(PartDigests.getDefaultInstance());
        }
        write(result, out, peer);
        return out;
    }

    /** A peer of 0.10.0 writes and reads {@code equal_parts} in place of three fields, so both forms are sent and read. */
    private static void write(final PeerResult result, final ScanResponse.Builder out, final PeerInfo.Builder peer) {
        if (result instanceof PeerResult.Records records) {
            records.entries().forEach(entry -> out.addEntries(of(entry)));
            peer.setChecksum(records.checksum());
        }
        if (result instanceof PeerResult.Known known) {
            known.stores().forEach(store -> peer.addStores(RosterMessages.of(store)));
            peer.addAllMembers(known.members());
        } else if (result instanceof PeerResult.Page page) {
            final byte[] next = page.next();
            out.setNextKey(next == null ? ByteString.EMPTY : ByteString.copyFrom(next));
            peer.setDamaged(page.isDamaged());
        } else if (result instanceof PeerResult.Digests digests) {
            Arrays.stream(digests.ofParts()).forEach(peer.getPartDigestsBuilder()::addDigests);
        } else if (result instanceof PeerResult.EqualParts equal) {
            peer.setEqualDigests(equal.bits()).setEqualParts(equal.bits());
        } else if (result instanceof PeerResult.HeldInCopy held) {
            peer.setCopyFloor(held.floor()).setEqualParts(held.floor());
        } else if (result instanceof PeerResult.Strays strays) {
            peer.setNoStrays(strays.areNone()).setEqualParts(strays.areNone() ? 1 : 0);
        }
    }

    /** The answer to a call, which decides what the fields of the response mean. */
    public static PeerAnswer of(final PeerCall call, final ScanResponse response) {
        final PeerInfo peer = response.getPeer();
        return new PeerAnswer(
                RosterMessages.of(peer.getSelf()),
                RosterMessages.of(peer.getStanding()),
                peer.getIsNew(),
                peer.getHasVoted(),
                peer.hasRemembered() ? RosterMessages.of(peer.getRemembered()) : null,
                peer.getRememberedMark(),
                peer.getKnowsAsker(),
                peer.getRingEpoch(),
                peer.getFingerprint(),
                of(peer.getHistory()),
                peer.getTombstoneGraceMs(),
                peer.getAtomicHorizonMs(),
                peer.getWallMs(),
                resultOf(PeerRequest.of(call), response));
    }

    private static PeerResult resultOf(final PeerRequest request, final ScanResponse response) {
        final PeerInfo peer = response.getPeer();
        if (request instanceof PeerRequest.Handshake || request instanceof PeerRequest.Fence) {
            return new PeerResult.Known(
                    peer.getStoresList().stream().map(RosterMessages::of).toList(), List.copyOf(peer.getMembersList()));
        }
        if (!peer.getHelp()) {
            return new PeerResult.Refused();
        }
        if (request instanceof PeerRequest.Comparison) {
            return new PeerResult.EqualParts(peer.hasEqualDigests() ? peer.getEqualDigests() : peer.getEqualParts());
        }
        if (request instanceof PeerRequest.Digests) {
            return new PeerResult.Digests(of(peer.getPartDigests()));
        }
        final List<PeerEntry> entries =
                response.getEntriesList().stream().map(StoreMessages::of).toList();
        if (request instanceof PeerRequest.Page || request instanceof PeerRequest.NewerRecords) {
            final ByteString next = response.getNextKey();
            return new PeerResult.Page(
                    entries, peer.getChecksum(), next.isEmpty() ? null : next.toByteArray(), peer.getDamaged());
        }
        if (request instanceof PeerRequest.LookUpInCopy) {
            return new PeerResult.HeldInCopy(
                    entries, peer.getChecksum(), peer.hasCopyFloor() ? peer.getCopyFloor() : peer.getEqualParts());
        }
        if (request instanceof PeerRequest.PurgeAtomic purge && purge.step() == PurgeStep.CONFIRM) {
            return purge.records().isEmpty()
                    ? new PeerResult.Strays(peer.hasNoStrays() ? peer.getNoStrays() : peer.getEqualParts() == 1)
                    : new PeerResult.Held(entries, peer.getChecksum());
        }
        return request instanceof PeerRequest.LookUp
                ? new PeerResult.Held(entries, peer.getChecksum())
                : new PeerResult.Done();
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
