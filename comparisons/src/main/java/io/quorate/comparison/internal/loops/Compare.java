package io.quorate.comparison.internal.loops;

import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.results.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares the {@link Sides} in turn, with the same nodes, the same two warm JVMs and short measurements. It reports
 * ratios within each round, so anything that slows the machine for a while slows all sides.
 *
 * <pre>comparisons/compare --json results.json</pre>
 *
 * <p>It does not use JMH's forks, which would spend most of the time warming up and put minutes between rounds. The price is that the sides
 * share compiled code; {@code GrpcQuorumBenchmark} runs the same operations in separate forks.
 */
public final class Compare {

    private static final int USAGE_ERROR = 2;
    private static final int FAILED = 1;

    private Compare() {}

    /**
     * Runs the requested comparison, prints a table, and writes the results. Exits with 1 if a side failed, and with 2 if the arguments are
     * wrong.
     *
     * @param args see {@code --help}
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        if (List.of(args).contains("--help")) {
            System.out.print(CompareOptions.usage());
            return;
        }
        final CompareOptions options;
        try {
            options = CompareOptions.parse(args);
        } catch (final IllegalArgumentException e) {
            System.err.println("compare: " + e.getMessage());
            System.err.print(CompareOptions.usage());
            System.exit(USAGE_ERROR);
            return;
        }
        if (!run(options)) {
            System.exit(FAILED);
        }
    }

    /** Tells whether all went well. */
    static boolean run(final CompareOptions options) throws IOException, InterruptedException {
        final Results results;
        try (Comparisons comparisons = new Comparisons()) {
            results = comparisons.run(options);
        }
        final Path file = options.json();
        if (file != null) {
            results.write(file);
            System.out.println("written to " + file);
        }
        return results.isComplete();
    }
}
