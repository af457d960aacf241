package io.quorate.cli.support.internal.option;

import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which failures leave every key a majority of its replicas. A member without a zone may be in any. */
public final class FailureTolerance {
    private final RingSnapshot ring;
    private final int majority;
    private final List<String> absent;

    /** Examines the replicas of every range. */
    public FailureTolerance(final RingSnapshot ring) {
        this(ring, List.of());
    }

    /** The same while some members cannot be used. */
    public FailureTolerance(final RingSnapshot ring, final List<String> absent) {
        this.absent = absent;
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
        final List<String> known = zonesOf(before);
        if (!known.isEmpty()) {
            zonesOf(after).stream()
                    .filter(zone -> !known.contains(zone))
                    .forEach(
                            zone -> warnings.add(
                                    "the zone " + zone + " is new, beside " + String.join(", ", known)
                                            + ". If it is one of these, keys get two replicas in that zone: correct it, if need be by 'rezone'"));
        }
        return warnings;
    }

    private static List<String> zonesOf(final List<NodeDescriptor> members) {
        return members.stream()
                .map(NodeDescriptor::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** {@return the zones whose names differ from another's only by case} */
    public List<String> zonesSpeltAlike() {
        final List<String> zones = zonesOf(ring.nodes());
        return zones.stream()
                .filter(zone -> zones.stream().filter(zone::equalsIgnoreCase).count() > 1)
                .toList();
    }

    /** {@return the members that have a key without a majority among its other replicas that are not absent} */
    public Set<String> neededMembers() {
        final Set<String> unusable = Set.copyOf(absent);
        final Set<String> needed = new HashSet<>();
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            final List<String> names =
                    replicasOf(slot).map(NodeDescriptor::name).toList();
            final long usable =
                    names.stream().filter(name -> !unusable.contains(name)).count();
            names.stream()
                    .filter(name -> usable - (unusable.contains(name) ? 0 : 1) < majority)
                    .forEach(needed::add);
        }
        return needed;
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
        if (new FailureTolerance(ring).survivesAZone()) {
            return String.format(
                    Locale.ROOT,
                    "about %.1f%% of the keys have no quorum, or may lose it if one zone fails, until these members vote: %s",
                    100 * shareOf(this::dependsOnOneZone),
                    String.join(", ", absent));
        }
        final String unzoned = ring.nodes().stream()
                .filter(member -> member.zone().isEmpty())
                .map(NodeDescriptor::name)
                .collect(Collectors.joining(", "));
        return String.format(
                        Locale.ROOT,
                        "about %.1f%% of the keys may lose their quorum if one zone fails: ",
                        100 * shareOf(this::dependsOnOneZone))
                + (unzoned.isEmpty()
                        ? "use a replication factor of 3 or more, and as many zones"
                        : "give a zone to " + unzoned + ", by --zone or 'rezone'");
    }

    /** {@return the share of the keys that lack a quorum only for the absent members, while those that are joining cannot vote} */
    public double shareLostBeside(final List<String> joining) {
        return shareOf(slot -> {
            final List<String> voters = replicasOf(slot)
                    .map(NodeDescriptor::name)
                    .filter(name -> !joining.contains(name))
                    .toList();
            return voters.size() >= majority
                    && voters.stream().filter(name -> !absent.contains(name)).count() < majority;
        });
    }

    private Stream<NodeDescriptor> replicasOf(final int slot) {
        return IntStream.range(0, ring.replicaCount()).mapToObj(rank -> ring.node(ring.replica(slot, rank)));
    }

    private double shareOf(final IntPredicate slots) {
        double share = 0;
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            final long width = ring.token(slot) - ring.token(Math.floorMod(slot - 1, ring.tokenCount()));
            share += slots.test(slot) ? (double) ((width - 1) >>> 1) / Long.MAX_VALUE : 0;
        }
        return share;
    }

    private boolean dependsOnOneZone(final int slot) {
        final List<String> zones = replicasOf(slot)
                .filter(member -> !absent.contains(member.name()))
                .map(NodeDescriptor::zone)
                .toList();
        return zones.isEmpty()
                || zones.stream()
                        .anyMatch(lost -> zones.stream()
                                        .filter(zone -> !zone.isEmpty() && !zone.equals(lost))
                                        .count()
                                < majority);
    }
}
