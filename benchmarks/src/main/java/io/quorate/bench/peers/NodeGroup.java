package io.quorate.bench.peers;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.ServerGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** Starts a cluster of nodes on the loopback interface, each by the launcher. */
public final class NodeGroup {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private NodeGroup() {}

    /**
     * Starts nodes, and waits until all serve.
     *
     * @param program runs them
     * @param folder for their logs
     * @param options further options of the node with a port
     * @return the nodes, to be closed by the caller
     */
    public static ServerGroup start(
            final Program program, final int count, final Path folder, final IntFunction<List<String>> options)
            throws IOException, InterruptedException {
        return start(program, count, folder, options, port -> port);
    }

    /** The same for nodes that others reach by another port than their own. */
    static ServerGroup start(
            final Program program,
            final int count,
            final Path folder,
            final IntFunction<List<String>> options,
            final IntUnaryOperator advertised)
            throws IOException, InterruptedException {
        final List<Integer> ports = new ArrayList<>();
        final List<String> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(ServerProcess.freePort());
            nodes.add("127.0.0.1:" + advertised.applyAsInt(ports.get(i)));
        }
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (final int port : ports) {
            final List<String> arguments = new ArrayList<>(List.of(
                    "node",
                    "--listen=127.0.0.1:" + port,
                    "--advertise=" + nodes.get(ports.indexOf(port)),
                    "--peers=" + String.join(",", nodes)));
            arguments.addAll(options.apply(port));
            starts.add(() -> ServerProcess.start(port, program.command(arguments), log(folder, port)));
        }
        final ServerGroup group = ServerGroup.start(starts);
        try {
            for (final int port : ports) {
                awaitLine(log(folder, port), "listening on");
            }
            return group;
        } catch (final IOException | RuntimeException e) {
            group.close();
            throw e;
        }
    }

    static int portOf(final TargetServer server) {
        return URI.create("tcp://" + server.addresses().get(0)).getPort();
    }

    private static Path log(final Path folder, final int port) {
        return folder.resolve("quorate-" + port + ".log");
    }

    static void awaitLine(final Path log, final String text) throws IOException {
        final long startNs = System.nanoTime();
        while (!Files.readString(log).contains(text)) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new IOException("a server does not get ready: " + Files.readString(log));
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
