package io.quorate.load.internal.cluster;

import io.quorate.internal.net.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster of nodes on the loopback interface, each in its own process.
 *
 * <p><b>Threads.</b> Thread-safe; {@link #start} and {@link #close} wait for a bounded time.
 *
 * <p><b>Guarantee.</b> The processes end when this object is closed, and when this JVM ends or is killed.
 */
public final class LocalNodes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalNodes.class);
    private static final String HOST = "127.0.0.1";
    private static final String NODE_FOLDER = "node-";
    private static final int MAX_STARTS = 3;
    private static final long START_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long STOP_NS = TimeUnit.SECONDS.toNanos(5);

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Thread hook = new Thread(this::stopAll, "quorate-stop-nodes");
    private boolean closed;

    private LocalNodes() {}

    /**
     * Starts a cluster.
     *
     * @param nodeOptions options of every node, beside where it listens and who its peers are
     * @param logs folder where what the nodes say goes
     * @param data folder where the nodes keep their data, each under its own port, which it has again in the next cluster; null for memory
     * @return the nodes, all of which serve
     * @throws IOException if that cannot be; nothing is left running
     * @throws InterruptedException if the thread is interrupted; nothing is left running
     */
    public static LocalNodes start(
            final int count, final List<String> nodeOptions, final Path logs, final @Nullable Path data)
            throws IOException, InterruptedException {
        final List<String> options = new ArrayList<>(nodeOptions);
        // The load's own warm-up compiles exactly the node code that the load uses.
        options.add("--warmup=0s");
        // The first ping between them would come after 20 s, and make each compile its network code again.
        options.add("--ping-early");
        for (int tries = 1; ; tries++) {
            final List<Integer> known = data == null ? List.of() : portsIn(data);
            if (!known.isEmpty() && known.size() != count) {
                throw new IOException(data + " holds the data of " + known.size() + " nodes, not of " + count
                        + ": name another directory");
            }
            try {
                return startOn(known.isEmpty() ? FreePorts.find(HOST, count) : known, options, logs, data);
            } catch (final IOException e) {
                // Another program may have taken a port in the moment between finding it and listening on it.
                if (tries == MAX_STARTS) {
                    throw e;
                }
            }
        }
    }

    /** Like {@link #start}, on these ports and with only these options. */
    public static LocalNodes startOn(
            final List<Integer> ports, final List<String> nodeOptions, final Path logs, final @Nullable Path data)
            throws IOException, InterruptedException {
        final LocalNodes started = new LocalNodes();
        boolean ok = false;
        try {
            started.startAll(ports, nodeOptions, Files.createDirectories(logs), data);
            ok = true;
            return started;
        } finally {
            if (!ok) {
                // Kill the nodes: they have taken no writes yet, and one that is still starting would take seconds to
                // stop.
                started.nodes.forEach(NodeProcess::kill);
                started.close();
            }
        }
    }

    /** {@return the folder of the node on a port} */
    public static Path folderOf(final Path data, final int port) {
        return data.resolve(NODE_FOLDER + port);
    }

    /** {@return the nodes' addresses, in the order of their start} */
    public List<String> addresses() {
        return nodes.stream().map(NodeProcess::name).toList();
    }

    /** {@return the nodes' process ids, in the order of their start} */
    public List<Long> processIds() {
        return nodes.stream().map(NodeProcess::pid).toList();
    }

    /** {@return the addresses of nodes that ended without being stopped} */
    public List<String> dead() {
        return nodes.stream()
                .filter(node -> !node.isAlive())
                .map(NodeProcess::name)
                .toList();
    }

    /** Stops all nodes, by force if they do not stop by themselves. Idempotent. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            LOG.debug("the JVM is shutting down: the hook stops the nodes too", e);
        }
        stopAll();
    }

    private void startAll(
            final List<Integer> ports, final List<String> nodeOptions, final Path logs, final @Nullable Path data)
            throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(hook);
        final List<String> addresses =
                ports.stream().map(port -> HOST + ":" + port).toList();
        final String peers = String.join(",", addresses);
        for (int i = 0; i < ports.size(); i++) {
            final List<String> command = JavaCommand.ofThisProgram();
            command.addAll(List.of("node", "--listen", addresses.get(i), "--peers", peers, "--stop-with-input"));
            command.addAll(nodeOptions);
            if (data != null) {
                // Their JVMs size their heaps as if each had the machine to itself.
                command.add("--nodes-on-machine=" + ports.size());
                command.add("--data");
                command.add(folderOf(data, ports.get(i)).toString());
            }
            add(NodeProcess.start(addresses.get(i), command, logs.resolve("node-" + (i + 1) + ".log")));
        }
        final long deadlineNs = System.nanoTime() + START_NS;
        for (final NodeProcess node : nodes) {
            if (!node.awaitReady(deadlineNs - System.nanoTime())) {
                throw new IOException("node " + node.name() + " does not serve: " + node.problem());
            }
        }
    }

    /** The ports of nodes that have kept their data: a node's name, which has its port, decides which keys it holds. */
    public static List<Integer> portsIn(final Path data) throws IOException {
        if (!Files.isDirectory(data)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(data)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> name.matches(NODE_FOLDER + "[0-9]{1,5}"))
                    .map(name -> Integer.valueOf(name.substring(NODE_FOLDER.length())))
                    .sorted()
                    .toList();
        }
    }

    private synchronized void add(final NodeProcess node) throws IOException {
        nodes.add(node);
        if (closed) {
            throw new IOException("the program is ending");
        }
    }

    private synchronized void stopAll() {
        closed = true;
        nodes.forEach(NodeProcess::askToStop);
        final long deadlineNs = System.nanoTime() + STOP_NS;
        for (final NodeProcess node : nodes) {
            try {
                node.awaitEnd(deadlineNs - System.nanoTime());
            } catch (final InterruptedException e) {
                nodes.forEach(NodeProcess::kill);
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
