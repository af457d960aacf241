package io.quorate.bench.peers;

import com.google.gson.Gson;
import io.quorate.bench.Logs;
import io.quorate.bench.Rounds;
import io.quorate.bench.TemporaryFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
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

    @Option(names = "--launcher", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path launcher;

    @Option(names = "--program", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path program;

    @Option(names = "--cassandra", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path cassandra;

    @Option(names = "--turns", description = "Measured rounds (default: 5).")
    private int turns = 5;

    @Option(names = "--seconds", description = "Length of each load (default: 1).")
    private double seconds = 1;

    @Option(
            names = "--warm-up-seconds",
            description = "Each cluster warms up until it is steady, but at most twice so long (default: 60).")
    private int warmUpSeconds = 60;

    @Option(names = "--json", description = "Where to write the results (default: peers.json).")
    private Path json = Path.of("peers.json");

    @Option(
            names = "--step",
            description =
                    "Wait for a line on standard input before each round, so that other work can be done in between.")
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
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            return compare(Program.in(program, launcher, folder.path()));
        }
    }

    private int compare(final Program quorate) throws IOException, InterruptedException {
        try (PeerServers servers = PeerServers.all(quorate, cassandra)) {
            final BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            final PeerResults results = new PeerComparison(
                            quorate,
                            new Rounds(
                                    turns,
                                    Duration.ofMillis((long) (seconds * 1e3)),
                                    Duration.ofSeconds(2L * warmUpSeconds)))
                    .run(servers, PeerComparison.ALL, next -> await(steps, next));
            for (final Peer peer : servers.peers()) {
                await(steps, "highest rate of " + peer.name());
                results.addCapacity(peer, search(quorate, peer));
            }
            results.toResults().write(json);
            System.out.println(results.tables());
            return results.isComplete() ? 0 : FAILED;
        }
    }

    private void await(final BufferedReader steps, final String next) {
        System.out.println(next);
        if (isStepwise) {
            try {
                steps.readLine();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The highest rate that keeps the 99th percentile below 5 ms, in words, since the load generator may be the first to reach its limit. */
    private static String search(final Program quorate, final Peer peer) throws IOException, InterruptedException {
        final Path out = quorate.newPath("search");
        final List<String> arguments = new ArrayList<>(List.of(
                "search",
                "--workload=ycsb-b",
                "--slo=p99<5ms",
                "--from=1k",
                "--settle=1s",
                "--probe=2s",
                "--resolution=20%",
                "--confirm=1x5s",
                "--seed=1",
                "--progress=off",
                "--out=" + out));
        arguments.addAll(peer.arguments());
        arguments.addAll(PeerComparison.SMALL_VALUES);
        final String said = quorate.call(arguments);
        final Path file = out.resolve("search.json");
        final Map<?, ?> found = Files.exists(file) ? new Gson().fromJson(Files.readString(file), Map.class) : Map.of();
        if (found.get("maximumPerSecond") instanceof final Double maximum) {
            return String.format(Locale.ROOT, "%,.0f", maximum);
        }
        System.out.println(said);
        return found.get("unconfirmedPerSecond") instanceof final Double passed
                ? String.format(Locale.ROOT, "%,.0f or more", passed)
                : "not found";
    }
}
