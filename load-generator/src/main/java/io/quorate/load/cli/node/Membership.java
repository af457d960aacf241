package io.quorate.load.cli.node;

import io.quorate.load.cli.option.OptionNames;
import io.quorate.load.cli.option.RingSourceOption;
import io.quorate.load.cli.program.UsageError;
import io.quorate.node.HistorySource;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.ringsource.RingFollower;
import io.quorate.ringsource.RingSource;
import picocli.CommandLine.Model.CommandSpec;

/** A node's place in the ring of {@code --ring}. */
final class Membership implements AutoCloseable {

    private final CommandSpec spec;
    private final RingSource source;
    private final RingFollower follower;

    Membership(final CommandSpec spec, final String address) {
        this.spec = spec;
        this.source = RingSourceOption.open(spec, address);
        this.follower = new RingFollower(source);
    }

    /** Waits until the node is a member, and says on standard error what it waits for. */
    NodeConfig await(final NodeConfig config) throws InterruptedException {
        try {
            return follower.awaitMembership(
                    config, obstacle -> spec.commandLine().getErr().println("quorate: waiting: " + obstacle));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())), e);
        }
    }

    HistorySource history() {
        return follower;
    }

    void follow(final StorageNode node) {
        follower.follow(node);
    }

    @Override
    public void close() {
        follower.close();
        source.close();
    }
}
