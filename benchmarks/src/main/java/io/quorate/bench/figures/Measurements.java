package io.quorate.bench.figures;

import io.quorate.bench.TemporaryFolder;
import io.quorate.bench.atomic.AtomicComparison;
import io.quorate.bench.peers.NewProcesses;
import io.quorate.bench.peers.PeerComparison;
import io.quorate.bench.peers.Program;
import io.quorate.bench.results.Results;
import io.quorate.transport.grpc.Comparisons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures parts. It keeps warm JVMs from one part to the next. */
final class Measurements implements AutoCloseable {

    private static final String CASSANDRA = "load-targets/load-target-cassandra/server/target/class-path";

    private final Path root;
    private final Path jar;
    private final Pace pace;
    private final Comparisons comparisons = new Comparisons();
    private @Nullable TemporaryFolder folder;
    private @Nullable Program program;

    Measurements(final Path root, final Path jar, final Pace pace) {
        this.root = root;
        this.jar = jar;
        this.pace = pace;
    }

    Results measure(final Part part) throws IOException, InterruptedException {
        return switch (part) {
            case HEADLINE -> peers(3, Duration.ofSeconds(50)).withHazelcast();
            case PEERS -> peers(5, Duration.ofMinutes(1)).withAll(root.resolve(CASSANDRA));
            case START ->
                pace == Pace.SMOKE
                        ? NewProcesses.measure(program(), 1, 2, List.of("--warmup=0s", "--duration=1s"))
                        : NewProcesses.measure(program(), 2, 30, List.of());
            case ATOMIC ->
                new AtomicComparison(
                                pace == Pace.SMOKE
                                        ? new AtomicComparison.Times(
                                                0, 1, Duration.ofMillis(300), Duration.ofSeconds(1))
                                        : new AtomicComparison.Times(
                                                8, 5, Duration.ofMillis(700), Duration.ofSeconds(3)))
                        .measure(program());
            default -> {
                final List<String> options = part.compareOptions(pace);
                yield comparisons.run(options).about("command", "benchmarks/compare " + String.join(" ", options));
            }
        };
    }

    private PeerComparison peers(final int turns, final Duration longestWarmUp)
            throws IOException, InterruptedException {
        return pace == Pace.SMOKE
                ? new PeerComparison(program(), 1, Duration.ofMillis(100), Duration.ZERO)
                : new PeerComparison(program(), turns, Duration.ofMillis(800), longestWarmUp);
    }

    private Program program() throws IOException, InterruptedException {
        if (folder == null) {
            folder = TemporaryFolder.create();
        }
        if (program == null) {
            program = Program.in(jar, root.resolve("quorate"), Files.createTempDirectory(folder.path(), "program"));
        }
        return program;
    }

    @Override
    public void close() throws IOException {
        try (comparisons) {
            if (folder != null) {
                folder.close();
            }
        }
    }
}
