package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.quorum.Consistency;
import io.quorate.testkit.internal.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes as an operator starts them, each in a process of its own. Prefer {@link NodeServers}, which cost less. Nodes have numbers
 * from 0. In their options and their environment, {@value #NUMBER} stands for that number.
 */
public final class NodeProcesses implements AutoCloseable {

    public static final int COUNT = 3;
    public static final String NUMBER = "{n}";

    /** Options and logs of three stores. */
    public static final long EMPTY_BYTES = 500_000;

    private static final int MAX_NODES = 11;
    private static final long TIMEOUT_S = 1_200;

    private final Path folder;
    private final Map<String, String> environment;
    private final List<String> addresses;
    private final @Nullable String ring;
    private final List<String> commonOptions = new ArrayList<>();
    private final Map<Integer, Program> nodes = new TreeMap<>();
    private final List<Program> started = new ArrayList<>();

    private NodeProcesses(final Path folder, final Map<String, String> environment, final @Nullable String ring)
            throws IOException {
        this.folder = folder;
        this.environment = environment;
        this.ring = ring;
        this.addresses = Stream.generate(Ports::address).limit(MAX_NODES).toList();
    }

    /** Starts three nodes with {@code --peers}, and waits until they listen. */
    public static NodeProcesses start(final Path folder, final String... options)
            throws IOException, InterruptedException {
        return start(folder, Map.of(), options);
    }

    /** The same, with more in their environment. */
    public static NodeProcesses start(final Path folder, final Map<String, String> environment, final String... options)
            throws IOException, InterruptedException {
        final NodeProcesses cluster = new NodeProcesses(folder, environment, null);
        cluster.commonOptions.add("--peers=" + cluster.target());
        cluster.commonOptions.addAll(List.of(options));
        boolean ok = false;
        try {
            for (int number = 0; number < COUNT; number++) {
                cluster.launch(number);
            }
            for (final Program node : cluster.nodes.values()) {
                node.awaitOut("listening on ");
            }
            ok = true;
            return cluster;
        } finally {
            if (!ok) {
                cluster.close();
            }
        }
    }

    /** For linearizable nodes with data folders, whose members are in a file. {@link #init} starts them. */
    public static NodeProcesses withRing(final Path folder, final Map<String, String> environment) throws IOException {
        return withRing(folder, environment, "file:" + folder.resolve("ring.json"));
    }

    /** The same for any ring source. */
    public static NodeProcesses withRing(final Path folder, final Map<String, String> environment, final String ring)
            throws IOException {
        final NodeProcesses cluster = new NodeProcesses(folder, environment, ring);
        cluster.commonOptions.addAll(List.of(
                "--ring=" + ring,
                "--linearizable-puts",
                "--metrics-listen=127.0.0.1:0",
                "--data=" + folder.resolve("data-") + NUMBER));
        return cluster;
    }

    /** For linearizable nodes of any release. The test launches each, with the options that its release knows. */
    public static NodeProcesses ofReleases(final Path folder) throws IOException {
        final NodeProcesses cluster = new NodeProcesses(folder, Map.of(), null);
        cluster.commonOptions.add("--linearizable-puts");
        return cluster;
    }

    /** For nodes that the caller launches, each with all its options. */
    static NodeProcesses withoutOptions(final Path folder, final Map<String, String> environment) throws IOException {
        return new NodeProcesses(folder, environment, null);
    }

    /** Settings of a client by {@link #url(String)}, which a busy machine does not keep from connecting. */
    public static QuorateClientBuilder client(final String target) {
        return QuorateClient.builder(url(target) + "?dial-timeout=60s");
    }

    /** A linearizable client that knows of the first node only, and whose operations a busy machine does not fail. */
    public QuorateClientBuilder client() {
        return linearizableClient(address(0));
    }

    /** The same client, but one node is out of its reach: it dials the address of a fourth node instead, which must not run. */
    public QuorateClientBuilder clientWithout(final int number) {
        return rerouted(client(), address(number), address(COUNT));
    }

    public static QuorateClientBuilder rerouted(final QuorateClientBuilder client, final String from, final String to) {
        return client.transport(new ReroutedTransport(
                NodeTransport.chosen().create(Duration.ofSeconds(60), null, null),
                address -> address.equals(from) ? to : address));
    }

    static QuorateClientBuilder linearizableClient(final String target) {
        return client(target).consistency(Consistency.LINEARIZABLE).requestTimeout(Duration.ofSeconds(30));
    }

    /** The URL of these servers, with the {@linkplain NodeTransport#chosen() chosen} transport. */
    public static String url(final String target) {
        return NodeTransport.chosen().url(target);
    }

    /** The same for the first three nodes. */
    public String url() {
        return url(target());
    }

    /** The addresses of the first three nodes. */
    public String target() {
        return String.join(",", addresses.subList(0, COUNT));
    }

    public String address(final int number) {
        return addresses.get(number);
    }

    public Program node(final int number) {
        return Objects.requireNonNull(nodes.get(number));
    }

    /** Nodes that start from now on get no folder. */
    public void keepDataInMemory() {
        commonOptions.removeIf(option -> option.startsWith("--data="));
    }

    /** Creates a cluster of the first nodes in the ring source, and waits until they vote. */
    public void init(final int count, final String... options) throws IOException, InterruptedException {
        succeed("init", "--linearizable-puts", "--members", String.join(",", addresses.subList(0, count)));
        for (int number = 0; number < count; number++) {
            launch(number, options);
        }
        awaitVotes();
    }

    /** Starts a node, and does not wait for it. */
    public Program launch(final int number, final String... options) throws IOException {
        return keep(number, Program.start(folder, numbered(environment, number), nodeLine(number, options)));
    }

    /** The same with the program of a release. */
    public Program launch(final int number, final Path jar, final String... options) throws IOException {
        return keep(number, Program.startOther(jar, folder, nodeLine(number, options)));
    }

    /** Starts a node that has ended, and waits until it listens. */
    public void restart(final int number) throws IOException, InterruptedException {
        restart(number, environment);
    }

    /** The same, in another environment. */
    public void restart(final int number, final Map<String, String> other) throws IOException, InterruptedException {
        keep(number, Program.start(folder, numbered(other, number), nodeLine(number)))
                .awaitOut("listening on ");
    }

    private static Map<String, String> numbered(final Map<String, String> variables, final int number) {
        final Map<String, String> own = new TreeMap<>(variables);
        own.replaceAll((name, value) -> value.replace(NUMBER, Integer.toString(number)));
        return own;
    }

    private String[] nodeLine(final int number, final String... options) {
        return Stream.of(List.of("node", "--listen=" + address(number)), commonOptions, List.of(options))
                .flatMap(List::stream)
                .map(option -> option.replace(NUMBER, Integer.toString(number)))
                .toArray(String[]::new);
    }

    private Program keep(final int number, final Program node) {
        nodes.put(number, node);
        started.add(node);
        return node;
    }

    /** Waits until all vote. If a second node loses its data before that, the cluster waits for its operator. */
    public void awaitVotes() throws InterruptedException {
        for (final Program node : nodes.values()) {
            node.awaitErr(" votes: ");
        }
    }

    /** Waits long enough for a node to pull a large store. */
    public void awaitVote(final int number) throws InterruptedException {
        node(number).awaitErr(" votes: ", TIMEOUT_S);
    }

    public void stop(final int number) throws IOException, InterruptedException {
        node(number).signal("TERM");
        node(number).end();
    }

    public void kill(final int number) throws InterruptedException {
        node(number).kill();
    }

    public void signalAll(final String name) throws IOException, InterruptedException {
        for (final Program node : nodes.values()) {
            node.signal(name);
        }
    }

    /** Starts {@code quorate cluster} in a process, which the test can watch or kill. */
    public Program begin(final String command, final String... more) throws IOException {
        final Program program = Program.start(folder, clusterLine(ring, command, more));
        started.add(program);
        return program;
    }

    /** Runs {@code quorate cluster} in the test's JVM, and returns its output. */
    public String succeed(final String command, final String... more) {
        return outputOf(Cli.run(clusterLine(ring, command, more)));
    }

    /** Runs any command of a release, and returns its output. */
    public String succeed(final Path jar, final String line) throws IOException, InterruptedException {
        try (Program command = Program.startOther(jar, folder, line.split(" ", -1))) {
            return outputOf(command.end());
        }
    }

    /** Waits for a command that has begun, and returns its output. */
    public static String succeed(final Program command) throws IOException, InterruptedException {
        return outputOf(command.end(TIMEOUT_S));
    }

    static String[] clusterLine(final @Nullable String ring, final String command, final String... more) {
        Objects.requireNonNull(ring, "quorate cluster needs a ring source: use withRing");
        return Stream.concat(Stream.of("cluster", command, "--ring=" + ring), Stream.of(more))
                .toArray(String[]::new);
    }

    private static String outputOf(final Cli.Result result) {
        assertEquals(0, result.exitCode(), result::toString);
        return result.out();
    }

    public Path data(final int number) {
        return folder.resolve("data-" + number);
    }

    /** The size of the databases of the first nodes. */
    public long bytesOnDisk(final int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> Objects.requireNonNull(
                        data(number).resolve("db").toFile().listFiles()))
                .flatMap(Arrays::stream)
                .mapToLong(File::length)
                .sum();
    }

    public long keyCount(final int number) {
        return (long) node(number).metric("quorate_node_keys");
    }

    @Override
    public void close() {
        started.forEach(Program::close);
        // Otherwise they may write to a folder that is being deleted.
        assertAll(started.stream().map(program -> program::kill));
    }
}
