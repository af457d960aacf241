package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.internal.members.ZonesOption;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.internal.options.VoteOptions;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates the ring of a new cluster. */
@Command(
        name = "init",
        footer = {"Example:", "  quorate cluster init --ring file:ring.json --members a:7001,b:7001,c:7001"},
        description = {
            "Creates the ring of a new cluster. Nodes with the same --ring then start to serve.",
            "Does nothing if this very ring is there already; fails if there is another."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class InitCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private RingOptions ring;

    @Mixin
    private RingSourceOption source;

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            required = true,
            description = "The members, by the names that the nodes advertise, separated by commas.")
    private String members;

    @Mixin
    private ZonesOption zones;

    @Option(
            names = "--weights",
            paramLabel = "NUMBER,...",
            description = "Weight of each member, in the same order: 2 owns twice as many keys as 1 (default: 1 each).")
    private @Nullable String weights;

    @Option(
            names = "--epoch",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "Epoch of the ring. To move a running cluster here, use a higher one than its nodes have, and"
                    + " the same members, weights and zones"
                    + " (default: ${DEFAULT-VALUE}).")
    private long epoch;

    @Option(names = "--linearizable-puts", description = "Require --consistency=linearizable of all clients.")
    private boolean linearizablePuts;

    @Option(
            names = "--write-quorum",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description =
                    "Lowest --write-quorum of any client, if that is less than a majority; nodes that lack data then"
                            + " read more replicas.")
    private int writeQuorum;

    @Override
    public Integer call() {
        final RingState first = firstRing();
        VoteOptions.checkWriteQuorum(spec, writeQuorum);
        try (RingSource opened = source.open()) {
            final RingState before = opened.read();
            if (before == null || isSame(before, first)) {
                // Write the history before the ring: waiting nodes bootstrap the cluster as soon as the ring appears.
                prepareHistory(opened, before == null);
            }
            if (before == null ? !opened.publish(first) : !isSame(before, first)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        opened + " has a ring already: " + ClusterText.of(before == null ? opened.read() : before)
                                + "; nothing was changed");
            }
            spec.commandLine().getOut().println(ClusterText.of(first) + " in " + opened);
            return ExitCode.OK;
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "--ring: " + FileErrors.of(e), e);
        }
    }

    /** Epoch 1 starts a new cluster. A higher epoch is for an existing cluster, which keeps its history. */
    private void prepareHistory(final RingSource opened, final boolean isNewRing) throws IOException {
        if (isNewRing && epoch == 1) {
            opened.forgetHistory();
        }
        if (writeQuorum != 0) {
            opened.rememberHistory(new HistoryRecord(ClusterHistory.UNKNOWN.withWriteQuorum(writeQuorum), List.of()));
        }
    }

    private static int weightOf(final String text) {
        try {
            return Integer.parseInt(text);
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException("--weights: '" + text + "' is no whole number", e);
        }
    }

    private RingState firstRing() {
        final List<NodeDescriptor> nodes = new ArrayList<>(zones.applyTo(ServerList.parse(spec, "--members", members)));
        try {
            final String[] weight = ZonesOption.perMember("--weights", weights, nodes.size());
            for (int i = 0; i < weight.length; i++) {
                nodes.set(i, nodes.get(i).withWeight(weightOf(weight[i])));
            }
            final NodeConfig config = NodeConfig.of(nodes.get(0).name(), nodes)
                    .withEpoch(epoch)
                    .withPlacement(ring.config(), linearizablePuts);
            PlacementWarnings.ofNewCluster(spec, nodes, config.placement());
            return config.ringState(System.currentTimeMillis()).reportedBy(null);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())), e);
        }
    }

    private static boolean isSame(final RingState before, final RingState first) {
        return before.epoch() == first.epoch()
                && String.valueOf(before.fingerprintText()).equals(first.fingerprintText());
    }
}
