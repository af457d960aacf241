package io.quorate.comparison.internal.jobs;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Rate and p99 of blocking jobs, with one thread and with many. Each side runs them in a JVM of its own. */
final class TimedCells {
    private static final String FAILED = "failed";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(2);

    /** What the JVM of a side does. */
    interface Jobs {
        /** Does a job once. Throws {@link IllegalStateException} if it fails. */
        void run(String job, int lane, int laneCount);
    }

    private final Rounds rounds;
    private final List<Cell<TimedRate>> all = new ArrayList<>();

    TimedCells(final Rounds rounds) {
        this.rounds = rounds;
    }

    /** Adds a side. It warms up alone, so that the rates of the others cannot hide that its own still rise. */
    void warmUp(final String side, final List<String> jobs, final ChildJvm jvm)
            throws IOException, InterruptedException {
        final List<Cell<TimedRate>> cells = new ArrayList<>();
        for (final String job : jobs) {
            for (final int lanes : List.of(1, JobComparison.MANY_THREADS)) {
                cells.add(new Cell<>(job, side, lanes, length -> {
                    final List<String> answer =
                            jvm.ask(List.of(job, Integer.toString(lanes), length.toString()), TIMEOUT);
                    if (answer.get(0).equals(FAILED)) {
                        throw new Cell.Failed(answer.get(1));
                    }
                    return new TimedRate(Double.parseDouble(answer.get(0)), Double.parseDouble(answer.get(1)));
                }));
            }
        }
        System.out.println(side + " is " + rounds.warmUp(cells, WARM_UP_STEP));
        all.addAll(cells);
    }

    Results measure() throws IOException, InterruptedException {
        all.sort(Comparator.<Cell<TimedRate>, String>comparing(Cell::op).thenComparingInt(Cell::inFlight));
        rounds.measure(all, round -> System.out.println("round " + round));
        return JobComparison.withSection(JobComparison.about(rounds), JobComparison.SECTION, all);
    }

    /** In the JVM of a side. A request has a job, the number of lanes, and a duration. */
    static void serve(final Jobs jobs) throws IOException, InterruptedException {
        ChildJvm.serve(request -> {
            final int lanes = Integer.parseInt(request.get(1));
            try {
                final TimedRate rate = TimedRate.of(
                        lanes, Duration.parse(request.get(2)), lane -> jobs.run(request.get(0), lane, lanes));
                return List.of(Double.toString(rate.opsPerSecond()), Double.toString(rate.p99Ms()));
            } catch (final IllegalStateException e) {
                return List.of(FAILED, String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            }
        });
    }
}
