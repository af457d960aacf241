package io.quorate.load.cli.option;

import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Which failures leave every key a majority of its replicas. A member without a zone may be in any. */
public final class FailureTolerance {
    private final RingSnapshot ring;
    private final int majority;

    /** Examines the replicas of every range. */
    public FailureTolerance(final RingSnapshot ring) {
        this.ring = ring;
        this.majority = ring.config().replicationFactor() / 2 + 1;
    }

    /** Places members by the settings of a ring. A keyed hash's secret is not at hand, and any other hash gives about the same shares. */
    public static RingSnapshot place(final RingState settings, final List<NodeDescriptor> members) {
        final RingFingerprint told = RingFingerprint.parse(String.valueOf(settings.fingerprintText()));
        final KeyHash hash = told.hashKeyDigest() == 0 ? KeyHash.byName(told.hashName()) : KeyHash.XXH3_64;
        return RingSnapshot.build(
                members, new RingConfig(hash, told.vnodesPerWeight(), told.replicationFactor()), settings.epoch());
    }

    /** {@return what a change of members gives up} */
    public static List<String> warningsOf(
            final RingState settings, final List<NodeDescriptor> before, final List<NodeDescriptor> after) {
        if (after.isEmpty() || after.equals(before)) {
            return List.of();
        }
        final FailureTolerance from = new FailureTolerance(place(settings, before));
        final FailureTolerance to = new FailureTolerance(place(settings, after));
        final List<String> warnings = new ArrayList<>();
        if (from.survivesAMember() && !to.survivesAMember()) {
            warnings.add("after this change, keys lose their quorum when one member fails: it leaves "
                    + Numbers.counted(after.size(), "member") + ", and a quorum needs " + to.majority
                    + ". Add a member");
        }
        if ((from.survivesAZone() || to.hasZones()) && !to.survivesAZone()) {
            warnings.add("after this change, " + to.zoneText());
        }
        return warnings;
    }

    /** {@return whether any member has a zone} */
    public boolean hasZones() {
        return ring.nodes().stream().anyMatch(member -> !member.zone().isEmpty());
    }

    private boolean survivesAMember() {
        return ring.replicaCount() > majority;
    }

    /** {@return whether every key keeps its quorum without any one zone} */
    public boolean survivesAZone() {
        return hasZones() && IntStream.range(0, ring.tokenCount()).noneMatch(this::dependsOnOneZone);
    }

    /** {@return whether every key survives the loss of a zone; if not, also the fix} */
    public String zoneText() {
        if (survivesAZone()) {
            return "every key survives the loss of one zone";
        }
        final String unzoned = ring.nodes().stream()
                .filter(member -> member.zone().isEmpty())
                .map(NodeDescriptor::name)
                .collect(Collectors.joining(", "));
        return String.format(
                        Locale.ROOT,
                        "about %.1f%% of the keys may lose their quorum if one zone fails: ",
                        100 * shareAtRisk())
                + (unzoned.isEmpty()
                        ? "use a replication factor of 3 or more, and as many zones"
                        : "give a zone to " + unzoned + ", by --zone or 'rezone'");
    }

    private double shareAtRisk() {
        double share = 0;
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            final long width = ring.token(slot) - ring.token(Math.floorMod(slot - 1, ring.tokenCount()));
            share += dependsOnOneZone(slot) ? (double) ((width - 1) >>> 1) / Long.MAX_VALUE : 0;
        }
        return share;
    }

    private boolean dependsOnOneZone(final int slot) {
        final List<String> zones = IntStream.range(0, ring.replicaCount())
                .mapToObj(rank -> ring.node(ring.replica(slot, rank)).zone())
                .toList();
        return zones.stream()
                .anyMatch(lost -> zones.stream()
                                .filter(zone -> !zone.isEmpty() && !zone.equals(lost))
                                .count()
                        < majority);
    }
}
