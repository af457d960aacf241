package io.quorate.transport.grpc.internal.wire;

import io.quorate.proto.v1.Store;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;

/** Converts what nodes know of stores. Throws an {@link IllegalArgumentException} for what makes no sense. */
public final class RosterMessages {

    private RosterMessages() {}

    public static io.quorate.proto.v1.Roster of(final Roster roster) {
        final io.quorate.proto.v1.Roster.Builder out = io.quorate.proto.v1.Roster.newBuilder()
                .setNumber(roster.number())
                .setStanding(of(roster.standing()))
                .setProgress(roster.progress())
                .setCompleteEpoch(roster.completeEpoch());
        roster.stores().forEach(store -> out.addStores(of(store)));
        return out.build();
    }

    public static Roster of(final io.quorate.proto.v1.Roster roster) {
        return new Roster(
                roster.getNumber(),
                of(roster.getStanding()),
                roster.getProgress(),
                roster.getCompleteEpoch(),
                roster.getStoresList().stream().map(RosterMessages::of).toList());
    }

    public static Store of(final StoreRecord store) {
        return Store.newBuilder()
                .setMember(store.member())
                .setIncarnationHigh(store.high())
                .setIncarnationLow(store.low())
                .setGeneration(store.generation())
                .setStartCount(store.startCount())
                .setStart(store.start())
                .build();
    }

    public static StoreRecord of(final Store store) {
        return new StoreRecord(
                store.getMember(),
                store.getIncarnationHigh(),
                store.getIncarnationLow(),
                store.getGeneration(),
                store.getStartCount(),
                store.getStart());
    }

    public static io.quorate.proto.v1.Standing of(final Standing standing) {
        return switch (standing) {
            case ASKING -> io.quorate.proto.v1.Standing.STANDING_ASKING;
            case JOINING -> io.quorate.proto.v1.Standing.STANDING_JOINING;
            case VOTES -> io.quorate.proto.v1.Standing.STANDING_VOTES;
        };
    }

    public static Standing of(final io.quorate.proto.v1.Standing standing) {
        return switch (standing) {
            case STANDING_ASKING -> Standing.ASKING;
            case STANDING_JOINING -> Standing.JOINING;
            case STANDING_VOTES -> Standing.VOTES;
            default -> throw new IllegalArgumentException("the node does not say whether it votes");
        };
    }
}
