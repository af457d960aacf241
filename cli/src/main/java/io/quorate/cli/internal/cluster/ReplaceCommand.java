package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces a member. */
@Command(
        name = "replace",
        footer = {"Example:", "  quorate cluster replace --ring file:ring.json 10.0.0.5:7001 10.0.0.8:7001"},
        description = {
            "Replaces a member by a new one, and moves the keys while clients keep working.",
            "Start the new node first, with the same --ring. If the old one is dead, add --stopped."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ReplaceCommand extends MemberCommand {

    @Parameters(index = "0", paramLabel = "OLD", description = "The member that leaves.")
    private String old;

    @Parameters(index = "1", paramLabel = "NEW", description = "The new member, by the name that it advertises.")
    private String replacement;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "Zone of the new member (default: that of the old one).")
    private @Nullable String zone;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final NodeDescriptor added = ServerList.parseOne(spec, "NEW", replacement);
        final List<NodeDescriptor> after = new ArrayList<>(members);
        final boolean isDone = indexOf(after, added.name()) >= 0 && indexOf(after, old) < 0;
        if (!isDone) {
            final int index = find(after, old);
            if (indexOf(after, added.name()) >= 0) {
                throw new UsageError(
                        spec, added.name() + " is a member already: name a new node, or use 'quorate cluster remove'");
            }
            final NodeDescriptor leaves = after.get(index);
            after.set(index, checked(() -> added.withWeight(leaves.weight())
                    .withZone(zone == null ? leaves.zone() : zone)));
        }
        return after;
    }

    @Override
    String zoneOf(final String added) {
        return zone == null ? "" : zone;
    }

    @Override
    List<String> added() {
        return List.of(replacement);
    }
}
