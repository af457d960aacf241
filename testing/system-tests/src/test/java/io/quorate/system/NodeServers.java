package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Cli;
import io.quorate.node.SyncOptions;
import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Complete nodes in the test's JVM, with numbers from 0. They start at a small part of the cost of {@link NodeProcesses}, which are for
 * signals, failing disks, wrong clocks and older releases.
 */
public final class NodeServers implements AutoCloseable {

    /** A replica then stays stale until it restarts, or the test repairs it. */
    public static final UnaryOperator<NodeServerBuilder> WITHOUT_REPAIRS = node ->
            node.syncOptions(SyncOptions.DEFAULT.withUpkeep(SyncOptions.DEFAULT_RECLAIM_AFTER_NS, SyncOptions.NEVER));

    private static final int MAX_NODES = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<String> addresses =
            Stream.generate(Ports::address).limit(MAX_NODES).toList();
    private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();

    /** Null for nodes in memory. */
    private final Path folder;

    /** Null for nodes with a fixed list of peers. */
    private final String ring;

    /** A start blocks until the node is a member, so it has a thread of its own. */
    private record Node(Thread starter, CompletableFuture<NodeServer> server) {}

    private NodeServers(final Path folder, final String ring) {
        this.folder = folder;
        this.ring = ring;
    }

    /** Starts three nodes, and waits until they vote. */
    public static NodeServers inMemory() throws Exception {
        return inMemory(UnaryOperator.identity());
    }

    public static NodeServers inMemory(final UnaryOperator<NodeServerBuilder> options) throws Exception {
        return new NodeServers(null, null).start(NodeProcesses.COUNT, options);
    }

    public static NodeServers onDisk(final Path folder) throws Exception {
        return new NodeServers(folder, null).start(NodeProcesses.COUNT, UnaryOperator.identity());
    }

    /** Starts linearizable nodes on disk, {@link #WITHOUT_REPAIRS}. Their members are in a file. */
    public static NodeServers withRing(final Path folder, final int count) throws Exception {
        final NodeServers cluster = new NodeServers(folder, "file:" + folder.resolve("ring.json"));
        cluster.succeed(
                "init", "--linearizable-puts", "--members", String.join(",", cluster.addresses.subList(0, count)));
        return cluster.start(count, WITHOUT_REPAIRS);
    }

    private NodeServers start(final int count, final UnaryOperator<NodeServerBuilder> options) throws Exception {
        try {
            for (int number = 0; number < count; number++) {
                launch(number, options);
            }
            for (int number = 0; number < count; number++) {
                node(number).awaitReady(TIMEOUT);
            }
            return this;
        } catch (final Exception e) {
            close();
            throw e;
        }
    }

    /** Starts a node, and does not wait for it. */
    public void launch(final int number, final UnaryOperator<NodeServerBuilder> options) {
        final NodeServerBuilder builder =
                NodeServer.builder().listen(address(number)).warmup(Duration.ZERO);
        if (ring == null) {
            builder.peers(addresses.subList(0, NodeProcesses.COUNT));
        } else {
            builder.ring(ring).linearizablePuts(true).joinTimeout(TIMEOUT);
        }
        if (folder != null) {
            builder.data(data(number));
        }
        final CompletableFuture<NodeServer> server = new CompletableFuture<>();
        final Thread starter = new Thread(() -> {
            try {
                server.complete(options.apply(builder).start());
            } catch (final Exception e) {
                server.completeExceptionally(e);
            }
        });
        nodes.put(number, new Node(starter, server));
        starter.start();
    }

    /** Starts a node that was stopped, and waits until it is ready. */
    public void restart(final int number, final UnaryOperator<NodeServerBuilder> options) throws Exception {
        launch(number, options);
        node(number).awaitReady(TIMEOUT);
    }

    /** Unlike {@link #restart}, it does not wait until the node has compared its keys. */
    public void awaitVote(final int number) {
        Poll.until("node " + number + " votes", () -> node(number).node().notReady() == null);
    }

    /** Drops the node's connections with their requests unanswered. Unlike a crash, it then closes its store. */
    public void stop(final int number) {
        nodes.get(number).starter().interrupt();
        try (NodeServer server = node(number)) {
            server.grpc().stop(Duration.ZERO);
        } catch (final CompletionException e) {
            if (!(e.getCause() instanceof InterruptedException)) {
                throw e;
            }
        } finally {
            nodes.remove(number);
        }
    }

    private NodeServer node(final int number) {
        return nodes.get(number)
                .server()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    public String address(final int number) {
        return addresses.get(number);
    }

    /** The addresses of the first three nodes. */
    public String target() {
        return String.join(",", addresses.subList(0, NodeProcesses.COUNT));
    }

    public String url() {
        return NodeProcesses.url(target());
    }

    public QuorateClientBuilder client() {
        return NodeProcesses.linearizableClient(address(0));
    }

    /** The same client, but one node is out of its reach: it dials the address of the fifth node instead, which must not run. */
    public QuorateClientBuilder clientWithout(final int number) {
        return NodeProcesses.rerouted(client(), address(number), address(MAX_NODES - 1));
    }

    public Path data(final int number) {
        return folder.resolve("data-" + number);
    }

    public long keyCount(final int number) {
        return node(number).node().entryCount();
    }

    /** Runs {@code quorate cluster} in the test's JVM. */
    public void succeed(final String command, final String... more) {
        Cli.run(clusterLine(command, more)).expect(0, "");
    }

    public String[] clusterLine(final String command, final String... more) {
        return NodeProcesses.clusterLine(ring, command, more);
    }

    @Override
    public void close() {
        assertAll(List.copyOf(nodes.keySet()).stream().map(number -> () -> stop(number)));
    }
}
