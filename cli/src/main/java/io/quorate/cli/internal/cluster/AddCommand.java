package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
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

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            defaultValue = "",
            description =
                    "Their zone, for example a rack. The replicas of a key are in different zones if there are enough"
                            + " (default: none).")
    private String zone;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        for (final String name : names) {
            final NodeDescriptor added = ServerList.parseOne(spec, "HOST:PORT", name);
            if (indexOf(after, added.name()) < 0) {
                after.add(checked(() -> added.withWeight(weight).withZone(zone)));
            }
        }
        return after;
    }

    @Override
    List<String> added() {
        return names;
    }
}
