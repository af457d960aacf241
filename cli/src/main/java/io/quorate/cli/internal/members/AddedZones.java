package io.quorate.cli.internal.members;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The zones of the members that a command adds, on nodes and Redis servers alike. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class AddedZones {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = {"--zone", "--zones"},
            paramLabel = "NAME,...",
            defaultValue = "",
            description =
                    "Their zone, for example a rack, or the zone of each, in the same order. The replicas of a key"
                            + " are in different zones if there are enough. Needed in a cluster with zones.")
    private String zones;

    /** The zone of one of so many new members; empty for none. */
    public String zoneOf(final int index, final int count) {
        if (!zones.contains(",")) {
            return zones;
        }
        try {
            return ZonesOption.perMember("--zones", zones, count)[index];
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        }
    }

    /** Refuses a new member without a zone beside members with one. It would hold the second replica of keys in its real zone. */
    public static void require(final CommandSpec spec, final List<NodeDescriptor> before, final NodeDescriptor added) {
        final String known = before.stream()
                .map(NodeDescriptor::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        final boolean isNew = before.stream().noneMatch(member -> member.name().equals(added.name()));
        if (isNew && added.zone().isEmpty() && !known.isEmpty()) {
            throw new UsageError(
                    spec,
                    added.name() + " has no zone, but the cluster has the zones " + known
                            + ", so keys could lose their quorum with one zone: give it one by --zone");
        }
    }
}
