package io.quorate.comparison.internal.peers;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Cell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Loads one peer by {@code quorate run}, always in the same JVM. */
final class PeerClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The start of each run does not count, since its connections and threads are new. */
    private static final long MAX_RUN_IN_MS = 300;

    private static final double P99 = 99;

    private final Program program;
    private final Peer peer;
    private final ChildJvm jvm;
    private String facts = "";

    /** A closed loop. Only wrong reads are left as failed: after other failures it is repeated. */
    record Sample(String op, int inFlight, double opsPerSecond, double p99Us, long failed) implements Cell.Sample {}

    PeerClient(final Program program, final Peer peer) throws IOException {
        this.program = program;
        this.peer = peer;
        this.jvm = program.startRepeating(peer);
    }

    Peer peer() {
        return peer;
    }

    /** What the servers have said of themselves, such as their version. */
    String facts() {
        return facts;
    }

    Cell<Sample> cell(final String workload, final int inFlight, final List<String> loadOptions) {
        return new Cell<>(workload, peer.name(), inFlight, length -> {
            final List<String> options = new ArrayList<>(loadOptions);
            options.addAll(List.of(
                    "--workload=" + workload,
                    "--closed=" + inFlight,
                    "--warmup=" + Math.min(MAX_RUN_IN_MS, length.toMillis()) + "ms",
                    "--duration=" + length.toMillis() + "ms"));
            final FinishedRun run = run(options);
            if (run.failedCount() > 0 && run.violationCount() == 0) {
                throw new Cell.Failed(run.failedCount() + " operations failed");
            }
            return new Sample(workload, inFlight, run.opsPerSecond(), run.responseUs(P99), run.failedCount());
        });
    }

    FinishedRun run(final List<String> options) throws IOException, InterruptedException {
        final Path out = program.newPath("run");
        final List<String> arguments = new ArrayList<>(
                List.of("run", "--timeout=10s", "--dial-timeout=60s", "--seed=1", "--progress=off", "--out=" + out));
        arguments.addAll(peer.arguments());
        arguments.addAll(options);
        final FinishedRun run = FinishedRun.in(out, String.join("\n", jvm.ask(arguments, TIMEOUT)));
        final Row target = run.json().row("target");
        if (target.has("facts")) {
            facts = target.row("facts").members().entrySet().stream()
                    .map(fact -> fact.getKey() + " " + fact.getValue())
                    .sorted()
                    .collect(Collectors.joining(", "));
        }
        return run;
    }

    @Override
    public void close() throws IOException {
        jvm.close();
    }
}
