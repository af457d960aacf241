package io.quorate.server.grpc.internal.server;

import io.quorate.internal.net.PeerText;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.RepairAge;
import io.quorate.ring.StoreCondition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the condition of a node's store, and its repair age, to their messages and back. */
public final class ConditionMessages {
    private ConditionMessages() {}

    public static io.quorate.proto.v1.StoreCondition of(final StoreCondition condition) {
        return io.quorate.proto.v1.StoreCondition.newBuilder()
                .setStall(Objects.requireNonNullElse(condition.stall(), ""))
                .setDamage(Objects.requireNonNullElse(condition.damage(), ""))
                .build();
    }

    /** Null if the node is too old to tell. */
    public static @Nullable StoreCondition in(final RingStateResponse told) {
        return told.hasCondition()
                ? new StoreCondition(
                        textOf(told.getCondition().getStall()),
                        textOf(told.getCondition().getDamage()))
                : null;
    }

    public static io.quorate.proto.v1.RepairAge of(final RepairAge age, final List<String> uncompared) {
        final io.quorate.proto.v1.RepairAge.Builder out = io.quorate.proto.v1.RepairAge.newBuilder()
                .addAllSkipped(age.skipped())
                .addAllUncompared(uncompared)
                .setBehind(Objects.requireNonNullElse(age.behind(), ""));
        return (age.ageMs() == RepairAge.UNKNOWN ? out : out.setAgeMs(age.ageMs())).build();
    }

    /** Null if the node is too old to tell. */
    public static @Nullable RepairAge repairAgeIn(final RingStateResponse told) {
        final io.quorate.proto.v1.RepairAge age = told.getRepairAge();
        return told.hasRepairAge()
                ? new RepairAge(
                        age.hasAgeMs() ? age.getAgeMs() : RepairAge.UNKNOWN,
                        age.getSkippedList().stream().map(PeerText::clean).toList(),
                        textOf(age.getBehind()))
                : null;
    }

    /** Empty also if the node is too old to tell. */
    public static List<String> uncomparedIn(final RingStateResponse told) {
        return told.getRepairAge().getUncomparedList().stream()
                .map(PeerText::clean)
                .toList();
    }

    /** A peer's text ends up on a terminal. */
    private static @Nullable String textOf(final String text) {
        return text.isEmpty() ? null : PeerText.clean(text);
    }
}
