package io.quorate.cli.internal.cluster;

import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Puts members into a zone. */
@Command(
        name = "rezone",
        footer = {"Example:", "  quorate cluster rezone --ring file:ring.json rack-2 10.0.0.6:7001"},
        description = {
            "Puts members into a zone, and moves keys while clients keep working.",
            "The replicas of a key are in different zones if there are enough."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RezoneCommand extends MemberCommand {

    @Parameters(index = "0", paramLabel = "ZONE", description = "The zone, for example a rack; '' for none.")
    private String zone;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST:PORT", description = "The members.")
    private List<String> names;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        for (final String name : names) {
            final int index = find(after, name);
            after.set(index, checked(() -> members.get(index).withZone(zone)));
        }
        return after;
    }
}
