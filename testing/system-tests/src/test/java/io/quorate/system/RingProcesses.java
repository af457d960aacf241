package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClientBuilder;
import io.quorate.internal.net.FreePorts;
import io.quorate.load.cli.Cli;
import io.quorate.load.cli.Program;
import io.quorate.quorum.Consistency;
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
import org.junit.jupiter.api.condition.OS;

/** Node processes with data folders that take their members from a ring source, and the commands that change them. Nodes have numbers from 0. */
public final class RingProcesses implements AutoCloseable {
    /** Options and logs of three stores. */
    public static final long EMPTY_BYTES = 500_000;

    private static final int MOST_NODES = 11;
    private static final long LONGEST_S = 1_200;

    private final Path folder;
    private final String ring;
    private final Map<String, String> environment;
    private final List<String> names;
    private final Map<Integer, Program> nodes = new TreeMap<>();
    private final List<Program> started = new ArrayList<>();
    private boolean isOnDisk = true;

    /** With the members in a file. */
    public RingProcesses(final Path folder, final Map<String, String> environment) throws IOException {
        this(folder, environment, "file:" + folder.resolve("ring.json"));
    }

    public RingProcesses(final Path folder, final Map<String, String> environment, final String ring)
            throws IOException {
        this.folder = folder;
        this.ring = ring;
        this.environment = environment;
        // Some start late. On the usual address, any connection of the machine could take their ports until then.
        final String host = OS.LINUX.isCurrentOs()
                ? "127.0.1." + (1 + ProcessHandle.current().pid() % 250)
                : "127.0.0.1";
        this.names = FreePorts.find(host, MOST_NODES).stream()
                .map(port -> host + ':' + port)
                .toList();
    }

    /** Nodes that start from now on get no folder. */
    public void keepDataInMemory() {
        isOnDisk = false;
    }

    /** Creates a linearizable cluster of the first nodes, and waits until they vote. */
    public void init(final int count, final String... nodeOptions) throws IOException, InterruptedException {
        succeed("init", "--linearizable-puts", "--members", String.join(",", names.subList(0, count)));
        for (int number = 0; number < count; number++) {
            start(number, nodeOptions);
        }
        for (int number = 0; number < count; number++) {
            awaitVote(number);
        }
    }

    public void start(final int number, final String... options) throws IOException {
        final List<String> args = new ArrayList<>(List.of(
                "node",
                "--ring=" + ring,
                "--linearizable-puts",
                "--listen=" + name(number),
                "--metrics-listen=127.0.0.1:0"));
        if (isOnDisk) {
            args.add("--data=" + data(number));
        }
        args.addAll(List.of(options));
        nodes.put(number, Program.start(folder, environment, args.toArray(String[]::new)));
        started.add(node(number));
    }

    public void awaitVote(final int number) throws InterruptedException {
        node(number).awaitErr(" votes: ", LONGEST_S);
    }

    /** Starts {@code quorate cluster}. */
    public Program begin(final String command, final String... more) throws IOException {
        final List<String> args = new ArrayList<>(List.of("cluster", command, "--ring=" + ring));
        args.addAll(List.of(more));
        final Program program = Program.start(folder, args.toArray(String[]::new));
        started.add(program);
        return program;
    }

    /** Runs {@code quorate cluster}; what it prints. */
    public String succeed(final String command, final String... more) throws IOException, InterruptedException {
        return succeed(begin(command, more));
    }

    public static String succeed(final Program command) throws IOException, InterruptedException {
        final Cli.Result result = command.end(LONGEST_S);
        assertEquals(0, result.exitCode(), result::toString);
        return result.out();
    }

    /** A client that knows of the first node only, and whose operations a busy machine does not fail. */
    public QuorateClientBuilder client() {
        return NodeProcesses.client(name(0))
                .consistency(Consistency.LINEARIZABLE)
                .requestTimeout(Duration.ofSeconds(30));
    }

    public String name(final int number) {
        return names.get(number);
    }

    public Program node(final int number) {
        return Objects.requireNonNull(nodes.get(number));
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
