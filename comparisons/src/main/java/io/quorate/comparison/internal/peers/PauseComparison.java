package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.contract.target.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Compares the response times of clusters at a fixed rate, healthy and with {@link Pauses} of one server. */
public final class PauseComparison {

    /** Marks the results with a server that pauses. */
    public static final String ONE_PAUSES = "one pauses";

    private static final int RATE = 2_000;

    /** More than pile up during a pause, so that the keys of a paused server hold up no others. */
    private static final int MAX_IN_FLIGHT = 512;

    /** At the measured rate, the JIT compilers would take minutes to find the hot code. */
    private static final int WARM_UP_RATE = 10_000;

    private static final int WARM_UP_LENGTHS = 4;

    private final Program program;
    private final Rounds rounds;

    record Sample(double opsPerSecond, Times get, Times put, long failed) implements Cell.Sample {}

    record Times(double p50Ms, double p99Ms, double p999Ms) {

        private static final double NS_PER_MS = 1e6;

        static Times of(final Histogram ns) {
            return new Times(
                    ns.getValueAtPercentile(50) / NS_PER_MS,
                    ns.getValueAtPercentile(99) / NS_PER_MS,
                    ns.getValueAtPercentile(99.9) / NS_PER_MS);
        }
    }

    /** Starts nothing yet. Each round is twice as long as given, since a p99.9 needs thousands of operations. */
    public PauseComparison(final Program program, final Rounds rounds) {
        this.program = program;
        this.rounds = new Rounds(rounds.count(), rounds.length().multipliedBy(2), rounds.maxWarmUp());
    }

    /** {@return the percentiles of Quorate, Redis Cluster and Hazelcast} */
    public Results measure() throws IOException, InterruptedException {
        try (PeerServers servers = PeerServers.clusters(program)) {
            final List<Cell<Sample>> cells = new ArrayList<>();
            for (final PeerClient client : servers.clients()) {
                final String side = client.peer().name();
                final Kill.Choice victim = servers.victimOf(client.peer()).choice();
                final List<Cell<Sample>> own = List.of(
                        new Cell<>("healthy", side, MAX_IN_FLIGHT, length -> load(client, RATE, length)),
                        new Cell<>(
                                ONE_PAUSES,
                                side,
                                MAX_IN_FLIGHT,
                                length -> loadAmidPauses(client, victim.choose(), length)));
                load(client, WARM_UP_RATE, rounds.length().multipliedBy(WARM_UP_LENGTHS));
                System.out.println(side + ": " + rounds.warmUp(own, rounds.length()));
                cells.addAll(own);
            }
            cells.sort(Comparator.comparing(Cell::op));
            rounds.measure(cells, round -> System.out.println("round " + round));
            return new Results()
                    .about("rounds", rounds.count())
                    .about("seconds", rounds.seconds())
                    .about("rate", RATE)
                    .section(
                            "peers",
                            cells.stream().map(Cell::row).toList(),
                            cells.stream().noneMatch(Cell::hasFailed));
        }
    }

    private static Sample loadAmidPauses(final PeerClient client, final ServerProcess server, final Duration length)
            throws IOException, InterruptedException {
        try (Pauses pauses = new Pauses(server)) {
            final Sample sample = load(client, RATE, length);
            pauses.requireRunning();
            return sample;
        }
    }

    private static Sample load(final PeerClient client, final int rate, final Duration length)
            throws IOException, InterruptedException {
        final FinishedRun run = client.run(List.of(
                "--mix=get=50,put=50",
                "--keys=10000",
                "--key-dist=uniform",
                "--value-size=200",
                "--rate=" + rate,
                "--max-in-flight=" + MAX_IN_FLIGHT,
                "--warmup=1s",
                "--duration=" + length.toMillis() + "ms"));
        return new Sample(
                run.opsPerSecond(), Times.of(run.responses("get")), Times.of(run.responses("put")), run.failedCount());
    }
}
