package io.quorate.cli.internal.up;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClockCheck;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.error.ConnectionFailedException;
import io.quorate.internal.files.ShellWord;
import io.quorate.load.internal.cluster.LocalNodes;
import io.quorate.server.grpc.internal.calls.NodeReport;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs three nodes until Ctrl-C. */
@Command(
        name = "up",
        description = "Starts a cluster of three nodes on this machine, and stops it at Ctrl-C.",
        footer = {
            "",
            "Examples:",
            "  quorate up",
            "  quorate up --data cluster",
            "",
            "It prints the cluster's URL once all nodes vote. Each is a process of its own, so you can kill one and watch. Only this machine can connect."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class UpCommand implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int LAST_FIRST_PORT = 65_535 - NODES + 1;
    private static final long VOTE_TIMEOUT_S = 60;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Keep the nodes' data and logs in this directory, for the next start (default: data in memory).")
    private @Nullable Path data;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7001",
            description = "The first of three ports in a row (default: ${DEFAULT-VALUE}).")
    private int firstPort;

    @Option(
            names = "--max-memory",
            paramLabel = "BYTES",
            converter = Numbers.Bytes.class,
            description =
                    "Without --data: most memory for the keys of each node, for example 256MiB (default: 55%% of its Java heap).")
    private @Nullable Double maxMemory;

    @Override
    public Integer call() throws InterruptedException {
        if (firstPort < 1 || firstPort > LAST_FIRST_PORT) {
            throw new UsageError(spec, "--port=" + firstPort + " must be 1 to " + LAST_FIRST_PORT);
        }
        if (maxMemory != null && data != null) {
            throw new UsageError(
                    spec,
                    "--max-memory limits nodes in memory, and those with --data use their disk: remove one of them");
        }
        final List<Integer> ports =
                IntStream.range(firstPort, firstPort + NODES).boxed().toList();
        ports.forEach(UpCommand::requireFree);
        final Path logs = prepareFolder(ports);
        final Interruption interruption = Interruption.listen(this::say);
        Logging.leaveNodesToTheCommand();
        say("starting " + NODES + " nodes; their logs are in " + logs);
        try (LocalNodes nodes =
                interruption.whileOpening(() -> start(ports, logs), "interrupted before the nodes had started")) {
            final String url = "quorate://" + String.join(",", nodes.addresses());
            if (awaitVotes(url, interruption)) {
                announce(nodes, url);
                watch(nodes, interruption);
            }
            return ExitCode.OK;
        }
    }

    private static void requireFree(final int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "port " + port + " cannot be used (" + e.getMessage()
                            + "): stop what runs there, or choose other ports with --port",
                    e);
        }
    }

    /** Returns the folder for the logs. */
    private Path prepareFolder(final List<Integer> ports) {
        try {
            if (data == null) {
                return Files.createTempDirectory("quorate-up-");
            }
            final List<Integer> known = LocalNodes.portsIn(data);
            if (!ports.containsAll(known)) {
                throw new UsageError(
                        spec,
                        "--data=" + data + " belongs to nodes on the ports " + known
                                + ": use those, or name another directory");
            }
            return Files.createDirectories(data);
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the nodes' directory cannot be used: " + FileErrors.of(e) + ": name another with --data",
                    e);
        }
    }

    private LocalNodes start(final List<Integer> ports, final Path logs) throws InterruptedException {
        try {
            return LocalNodes.startOn(ports, nodeOptions(), logs, data);
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "cannot start nodes: " + e.getMessage(), e);
        }
    }

    private List<String> nodeOptions() {
        return maxMemory == null ? List.of() : List.of("--max-memory=" + maxMemory.longValue());
    }

    /** Only stored data can remember another time. The nodes must run all the same, to be mended. */
    private void warnOfClocks(final List<NodeStatus> nodes) throws InterruptedException {
        if (data == null) {
            return;
        }
        try (GrpcTransport transport =
                GrpcTransport.create(GrpcTransportOptions.builder().build())) {
            final ClockCheck clocks = new ClockCheck(
                    nodes, NodeReport.ask(transport, ProvenMembers.of(nodes), Duration.ofSeconds(VOTE_TIMEOUT_S)));
            nodes.stream()
                    .map(clocks::problemOf)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(problem -> say("the cluster " + problem));
        }
    }

    /** Returns false after an interruption. */
    private boolean awaitVotes(final String url, final Interruption interruption) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(VOTE_TIMEOUT_S);
        do {
            // A new client asks all members.
            try (QuorateClient client = QuorateClient.connect(url)) {
                NodeStatuses.await(client, Duration.ofNanos(POLL_NS));
                if (NodeStatuses.areHealthy(client)) {
                    warnOfClocks(client.nodes());
                    return true;
                }
            } catch (final ConnectionFailedException e) {
                LoggerFactory.getLogger(UpCommand.class).info("the nodes do not answer yet: {}", e.getMessage());
            }
            if (System.nanoTime() - endNs > 0) {
                throw new CommandFailure(
                        ExitCode.CANNOT_CONNECT,
                        "not all nodes vote after " + VOTE_TIMEOUT_S + " s: their logs say what they wait for");
            }
        } while (!interruption.await(POLL_NS));
        return false;
    }

    private void announce(final LocalNodes nodes, final String url) {
        final PrintWriter out = spec.commandLine().getOut();
        for (int i = 0; i < NODES; i++) {
            out.println("node " + nodes.addresses().get(i) + " is process "
                    + nodes.processIds().get(i));
        }
        out.println("ready, with the data in " + (data == null ? "memory" : data)
                + ". Ctrl-C stops the nodes. In another terminal:");
        out.println("export " + TargetOptions.VARIABLE + "=" + url);
    }

    private void watch(final LocalNodes nodes, final Interruption interruption) throws InterruptedException {
        final Set<String> reported = new HashSet<>();
        // Ctrl-C reaches the nodes too. So a death counts only if no interruption follows.
        for (List<String> dead = List.of(); !interruption.await(POLL_NS); dead = nodes.dead()) {
            if (dead.size() == NODES) {
                throw new CommandFailure(ExitCode.FAILED, "all nodes have ended: see their logs");
            }
            for (final String node : dead) {
                if (reported.add(node)) {
                    say("node " + node + " has ended. To start it again: " + commandOf(node, nodes.addresses()));
                }
            }
        }
    }

    private String commandOf(final String node, final List<String> all) {
        final String command = "quorate node --listen " + node + " --peers " + String.join(",", all);
        if (data == null) {
            return String.join(" ", command, String.join(" ", nodeOptions())).strip();
        }
        final Path folder = LocalNodes.folderOf(data.toAbsolutePath(), firstPort + all.indexOf(node));
        return command + " --data " + ShellWord.of(folder);
    }

    private void say(final String line) {
        spec.commandLine().getErr().println(line);
    }
}
