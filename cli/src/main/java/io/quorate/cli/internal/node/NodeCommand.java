package io.quorate.cli.internal.node;

import io.quorate.cli.internal.options.NodeTlsOptions;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.internal.options.VoteOptions;
import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.IdleOption;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.MetricsEndpoint;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.server.NodeStartException;
import io.quorate.transport.IdleStrategy;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a storage node. */
@Command(
        name = "node",
        description = {
            "Runs a storage node, which stores its keys in the --data directory or keeps them in memory.",
            "It prints \"listening on HOST:PORT\" when it is ready and runs until it is stopped, with exit"
                    + " code 0 after SIGTERM, 130 after Ctrl-C and 7 after a disk failure."
        },
        subcommands = {BackupCommand.class, CheckCommand.class},
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {
            "",
            "A cluster of three nodes, all with the same list of peers:",
            "  P=127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003",
            "  quorate node --listen 127.0.0.1:7001 --peers $P &",
            "  quorate node --listen 127.0.0.1:7002 --peers $P &",
            "  quorate node --listen 127.0.0.1:7003 --peers $P &",
            "",
            "With --data=DIR (a different directory for each node), nodes keep their keys across restarts. Beyond loopback, such a"
                    + " cluster first waits for one 'quorate cluster init --target URL'.",
            "",
            "With --ring=SOURCE instead of --peers, the nodes take their members from where 'quorate cluster init' has"
                    + " put them.",
            "",
            "Without --ring, changing the members requires a higher --epoch, and only new members pull keys. To add or"
                    + " replace one node, stop the clients, and restart all nodes with the new list and a higher --epoch. A node"
                    + " refuses a list under which stored keys could be missed (docs/membership.md)."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class NodeCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private RingOptions ring;

    @Mixin
    private DataOptions data;

    @Mixin
    private NodeTlsOptions tls;

    @Mixin
    private VoteOptions vote;

    @Mixin
    private LimitOptions limits;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address to listen on, required; port 0 picks a free port.")
    private @Nullable String listen;

    @Option(
            names = "--peers",
            paramLabel = "HOST:PORT,...",
            description =
                    "Members of the cluster, by advertised name, separated by commas; may include this node. Without"
                            + " peers, this is a single-node cluster.")
    private @Nullable String peers;

    @Option(
            names = RingSourceOption.NAME,
            paramLabel = RingSourceOption.LABEL,
            description = "Where the members are kept, instead of --peers and --epoch: " + RingSourceOption.FORMS
                    + ". The node waits until it is one of them.")
    private @Nullable String source;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description =
                    "Name of the node in the ring, and the address that clients connect to (default: the address it"
                            + " listens on).")
    private @Nullable String advertise;

    @Option(
            names = "--epoch",
            paramLabel = "NUMBER",
            description = "Epoch of the ring; raise it whenever the members change (default: 1).")
    private @Nullable Long epoch;

    @Option(
            names = "--accept-hidden-keys",
            paramLabel = "EPOCH",
            description =
                    "Start in this one epoch although its members, replication factor or vnodes could hide stored keys."
                            + " Such keys may be absent or older until you write them again.")
    private @Nullable Long acceptHiddenKeys;

    @Option(names = "--linearizable-puts", description = "Require --consistency=linearizable from all clients.")
    private boolean linearizablePuts;

    @Option(
            names = "--metrics-listen",
            paramLabel = "HOST:PORT",
            description =
                    "Serve /metrics for Prometheus, and /livez and /readyz for probes, at this address. They show no"
                            + " keys"
                            + " or values (default: serve none).")
    private @Nullable String metricsListen;

    @Option(
            names = IdleOption.NAME,
            paramLabel = IdleOption.LABEL,
            defaultValue = IdleOption.DEFAULT,
            description = "How the node waits for requests. " + IdleOption.CHOICES)
    private IdleStrategy idle;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "How long the node may exercise its code on a scratch store before it listens; 0s for not at"
                    + " all (default: 1s).")
    private @Nullable Duration warmup;

    @Option(
            names = "--stop-with-input",
            hidden = true,
            description = "Stop when standard input ends, and only then: for a parent process.")
    private boolean stopWithInput;

    @Option(
            names = "--ping-early",
            hidden = true,
            description = "Ping silent peers after 2 s, and give up on them no sooner than usual.")
    private boolean pingsEarly;

    @Override
    public Integer call() throws InterruptedException {
        final String address = listen;
        if (address == null) {
            throw new UsageError(spec, "Missing required option: '--listen=HOST:PORT'");
        }
        final NodeServerBuilder builder = builder(address);
        Logging.tellOfStorageNode();
        Logging.tellOfNodeVersion();
        final StopSignal stop = new StopSignal(stopWithInput);
        final AtomicReference<String> diskFailure = new AtomicReference<>();
        builder.onDiskFailure(problem -> {
            diskFailure.set(problem);
            stop.stop(ExitCode.DISK_FAILED);
        });
        final NodeServer node;
        try {
            node = stop.start(() -> start(builder));
        } catch (final InterruptedException e) {
            if (stop.isAsked()) {
                return stop.await();
            }
            throw e;
        }
        final int exitCode;
        try (node) {
            announce(node);
            exitCode = stop.await();
        }
        // After the close, because the last sync may fail too.
        final String problem = diskFailure.get();
        if (problem != null) {
            throw new CommandFailure(ExitCode.DISK_FAILED, "the node stopped because " + problem);
        }
        return exitCode;
    }

    private NodeServerBuilder builder(final String address) {
        data.check();
        final NodeServerBuilder builder = NodeServer.builder()
                .listen(address)
                .placement(ring.config())
                .inMemory(data.isInMemory())
                .linearizablePuts(linearizablePuts)
                // No timeout: the operator sees what the node waits for, and can stop it.
                .joinTimeout(ChronoUnit.FOREVER.getDuration())
                .onWaiting(reason -> spec.commandLine().getErr().println("quorate: waiting: " + reason));
        if (advertise != null) {
            builder.advertise(
                    ServerList.parseOne(spec, "--advertise", advertise).name());
        }
        if (peers != null) {
            builder.peers(ServerList.parse(spec, "--peers", peers).stream()
                    .map(NodeDescriptor::name)
                    .toList());
        }
        if (epoch != null) {
            builder.epoch(epoch);
        }
        if (acceptHiddenKeys != null) {
            builder.acceptHiddenKeys(acceptHiddenKeys);
        }
        if (warmup != null) {
            builder.warmup(warmup);
        }
        if (source != null) {
            builder.ring(source);
        }
        final Path folder = data.folder();
        if (folder != null) {
            // Fails with the name of the missing jar, where the library would name an artifact.
            DataOptions.engines();
            builder.data(folder)
                    .sync(data.mode())
                    .recordCacheBytes(data.recordCacheBytes())
                    .allowDataLoss(data.allowsDataLoss());
            final Long memoryBytes = data.memoryBytes();
            if (memoryBytes != null) {
                builder.dataMemoryBytes(memoryBytes);
            }
        }
        if (metricsListen != null) {
            requireMetricsJar();
            builder.metricsListen(metricsListen);
        }
        tls.apply(builder);
        builder.grpc(server -> {
            tls.applyToServer(server.idleStrategy(idle));
            limits.applyToServer(server);
            if (pingsEarly) {
                server.keepAlive(Duration.ofSeconds(2), Duration.ofSeconds(38));
            }
        });
        vote.apply(builder);
        limits.apply(builder);
        return builder;
    }

    private void requireMetricsJar() {
        try {
            MetricsEndpoint.find();
        } catch (final IllegalStateException e) {
            throw new UsageError(
                    spec,
                    "--metrics-listen needs quorate-metrics.jar beside quorate.jar: copy it there, or leave it out",
                    e);
        }
    }

    private NodeServer start(final NodeServerBuilder builder) throws InterruptedException {
        try {
            return builder.start();
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, NodeFlags.in(String.valueOf(e.getMessage())), e);
        } catch (final NodeStartException e) {
            throw switch (e.step()) {
                case OPEN_DATA -> DataOptions.failure(e.getCause() instanceof IOException cause ? cause : e);
                case FIND_PORT -> cannotConnect(e, ": pass an address of this machine with --listen");
                case LISTEN -> cannotConnect(e, ": free the port, or choose another one with --listen");
                case SERVE_METRICS -> cannotConnect(e, ": free the port, or choose another one with --metrics-listen");
                case JOIN_RING -> cannotConnect(e, "");
            };
        }
    }

    private static CommandFailure cannotConnect(final NodeStartException e, final String fix) {
        return new CommandFailure(ExitCode.CANNOT_CONNECT, e.getMessage() + fix, e);
    }

    private void announce(final NodeServer node) {
        final NodeConfig config = node.node().config();
        final PrintWriter out = spec.commandLine().getOut();
        out.println("listening on " + node.address() + " as " + node.name() + ", epoch " + config.epoch() + ", "
                + Numbers.counted(config.members().size(), "member")
                + (data.folder() == null
                        ? ", data in memory: keeps nothing when it stops"
                        : ", data in " + data.folder())
                + (node.metricsAddress() == null ? "" : ", metrics at http://" + node.metricsAddress() + "/metrics"));
        if (out.checkError()) {
            throw new CommandFailure(ExitCode.FAILED, "the node stopped, because it could not print its address");
        }
        if (peers == null && source == null && config.placement().replicationFactor() > 1) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "quorate: this node is alone, but keys need "
                                    + config.placement().replicationFactor()
                                    + " replicas, so clients will find no quorum: add --replication-factor 1, or name the others with --peers; 'quorate up' starts three");
        }
    }
}
