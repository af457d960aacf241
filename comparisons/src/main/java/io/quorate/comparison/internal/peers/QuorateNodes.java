package io.quorate.comparison.internal.peers;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** The cluster of every comparison: three nodes that the launcher starts, so that they have the JVM options of users. */
public final class QuorateNodes implements AutoCloseable {

    /** Each has a copy of every key. */
    public static final int COUNT = 3;

    private final Program program;
    private final ServerGroup group;
    private final String seeds;

    private QuorateNodes(final Program program, final ServerGroup group, final String seeds) {
        this.program = program;
        this.group = group;
        this.seeds = seeds;
    }

    /**
     * Starts them, and waits until all vote.
     *
     * @param folder for their logs
     * @param advertised gives the port by which others reach a node's port
     */
    public static QuorateNodes start(final Program program, final Path folder, final IntUnaryOperator advertised)
            throws IOException, InterruptedException {
        return start(program, folder, advertised, port -> List.of());
    }

    /** The same for nodes that keep their data in the folder, and sync each write. */
    public static QuorateNodes startDurable(final Program program, final Path folder, final String... options)
            throws IOException, InterruptedException {
        return start(program, folder, port -> port, port -> {
            final List<String> all = new ArrayList<>(List.of(options));
            all.add("--data=" + folder.resolve("quorate-" + port));
            return all;
        });
    }

    /** The same, with further options for the node of each port. */
    public static QuorateNodes start(
            final Program program,
            final Path folder,
            final IntUnaryOperator advertised,
            final IntFunction<List<String>> options)
            throws IOException, InterruptedException {
        final List<Integer> ports = Ports.take(COUNT);
        final List<String> names = ports.stream()
                .map(port -> "127.0.0.1:" + advertised.applyAsInt(port))
                .toList();
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (final int port : ports) {
            final List<String> arguments = new ArrayList<>(List.of(
                    "node",
                    "--listen=127.0.0.1:" + port,
                    "--advertise=" + names.get(ports.indexOf(port)),
                    "--peers=" + String.join(",", names)));
            arguments.addAll(options.apply(port));
            starts.add(() -> ServerProcess.start(port, program.command(arguments), log(folder, port)));
        }
        final ServerGroup group = ServerGroup.start(starts);
        final QuorateNodes nodes = new QuorateNodes(program, group, String.join(",", names));
        try {
            for (final int port : ports) {
                Servers.awaitLine(log(folder, port), "listening on");
            }
            nodes.awaitHealthy();
            return nodes;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private static Path log(final Path folder, final int port) {
        return folder.resolve("quorate-" + port + ".log");
    }

    /** {@return their processes} */
    public ServerGroup group() {
        return group;
    }

    /** Their addresses, between commas. */
    String seeds() {
        return seeds;
    }

    /** {@return their URL, without options} */
    public String url() {
        return "quorate://" + seeds;
    }

    /** {@return the process of a node, counted from 0} */
    public ServerProcess node(final int number) {
        return (ServerProcess) group.member(number);
    }

    void awaitHealthy() throws IOException, InterruptedException {
        program.require(List.of("ring", "--target=" + url(), "--wait-healthy=2m"));
    }

    @Override
    public void close() {
        group.close();
    }
}
