package io.quorate.bench.peers;

import io.quorate.bench.results.Results;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Measures what {@code quorate run} gets from its first second on, with new nodes of its own and a new JVM. */
public final class NewProcesses {

    private static final double MS_PER_SECOND = 1e3;
    private static final double P50 = 50;
    private static final double P99 = 99;

    /** A closed loop without warm-up. */
    private record Start(
            String side, int turn, double secondsBeforeLoad, long failed, List<FinishedRun.Second> timeline) {}

    /** A run without options. */
    private record Defaults(
            double seconds, double askedPerSecond, double p50Us, double p99Us, long failed, String verdict) {}

    private NewProcesses() {}

    /**
     * Runs closed loops over both transports in turn, and then a run with its defaults.
     *
     * @param turns closed loops over each transport
     * @param seconds length of each
     * @param defaultRun options of the last run; none, unless it is to be cut short
     * @return the sections {@code starts} and {@code defaults}
     */
    public static Results measure(
            final Program program, final int turns, final int seconds, final List<String> defaultRun)
            throws IOException, InterruptedException {
        final List<Start> starts = new ArrayList<>();
        for (int turn = 1; turn <= turns; turn++) {
            starts.add(start(program, PeerServers.DIRECT, "direct", turn, seconds));
            starts.add(start(program, PeerServers.STREAM, "grpc", turn, seconds));
        }
        final Instant called = Instant.now();
        final FinishedRun run = program.run(defaultRun);
        final Defaults defaults = new Defaults(
                seconds(called, Instant.now()),
                run.json().row("load").number("askedPerSecond"),
                run.responseUs(P50),
                run.responseUs(P99),
                run.failedCount(),
                run.json().row("verdict").text("status"));
        System.out.println(defaults);
        return new Results()
                .about("turns", turns)
                .about("seconds", seconds)
                .section("starts", starts, starts.stream().allMatch(start -> start.failed() == 0))
                .section("defaults", List.of(defaults), defaults.failed() == 0);
    }

    private static Start start(
            final Program program, final String side, final String transport, final int turn, final int seconds)
            throws IOException, InterruptedException {
        final Instant called = Instant.now();
        final FinishedRun run = program.run(List.of(
                "--transport=" + transport, "--closed=16", "--warmup=0s", "--duration=" + seconds + "s", "--seed=1"));
        final List<FinishedRun.Second> timeline = run.timeline();
        System.out.println(side + ", operations in each second: "
                + timeline.stream()
                        .map(second -> Math.round(second.opsPerSecond()))
                        .toList());
        return new Start(
                side, turn, seconds(called, Instant.parse(run.json().text("startedAt"))), run.failedCount(), timeline);
    }

    private static double seconds(final Instant from, final Instant to) {
        return Duration.between(from, to).toMillis() / MS_PER_SECOND;
    }
}
