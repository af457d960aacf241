package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.Relays;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures a fleet on Quorate and on one Redis server, in turn. All instances of a side share a JVM. */
public final class FleetComparison {
    /** A side in the results. */
    public static final String QUORATE = "Quorate";

    /** The other side. */
    public static final String REDIS = "Redis";

    private static final int INSTANCES = 16;
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String ADDRESS = "quorate.bench.address";

    private FleetComparison() {}

    /** {@return the rate and the p99 of every job} A failed call ends the comparison, since a repeat would hide it. */
    public static Results measure(final Program program, final Rounds rounds) throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            final Relays relays = new Relays(ROUND_TRIP.dividedBy(2));
            closer.register(relays::close);
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final QuorateNodes nodes = QuorateNodes.start(program, folder, relays::to);
            closer.register(nodes::close);
            final int port = ServerProcess.freePort();
            final ServerProcess server = RedisServers.start(port, folder);
            closer.register(server::close);
            final ChildJvm quorate = start(closer, nodes.url());
            final ChildJvm redis = start(closer, "127.0.0.1:" + relays.to(port));
            final List<Cell<?>> cells = new ArrayList<>();
            for (final FleetJob job : FleetJob.values()) {
                cells.add(cell(job, QUORATE, quorate));
                cells.add(cell(job, REDIS, redis));
            }
            return new JobRounds(rounds).measure(cells).results();
        }
    }

    private static ChildJvm start(final Closer closer, final String address) throws IOException {
        final ChildJvm jvm = ChildJvm.start(
                List.of("-D" + ADDRESS + "=" + address), System.getProperty("java.class.path"), FleetComparison.class);
        closer.register(jvm::close);
        return jvm;
    }

    private static Cell<TimedRate> cell(final FleetJob job, final String side, final ChildJvm jvm) {
        final int threads = job == FleetJob.FAIR_LOCK ? INSTANCES : JobComparison.MANY_THREADS;
        return new Cell<>(job.name(), side, threads, length -> {
            final List<String> answer =
                    jvm.ask(List.of(job.name(), Integer.toString(threads), length.toString()), TIMEOUT);
            return new TimedRate(Double.parseDouble(answer.get(0)), Double.parseDouble(answer.get(1)));
        });
    }

    /** The child's side. A request has a job, the number of threads, and a duration. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        final String address = System.getProperty(ADDRESS);
        final Supplier<Instance> connect =
                () -> address.startsWith("quorate:") ? new QuorateInstance(address) : new RedisInstance(address);
        try (Fleet fleet = new Fleet(Stream.generate(connect).limit(INSTANCES).toList())) {
            ChildJvm.serve(request -> {
                final TimedRate sample = fleet.measure(
                        FleetJob.valueOf(request.get(0)),
                        Integer.parseInt(request.get(1)),
                        Duration.parse(request.get(2)));
                return List.of(Double.toString(sample.opsPerSecond()), Double.toString(sample.p99Ms()));
            });
        }
    }
}
