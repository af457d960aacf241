package io.quorate.bench.peers;

import io.quorate.bench.ChildJvm;
import io.quorate.bench.WarmUp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Puts one peer under closed loops by {@code quorate run}, always in the same JVM. */
final class PeerClient implements AutoCloseable {

    static final List<String> WORKLOADS = List.of("ycsb-a", "ycsb-b", "ycsb-c");
    static final List<Integer> IN_FLIGHT = List.of(1, 16, 128);

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The part of each run that is not counted. */
    private static final int RUN_IN_PART = 4;

    /** Runs of the warm-up are this much longer, so that less of it goes to preparing and reporting. */
    private static final int WARM_UP_TIMES = 4;

    private final Program program;
    private final Peer peer;
    private final List<String> loadOptions;
    private final Duration length;
    private final ChildJvm jvm;

    PeerClient(final Program program, final Peer peer, final List<String> loadOptions, final Duration length)
            throws IOException {
        this.program = program;
        this.peer = peer;
        this.loadOptions = loadOptions;
        this.length = length;
        this.jvm = program.startRepeating(peer);
    }

    Peer peer() {
        return peer;
    }

    WarmUp warmUp(final Duration longest) throws IOException, InterruptedException {
        return WarmUp.untilSteady(longest.toNanos(), () ->
                new double[] {warmUp("ycsb-a", 128), warmUp("ycsb-b", 16), warmUp("ycsb-a", 1)});
    }

    private double warmUp(final String workload, final int inFlight) throws IOException, InterruptedException {
        try {
            return run(workload, inFlight, length.multipliedBy(WARM_UP_TIMES)).opsPerSecond();
        } catch (final FinishedRun.Unfinished e) {
            System.out.println(peer.name() + ", while warming up: " + e.getMessage());
            return 0;
        }
    }

    /** Repeats a run once that did not get through, so that one stall does not cost the whole comparison. */
    FinishedRun measure(final String workload, final int inFlight) throws IOException, InterruptedException {
        try {
            final FinishedRun run = run(workload, inFlight, length);
            if (run.failedCount() == 0 || run.violationCount() > 0) {
                return run;
            }
            System.out.println(peer.name() + " gets another run: " + run.failedCount() + " operations failed");
        } catch (final FinishedRun.Unfinished e) {
            System.out.println(peer.name() + " gets another run: " + e.getMessage());
        }
        return run(workload, inFlight, length);
    }

    private FinishedRun run(final String workload, final int inFlight, final Duration duration)
            throws IOException, InterruptedException {
        final Path out = program.newPath("run");
        final List<String> arguments = new ArrayList<>(List.of(
                "run",
                "--workload=" + workload,
                "--closed=" + inFlight,
                "--warmup=" + length.toMillis() / RUN_IN_PART + "ms",
                "--duration=" + duration.toMillis() + "ms",
                "--timeout=10s",
                "--dial-timeout=60s",
                "--seed=1",
                "--progress=off",
                "--out=" + out));
        arguments.addAll(peer.arguments());
        arguments.addAll(loadOptions);
        return FinishedRun.in(out, String.join("\n", jvm.ask(arguments, PATIENCE)));
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }
}
