package io.quorate.cli.internal.members;

import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Warnings of the commands that set or change members, on nodes and Redis servers alike. They leave the exit code as it is. */
public final class PlacementWarnings {

    private PlacementWarnings() {}

    /** Prints a warning on the command's standard error. */
    public static void warn(final CommandSpec spec, final String text) {
        spec.commandLine().getErr().println("quorate: warning: " + text);
        spec.commandLine().getErr().flush();
    }

    /** Warns of what a first ring does not tolerate. */
    public static void ofNewCluster(
            final CommandSpec spec, final List<NodeDescriptor> members, final RingConfig placement) {
        final FailureTolerance tolerance = new FailureTolerance(RingSnapshot.build(members, placement, 1));
        if (tolerance.hasZones() && !tolerance.survivesAZone()) {
            warn(spec, tolerance.zoneText());
        }
        if (!tolerance.zonesSpeltAlike().isEmpty()) {
            warn(
                    spec,
                    "the zones " + String.join(", ", tolerance.zonesSpeltAlike())
                            + " differ only by case, and count as different ones: if that is a slip, correct it by 'rezone'");
        }
    }

    /** Warns if a change gives up the tolerance of a failure. */
    public static void ofChange(
            final CommandSpec spec,
            final RingState ring,
            final List<NodeDescriptor> before,
            final List<NodeDescriptor> after) {
        try {
            FailureTolerance.warningsOf(ring, before, after).forEach(text -> warn(spec, text));
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** For a member that the command was to add. If it was one already, it has kept its zone and weight. The given zone may be empty. */
    public static void ofAdded(final CommandSpec spec, final NodeDescriptor member, final String zone) {
        final ParseResult given = spec.commandLine().getParseResult();
        final String group = "quorate " + spec.parent().name();
        final int weight = given.matchedOptionValue("--weight", member.weight());
        if (!zone.isEmpty() && !zone.equals(member.zone())) {
            warn(
                    spec,
                    "--zone=" + zone + " is not applied, since " + member.name() + " is a member already, "
                            + (member.zone().isEmpty() ? "without a zone" : "in zone " + member.zone()) + ": use '"
                            + group + " rezone'");
        }
        if (weight != member.weight()) {
            warn(
                    spec,
                    "--weight=" + weight + " is not applied, since " + member.name()
                            + " is a member already, of weight " + member.weight()
                            + (spec.parent().subcommands().containsKey("reweight")
                                    ? ": use '" + group + " reweight'"
                                    : ": add a server of that weight, then remove this one"));
        }
    }
}
