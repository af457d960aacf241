package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes members. */
@Command(
        name = "remove",
        footer = {"Example:", "  quorate cluster remove --ring file:ring.json 10.0.0.4:7001"},
        description = {
            "Removes members, and moves their keys to the others while clients keep working.",
            "Stop the removed nodes afterwards. If one is dead already, add --stopped."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RemoveCommand extends MemberCommand {

    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "The members to remove.")
    private List<String> names;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        for (final String name : names) {
            // An unknown member is not an error, so that the command can be repeated.
            after.removeIf(member -> member.name().equals(parse(name).name()));
        }
        return after;
    }

    /**
     * After a success the operator may wipe the node. So a member that is named by another spelling must not be taken
     * for one that was already removed.
     */
    @Override
    void run(final RingState ring, final ChangeDriver driver) throws InterruptedException {
        for (final String name : names) {
            final NodeDescriptor node = parse(name);
            if (indexOf(ring.nodes(), node.name()) < 0 && indexOf(ring.former(), node.name()) < 0) {
                final String member = driver.otherNameOf(node);
                if (member != null) {
                    throw new UsageError(
                            spec,
                            name + " is not a member, but the node there is called " + member + ": use that name");
                }
                say(name + " is not a member");
            }
        }
        super.run(ring, driver);
    }

    private NodeDescriptor parse(final String name) {
        return ServerList.parseOne(spec, "HOST:PORT", name);
    }
}
