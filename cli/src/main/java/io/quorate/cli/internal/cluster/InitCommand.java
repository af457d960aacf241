package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.internal.members.ZonesOption;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.internal.options.VoteOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.option.UrlSettings;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Starts a new cluster: creates its ring, or lets nodes with a fixed list of members begin. */
@Command(
        name = "init",
        footer = {
            "Examples:",
            "  quorate cluster init --ring file:ring.json --members a:7001,b:7001,c:7001",
            "  quorate cluster init --target quorate://a:7001"
        },
        description = {
            "Starts a new cluster.",
            "With --ring and --members, it creates the ring, and nodes with the same --ring then start to serve. It does nothing if"
                    + " this very ring is there already, and fails if there is another.",
            "With --target, it starts nodes with --peers whose --data directories are all empty. Beyond loopback they wait for that,"
                    + " since their volumes may just be missing. So run it once, and never from a start script. It needs the role admin,"
                    + " and does nothing if the cluster exists."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class InitCommand implements Callable<Integer> {

    private static final String TARGET = "--target";
    private static final String MEMBERS = "--members";
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private static final Set<String> OPTIONS_OF_TARGET = Set.of(TARGET, "--timeout", "--token-file");

    @Spec
    private CommandSpec spec;

    @Mixin
    private RingOptions ring;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = RingSourceOption.NAME,
            paramLabel = RingSourceOption.LABEL,
            description = "Where the members are to be kept: " + RingSourceOption.FORMS + ".")
    private @Nullable String source;

    @Option(
            names = TARGET,
            paramLabel = "HOST:PORT,...",
            description = "Nodes with --peers, or a URL with them, instead of --ring; one is enough.")
    private @Nullable String target;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Durations.class,
            defaultValue = "60s",
            description = "With --target, how long to wait until all members run (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Option(
            names = MEMBERS,
            paramLabel = "HOST:PORT,...",
            description = "The members, by the names that the nodes advertise, separated by commas.")
    private @Nullable String members;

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
    public Integer call() throws InterruptedException {
        if (target != null) {
            refuseOptions(TARGET, option -> !isOptionOfTarget(option));
            return initNodes(target);
        }
        if (source == null || members == null) {
            throw new UsageError(spec, "name the new cluster with --ring and --members, or its nodes with --target");
        }
        refuseOptions(RingSourceOption.NAME, InitCommand::isOptionOfTarget);
        return createRing(source, firstRing(members));
    }

    private static boolean isOptionOfTarget(final String option) {
        return OPTIONS_OF_TARGET.contains(option) || TlsOptions.has(option);
    }

    /** The parameters of a URL are for all commands, so they may have no effect on this one. */
    private void refuseOptions(final String form, final Predicate<String> isOfOtherForm) {
        Exclusion.check(
                spec,
                form,
                spec.options().stream()
                        .filter(option -> !option.inherited())
                        .map(OptionSpec::longestName)
                        .filter(isOfOtherForm)
                        .filter(option -> !UrlSettings.of(spec).names().contains(option.substring(2)))
                        .toArray(String[]::new));
    }

    private int initNodes(final String servers) throws InterruptedException {
        if (timeout.isZero()) {
            throw new UsageError(spec, "--timeout=0s must be above 0");
        }
        final List<NodeDescriptor> seeds = ServerList.parse(spec, TARGET, servers);
        try (MemberFinder nodes = new MemberFinder(tls.toNodes(CALL_TIMEOUT), seeds, TARGET, null, CALL_TIMEOUT)) {
            final WaitingNodes waiting = new WaitingNodes(
                    nodes, reason -> spec.commandLine().getErr().println("quorate: waiting: " + reason));
            spec.commandLine().getOut().println(waiting.init(timeout));
        }
        return ExitCode.OK;
    }

    private int createRing(final String address, final RingState first) {
        VoteOptions.checkWriteQuorum(spec, writeQuorum);
        try (RingSource opened = RingSourceOption.open(spec, address)) {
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

    private RingState firstRing(final String names) {
        final List<NodeDescriptor> nodes = new ArrayList<>(zones.applyTo(ServerList.parse(spec, MEMBERS, names)));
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
