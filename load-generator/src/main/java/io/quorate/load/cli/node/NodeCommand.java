package io.quorate.load.cli.node;

import io.quorate.load.cli.option.DataOptions;
import io.quorate.load.cli.option.NodeTlsOptions;
import io.quorate.load.cli.option.Numbers;
import io.quorate.load.cli.option.OptionNames;
import io.quorate.load.cli.option.RingOptions;
import io.quorate.load.cli.option.RingSourceOption;
import io.quorate.load.cli.option.ServerList;
import io.quorate.load.cli.option.VoteOptions;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.program.Logging;
import io.quorate.load.cli.program.UsageError;
import io.quorate.load.cluster.FreePorts;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.ring.HostPort;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.grpc.GrpcNodeServer;
import io.quorate.transport.grpc.GrpcNodeServerOptions;
import io.quorate.transport.grpc.GrpcPeers;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
            "Runs a storage node, which stores its keys in the --data folder or keeps them in memory.",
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
            "With --data=FOLDER (a different folder for each node), nodes keep their keys across restarts.",
            "",
            "With --ring=SOURCE instead of --peers, the nodes take their members from where 'quorate cluster init' has"
                    + " put them.",
            "",
            "Without --ring, changing the members requires a higher --epoch, and nodes do not migrate data. To add or"
                    + " remove a node, stop the writers, restart all nodes with the new list and a higher --epoch, and write"
                    + " the data"
                    + " again (docs/operating.md)."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class NodeCommand implements Callable<Integer> {

    private static final int MOST_PORTS_TRIED = 10;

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
            names = "--stop-with-input",
            hidden = true,
            description = "Stop when standard input ends, and only then: for a parent process.")
    private boolean stopWithInput;

    @Override
    public Integer call() throws InterruptedException {
        final String address = listen;
        if (address == null) {
            throw new UsageError(spec, "Missing required option: '--listen=HOST:PORT'");
        }
        data.check(linearizablePuts);
        checkSource(address);
        Logging.tellOfStorageNode();
        final StopSignal stop = new StopSignal(stopWithInput);
        final AtomicReference<String> diskFailure = new AtomicReference<>();
        final RunningNode running;
        try {
            running = stop.start(() -> start(address, problem -> {
                diskFailure.set(problem);
                stop.stop(ExitCode.DISK_FAILED);
            }));
        } catch (final InterruptedException e) {
            if (stop.isAsked()) {
                return stop.await();
            }
            throw e;
        }
        final int exitCode;
        try (MetricsServer metrics = MetricsServer.start(spec, metricsListen, running.node(), running.server())) {
            spec.commandLine()
                    .getOut()
                    .println("listening on " + running.address() + " as "
                            + running.node().config().selfName() + ", epoch "
                            + running.node().config().epoch() + ", "
                            + Numbers.counted(running.node().config().members().size(), "member")
                            + (data.folder() == null
                                    ? ", data in memory: keeps nothing when it stops"
                                    : ", data in " + data.folder())
                            + metrics.text());
            if (spec.commandLine().getOut().checkError()) {
                throw new CommandFailure(ExitCode.FAILED, "the node stopped, because it could not print its address");
            }
            exitCode = stop.await();
            metrics.drain();
            running.stopServing();
        } finally {
            running.close();
        }
        // Now, because the last sync may fail too.
        final String problem = diskFailure.get();
        if (problem != null) {
            throw new CommandFailure(ExitCode.DISK_FAILED, "the node stopped because " + problem);
        }
        return exitCode;
    }

    private RunningNode start(final String wanted, final Consumer<String> onDiskFailure) throws InterruptedException {
        final GrpcTls peerTls = tls.ofPeers();
        final SyncOptions syncOptions = vote.options();
        final boolean mustFindPort = wanted.endsWith(":0") && advertise == null;
        for (int i = 1; ; i++) {
            final String address = mustFindPort ? withFreePort(wanted) : wanted;
            final GrpcNodeServerOptions options = options(address);
            final Membership membership = source == null ? null : new Membership(spec, source);
            RunningNode running = null;
            boolean ok = false;
            try {
                final NodeConfig own = config(address);
                if (membership != null || own.members().size() > 1) {
                    tls.checkForPeers();
                }
                final NodeConfig config = membership == null ? own : membership.await(own);
                running = new RunningNode(
                        config, membership, data, peersOf(config, peerTls), syncOptions, onDiskFailure, this::advise);
                running.start(node -> serve(node, options));
                ok = true;
                return running;
            } catch (final IOException e) {
                // Another program may have taken the port since it was found.
                if (!mustFindPort || i == MOST_PORTS_TRIED) {
                    throw new CommandFailure(
                            ExitCode.CANNOT_CONNECT,
                            e.getMessage() + ": free the port, or choose another one with --listen",
                            e);
                }
            } finally {
                if (!ok) {
                    close(running, membership);
                }
            }
        }
    }

    private void advise(final String advice) {
        spec.commandLine().getErr().println("quorate: waiting: " + advice);
    }

    private static void close(final @Nullable RunningNode running, final @Nullable Membership membership) {
        if (running != null) {
            running.close();
        } else if (membership != null) {
            membership.close();
        }
    }

    private GrpcPeers peersOf(final NodeConfig config, final @Nullable GrpcTls peerTls) {
        try {
            // While members change, the former ones have the keys.
            return new GrpcPeers(
                    Stream.concat(config.former().stream(), config.members().stream())
                            .toList(),
                    peerTls);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, NodeTlsOptions.named(String.valueOf(e.getMessage())));
        }
    }

    /** Refuses options that the ring's source makes meaningless. */
    private void checkSource(final String address) {
        if (source == null) {
            return;
        }
        if (peers != null || epoch != null) {
            throw new UsageError(
                    spec,
                    (peers != null ? "--peers" : "--epoch")
                            + " cannot be combined with --ring, which names the members and the epoch");
        }
        if (address.endsWith(":0") && advertise == null) {
            throw new UsageError(
                    spec,
                    "--listen=" + address
                            + " has another port at each start, but with --ring the node needs a lasting name: choose a port,"
                            + " or set --advertise");
        }
    }

    private GrpcNodeServerOptions options(final String address) {
        try {
            final GrpcNodeServerOptions.Builder options =
                    GrpcNodeServerOptions.builder().listen(address);
            tls.apply(options);
            return options.build();
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }

    private GrpcNodeServer serve(final StorageNode node, final GrpcNodeServerOptions options) throws IOException {
        try {
            return GrpcNodeServer.start(node, options);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, NodeTlsOptions.named(String.valueOf(e.getMessage())));
        }
    }

    /** Finds a free port before the node listens, because the port is part of the member's name. */
    private String withFreePort(final String wanted) {
        final String host = HostPort.parseListen(options(wanted).listen()).host();
        try {
            return new HostPort(host, FreePorts.find(host, 1).get(0)).toString();
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "cannot listen on " + wanted + ": " + e.getMessage()
                            + ": pass an address of this machine with --listen",
                    e);
        }
    }

    private NodeConfig config(final String address) {
        if (advertise == null && HostPort.isEveryAddress(address)) {
            throw new UsageError(
                    spec,
                    "--listen=" + address
                            + " means every address of this machine, so clients cannot connect to it by that name:"
                            + " pass a reachable address with --advertise");
        }
        try {
            final Set<NodeDescriptor> members = new LinkedHashSet<>();
            final NodeDescriptor self = advertise == null
                    ? ServerList.parseOne(spec, "--listen", address)
                    : ServerList.parseOne(spec, "--advertise", advertise);
            members.add(self);
            if (peers != null) {
                members.addAll(ServerList.parse(spec, "--peers", peers));
            }
            return NodeConfig.of(self.name(), List.copyOf(members))
                    .withEpoch(epoch == null ? 1 : epoch)
                    .withPlacement(ring.config(), linearizablePuts)
                    .withTombstoneGraceMs(vote.tombstoneGraceMs(
                            source == null ? "--ring" : data.syncsAlways() ? null : "--sync=always"));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())));
        }
    }
}
