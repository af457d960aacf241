package io.quorate.comparison.internal.jobs;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.comparison.internal.rounds.Cell;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Rate and p99 of jobs that a side runs in a JVM of its own. */
final class TimedCells {
    private static final List<String> READY = List.of("ready");
    private static final String FAILED = "failed";
    private static final Duration TIMEOUT = Lanes.TIMEOUT.multipliedBy(2);

    /** What the JVM of a side does. */
    interface Jobs {
        /** Runs a job in a closed loop. Throws {@link IllegalStateException} if it fails. */
        TimedRate measure(String job, int lanes, Duration length) throws InterruptedException;
    }

    private TimedCells() {}

    /** Waits until a side has written its keys, so that no two sides do that at once. */
    static void awaitReady(final ChildJvm jvm) throws IOException, InterruptedException {
        jvm.ask(READY, TIMEOUT);
    }

    static Cell<TimedRate> cell(final String job, final String side, final int lanes, final ChildJvm jvm) {
        return new Cell<>(job, side, lanes, length -> {
            final List<String> answer = jvm.ask(List.of(job, Integer.toString(lanes), length.toString()), TIMEOUT);
            if (answer.get(0).equals(FAILED)) {
                throw new Cell.Failed(answer.get(1));
            }
            return new TimedRate(Double.parseDouble(answer.get(0)), Double.parseDouble(answer.get(1)));
        });
    }

    /** In the JVM of a side. A request has a job, the number of lanes, and a duration. */
    static void serve(final Jobs jobs) throws IOException, InterruptedException {
        ChildJvm.serve(request -> {
            if (request.equals(READY)) {
                return READY;
            }
            try {
                final TimedRate rate =
                        jobs.measure(request.get(0), Integer.parseInt(request.get(1)), Duration.parse(request.get(2)));
                return List.of(Double.toString(rate.opsPerSecond()), Double.toString(rate.p99Ms()));
            } catch (final IllegalStateException e) {
                return List.of(FAILED, String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            }
        });
    }
}
