package io.quorate.cli.internal.cluster;

import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes the weight of a member. */
@Command(
        name = "reweight",
        footer = {"Example:", "  quorate cluster reweight --ring file:ring.json 10.0.0.6:7001 2"},
        description = {"Gives a member another share of the keys, and moves them while clients keep working."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ReweightCommand extends MemberCommand {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = "The member.")
    private String name;

    @Parameters(
            index = "1",
            paramLabel = "WEIGHT",
            description = "Its share relative to the other members: 2 owns twice as many keys as 1.")
    private int weight;

    @Override
    List<NodeDescriptor> after(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        final int index = find(after, name);
        after.set(index, checked(() -> members.get(index).withWeight(weight)));
        return after;
    }
}
