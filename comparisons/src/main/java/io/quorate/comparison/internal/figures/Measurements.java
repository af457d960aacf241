package io.quorate.comparison.internal.figures;

import io.quorate.bench.internal.TemporaryFolder;
import io.quorate.comparison.internal.atomic.AtomicComparison;
import io.quorate.comparison.internal.jobs.FleetComparison;
import io.quorate.comparison.internal.jobs.JobComparison;
import io.quorate.comparison.internal.jobs.TransferComparison;
import io.quorate.comparison.internal.loops.Comparisons;
import io.quorate.comparison.internal.overload.OverloadComparison;
import io.quorate.comparison.internal.peers.PauseComparison;
import io.quorate.comparison.internal.peers.PeerComparison;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures parts. It keeps warm JVMs from one part to the next. */
final class Measurements implements AutoCloseable {

    private static final String CASSANDRA = "load-targets/load-target-cassandra/server/target/class-path";

    private final Path root;
    private final Path jar;
    private final Comparisons comparisons = new Comparisons();
    private @Nullable TemporaryFolder folder;
    private @Nullable Program program;

    Measurements(final Path root, final Path jar) {
        this.root = root;
        this.jar = jar;
    }

    Results measure(final Part part, final Rounds rounds) throws IOException, InterruptedException {
        return switch (part) {
            case HEADLINE -> new JobComparison(program(), rounds).inMemory();
            case DISK -> new JobComparison(program(), rounds).onDisk(root.resolve(CASSANDRA));
            case COLD -> new JobComparison(program(), rounds).beyondTheCaches();
            case TRANSFERS -> TransferComparison.measure(program(), rounds);
            case FLEET -> FleetComparison.measure(program(), rounds);
            case PAUSES -> new PauseComparison(program(), rounds).measure();
            case OVERLOAD -> OverloadComparison.measure(program(), rounds);
            case CLUSTERS -> new PeerComparison(program(), rounds).clusters();
            case STEPS -> Steps.measure(rounds);
            case ATOMIC -> new AtomicComparison(rounds).measure(program());
            default -> {
                final List<String> options = part.compareOptions(rounds);
                yield comparisons.run(options).about("command", "comparisons/compare " + String.join(" ", options));
            }
        };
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
