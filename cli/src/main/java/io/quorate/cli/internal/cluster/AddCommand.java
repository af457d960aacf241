package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.AddedZones;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds members. */
@Command(
        name = "add",
        footer = {"Example:", "  quorate cluster add --ring file:ring.json 10.0.0.7:7001"},
        description = {
            "Adds members, and moves their share of the keys to them while clients keep working.",
            "Start the new nodes first, with the same --ring: they wait until they are members."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class AddCommand extends MemberCommand {

    @Parameters(
            paramLabel = "HOST:PORT",
            arity = "1..*",
            description = "The new members, by the names that they advertise.")
    private List<String> names;

    @Option(
            names = "--weight",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "Their share of the keys, relative to the other members (default: ${DEFAULT-VALUE}).")
    private int weight;

    @Mixin
    private AddedZones zones;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        for (final String name : names) {
            final NodeDescriptor named = ServerList.parseOne(spec, "HOST:PORT", name);
            final String zone = zoneOf(name);
            if (indexOf(after, named.name()) < 0) {
                final NodeDescriptor added =
                        checked(() -> named.withWeight(weight).withZone(zone));
                AddedZones.require(spec, members, added);
                after.add(added);
            }
        }
        return after;
    }

    @Override
    List<String> added() {
        return names;
    }

    @Override
    String zoneOf(final String added) {
        return zones.zoneOf(names.indexOf(added), names.size());
    }
}
