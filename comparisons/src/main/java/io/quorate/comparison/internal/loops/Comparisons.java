package io.quorate.comparison.internal.loops;

import io.quorate.bench.internal.nodes.NodesProcess;
import io.quorate.comparison.internal.results.Results;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs command lines of {@link Compare}, one after the other. All have their clients in this JVM and their nodes in one
 * other, so each finds warm what those before it have used.
 *
 * <p><b>Threads.</b> One.
 */
public final class Comparisons implements AutoCloseable {

    private @Nullable NodesProcess process;

    /** Starts nothing yet. */
    public Comparisons() {}

    /**
     * Compares, and prints a table.
     *
     * @param args options of {@code comparisons/compare}
     */
    public Results run(final List<String> args) throws IOException, InterruptedException {
        return run(CompareOptions.parse(args.toArray(String[]::new)));
    }

    Results run(final CompareOptions options) throws IOException, InterruptedException {
        if (process == null || !process.isAlive()) {
            process = NodesProcess.start();
        }
        final Results results = new Results()
                .about("label", options.label())
                .about("rounds", options.rounds())
                .about("warmUpRounds", options.warmUpRounds())
                .about("seconds", options.measureNs() / 1e9)
                .about("reference", options.reference());
        final ThroughputComparison comparison = new ThroughputComparison(options, process);
        final boolean well = comparison.run();
        return results.section("throughput", comparison.rows(), well);
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.close();
        }
    }
}
