package io.quorate.bench.peers;

import com.google.gson.Gson;
import io.quorate.bench.Logs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares Quorate with other clusters, in turn, by one generator with one seed. */
@Command(
        name = "benchmarks/peers",
        mixinStandardHelpOptions = true,
        description = "Puts every cluster that is installed here under the same loads, in turn, and prints a table.")
public final class Peers implements Callable<Integer> {

    private static final int FAILED = 1;
    private static final long LONGEST_LOAD_S = 300;
    private static final List<String> JVM = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xms256m",
            "-XX:NewSize=160m",
            "-XX:+AlwaysPreTouch");

    @Option(names = "--program", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path program;

    @Option(names = "--cassandra", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path cassandra;

    @Option(
            names = "--turns",
            description = "How often each cluster has its turn, after one that does not count (default: 5).")
    private int turns = 5;

    @Option(names = "--seconds", description = "Length of each load (default: 1).")
    private double seconds = 1;

    @Option(names = "--json", description = "Where to write the results (default: peers.json).")
    private Path json = Path.of("peers.json");

    @Option(
            names = "--step",
            description =
                    "Wait for a line on standard input before each turn, so that other work can be done in between.")
    private boolean isStepwise;

    private Peers() {}

    /**
     * Compares.
     *
     * @param args see {@code --help}
     */
    public static void main(final String[] args) {
        Logs.onlyWarnings();
        System.exit(new CommandLine(new Peers()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path folder = Files.createTempDirectory("peers");
        try (PeerServers servers = PeerServers.start(program, cassandra, folder)) {
            final PeerResults results = new PeerResults(servers.peers(), turns, seconds);
            final BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (int turn = 0; turn <= turns; turn++) {
                await(steps, "turn " + turn + " of " + turns);
                for (final Peer peer : servers.peers()) {
                    final List<String> lines = turnOf(peer);
                    if (turn > 0) {
                        results.add(peer, lines);
                    }
                }
            }
            for (final Peer peer : servers.peers()) {
                if (!peer.target().startsWith(Peer.UNARY)) {
                    await(steps, "highest rate of " + peer.name());
                    results.addCapacity(peer, search(peer, folder.resolve("search-" + peer.name())));
                }
            }
            Files.writeString(json, results.json());
            System.out.println(results.tables());
            return results.isComplete() ? 0 : FAILED;
        } finally {
            delete(folder);
        }
    }

    private void await(final BufferedReader steps, final String next) throws IOException {
        System.out.println(next);
        if (isStepwise) {
            steps.readLine();
        }
    }

    /** Repeats a turn once that did not get through, so that one stall does not cost the whole comparison. */
    private List<String> turnOf(final Peer peer) throws IOException, InterruptedException {
        final List<String> lines = load(peer);
        if (PeerResults.isWholeTurn(lines)) {
            return lines;
        }
        System.out.println(peer.name() + " did not finish its turn, and gets another one");
        return load(peer);
    }

    private List<String> load(final Peer peer) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(JVM);
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                PeerLoad.class.getName(),
                peer.target(),
                program.resolveSibling("targets").toString(),
                Double.toString(seconds)));
        return run(command);
    }

    /** The highest rate that keeps the 99th percentile below 5 ms, in words, since the load generator may be the first to reach its limit. */
    private String search(final Peer peer, final Path out) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(JVM);
        command.addAll(List.of(
                "-jar",
                program.toString(),
                "search",
                "--target=" + peer.target(),
                "--workload=ycsb-b",
                "--key-dist=" + PeerLoad.KEY_DIST,
                "--value-size=" + PeerLoad.VALUE_BYTES,
                "--slo=p99<5ms",
                "--from=1k",
                "--warmup=2s",
                "--settle=1s",
                "--probe=2s",
                "--resolution=20%",
                "--confirm=1x5s",
                "--seed=1",
                "--progress=off",
                "--out=" + out));
        final List<String> lines = run(command);
        final Path file = out.resolve("search.json");
        final Map<?, ?> found = Files.exists(file) ? new Gson().fromJson(Files.readString(file), Map.class) : Map.of();
        if (found.get("maximumPerSecond") instanceof final Double maximum) {
            return String.format(Locale.ROOT, "%,.0f", maximum);
        }
        lines.forEach(System.out::println);
        return found.get("unconfirmedPerSecond") instanceof final Double passed
                ? String.format(Locale.ROOT, "%,.0f or more", passed)
                : "not found";
    }

    private static List<String> run(final List<String> command) throws IOException, InterruptedException {
        final Path out = Files.createTempFile("peer", ".out");
        final Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            if (!process.waitFor(LONGEST_LOAD_S, TimeUnit.SECONDS)) {
                System.out.println("stopped after " + LONGEST_LOAD_S + " s");
            }
            return Files.readAllLines(out);
        } finally {
            process.destroyForcibly();
            Files.delete(out);
        }
    }

    private static void delete(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted((a, b) -> b.compareTo(a)).forEach(file -> file.toFile().delete());
        }
    }
}
