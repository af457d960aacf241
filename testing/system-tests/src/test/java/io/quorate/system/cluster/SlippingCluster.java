package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.error.QuorateException;
import io.quorate.ringsource.internal.FileRingSource;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Node processes that can be started on any folder and with any options. Nodes have numbers from 0. */
final class SlippingCluster implements AutoCloseable {

    /** Where the nodes get their members from. */
    enum Members {
        /** Four nodes, so that it matters where a key is placed. */
        RING,
        PEERS
    }

    private static final long LIMIT_S = 120;
    private static final String VERDICT = "(?m) votes: |^quorate: |\\((belongs to|which )|has heard from all";

    private final Path folder;
    private final Members members;
    private final List<String> names;
    private final Map<Integer, Program> nodes = new TreeMap<>();
    private int folderCount;

    SlippingCluster(final Path folder, final Members members) throws IOException {
        this.folder = folder;
        this.members = members;
        this.names = Ports.take(members == Members.RING ? 4 : 3).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
    }

    boolean hasRing() {
        return members == Members.RING;
    }

    List<Integer> numbers() {
        return IntStream.range(0, names.size()).boxed().toList();
    }

    String name(final int number) {
        return names.get(number);
    }

    Program node(final int number) {
        return nodes.get(number);
    }

    // ---- folders

    Path file(final String name) {
        return folder.resolve(name);
    }

    Path ringFile() {
        return file("ring.json");
    }

    Path ownFolder(final int number) {
        return file("data-" + number);
    }

    Path foreignFolder(final int number) {
        return file("foreign-" + number);
    }

    Path emptyFolder() {
        return file("other-" + ++folderCount);
    }

    Path copyOfBackup(final int number) throws IOException {
        final Path backup = file("backup-" + number);
        final Path copy = emptyFolder();
        try (Stream<Path> files = Files.walk(backup)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(backup.relativize(file)));
            }
        }
        return copy;
    }

    void backUp() {
        for (final int number : numbers()) {
            succeed(
                    "node",
                    "backup",
                    "--data=" + ownFolder(number),
                    file("backup-" + number).toString());
        }
    }

    /** Ends this cluster, and keeps its folders. */
    void putAsideAsForeign() throws IOException, InterruptedException {
        kill(numbers());
        for (final int number : numbers()) {
            Files.move(ownFolder(number), foreignFolder(number));
        }
    }

    // ---- the ring

    /** Starts a new cluster on the nodes' own folders. */
    void found() throws IOException, InterruptedException {
        if (hasRing()) {
            createRingAgain(1, "1,1,1,1");
        }
        for (final int number : numbers()) {
            start(number, ownFolder(number));
        }
        awaitHealthy();
    }

    void createRingAgain(final long epoch, final String weights) throws IOException {
        Files.deleteIfExists(ringFile());
        command("init", "--members=" + String.join(",", names), "--weights=" + weights, "--epoch=" + epoch);
    }

    long epoch() throws IOException {
        try (FileRingSource source = new FileRingSource(ringFile())) {
            return hasRing() ? source.read().epoch() : 1;
        }
    }

    void command(final String name, final String... more) {
        succeed(Stream.concat(Stream.of("cluster", name, "--ring=file:" + ringFile()), Stream.of(more))
                .toArray(String[]::new));
    }

    private static void succeed(final String... args) {
        final Cli.Result result = Cli.run(args);
        assertEquals(0, result.exitCode(), result::toString);
    }

    // ---- processes

    void start(final int number, final Path data, final String... more) throws IOException {
        final String source = hasRing() ? "--ring=file:" + ringFile() : "--peers=" + String.join(",", names);
        startAlone(
                number, data, Stream.concat(Stream.of(source), Stream.of(more)).toArray(String[]::new));
    }

    void startAlone(final int number, final Path data, final String... more) throws IOException {
        final List<String> args = new ArrayList<>(List.of("node", "--listen=" + name(number), "--data=" + data));
        args.addAll(List.of(more));
        nodes.put(number, Program.start(folder, args.toArray(String[]::new)));
    }

    void kill(final List<Integer> numbers) throws InterruptedException {
        for (final int number : numbers) {
            node(number).kill();
        }
    }

    /** Waits until each of these nodes votes, refuses its folder, or has found out what it waits for. */
    void awaitVerdicts(final List<Integer> numbers) throws InterruptedException {
        for (final int number : numbers) {
            // If all others have refused their folders and ended, it rightly waits for them.
            final String alone = "|waits for (?:\\S+ \\(connection refused\\)(?:, |$)){" + (names.size() - 1) + "}";
            Poll.withinSeconds(LIMIT_S, () -> node(number).hasSaid(VERDICT) || haveOthersEnded(number));
            node(number).awaitErr(VERDICT + (haveOthersEnded(number) ? alone : ""), LIMIT_S);
        }
    }

    private boolean haveOthersEnded(final int number) {
        return numbers().stream()
                .noneMatch(
                        other -> other != number && Program.isAlive(node(other).pid()));
    }

    void awaitHealthy() throws InterruptedException {
        for (final int number : numbers()) {
            node(number).awaitErr(" votes: ");
        }
        final StringBuilder last = new StringBuilder();
        assertTrue(
                Poll.withinSeconds(LIMIT_S, () -> {
                    try (QuorateClient client = connect()) {
                        last.setLength(0);
                        client.nodes().forEach(node -> last.append(NodeStatuses.text(node))
                                .append('\n'));
                        return NodeStatuses.areHealthy(client);
                    }
                }),
                last::toString);
    }

    QuorateClient connect() {
        return NodeProcesses.client(String.join(",", names)).connect();
    }

    /** Null if every node has refused its folder. */
    @Nullable
    QuorateClient connectIfPossible() {
        try {
            return connect();
        } catch (final QuorateException e) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        nodes.values().forEach(Program::close);
        try {
            // Otherwise they may write to a folder that is being deleted.
            kill(List.copyOf(nodes.keySet()));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while nodes end", e);
        }
    }
}
