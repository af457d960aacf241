package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.QuorumServers;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Measures durable Quorate, Cassandra and ZooKeeper in turn. Each client has a JVM of its own. */
public final class QuorumComparison {
    private static final String CLIENT = "quorate.bench.client";
    private static final String ADDRESS = "quorate.bench.address";
    private static final String FAILED = "failed";
    private static final String KEYS = "quorate.bench.keys";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(2);

    private QuorumComparison() {}

    /**
     * {@return rate and p99 of every job, with one thread and with many}
     *
     * @param cassandra a file with the class path of a Cassandra node
     */
    public static Results measure(final Program program, final Rounds rounds, final Path cassandra)
            throws IOException, InterruptedException {
        final int keyCount = rounds.equals(Rounds.SMOKE) ? JobComparison.FEW_KEYS : JobComparison.DURABLE_KEYS;
        final Path folder = Files.createDirectory(program.newPath("servers"));
        try (QuorateNodes nodes = QuorateNodes.startDurable(program, folder);
                ServerGroup ring = QuorumServers.cassandra(cassandra, folder);
                ServerGroup ensemble = QuorumServers.zooKeeper(folder);
                Closer clients = Closer.create()) {
            final List<Cell<TimedRate>> all = new ArrayList<>();
            for (final QuorumClient client : QuorumClient.values()) {
                final String address =
                        switch (client) {
                            case QUORATE -> nodes.url();
                            case CASSANDRA -> ring.addresses().get(0);
                            case ZOOKEEPER -> String.join(",", ensemble.addresses());
                        };
                final ChildJvm jvm = ChildJvm.start(
                        List.of(
                                "-D" + CLIENT + "=" + client,
                                "-D" + ADDRESS + "=" + address,
                                "-D" + KEYS + "=" + keyCount),
                        System.getProperty("java.class.path"),
                        QuorumComparison.class);
                clients.register(jvm::close);
                // Each side warms up alone, so that the rates of the others cannot hide that its own still rise.
                final List<Cell<TimedRate>> cells = cellsOf(client, jvm);
                System.out.println(client.title() + " is " + rounds.warmUp(cells, WARM_UP_STEP));
                all.addAll(cells);
            }
            all.sort(Comparator.<Cell<TimedRate>, String>comparing(Cell::op).thenComparingInt(Cell::inFlight));
            rounds.measure(all, round -> System.out.println("round " + round));
            return JobComparison.withSection(JobComparison.about(rounds), JobComparison.SECTION, all);
        }
    }

    private static List<Cell<TimedRate>> cellsOf(final QuorumClient client, final ChildJvm jvm) {
        final List<Cell<TimedRate>> cells = new ArrayList<>();
        for (final QuorumJob job : QuorumJob.values()) {
            for (final int lanes : List.of(1, JobComparison.MANY_THREADS)) {
                cells.add(new Cell<>(job.name(), client.title(), lanes, length -> {
                    final List<String> answer =
                            jvm.ask(List.of(job.name(), Integer.toString(lanes), length.toString()), TIMEOUT);
                    if (answer.get(0).equals(FAILED)) {
                        throw new Cell.Failed(answer.get(1));
                    }
                    return new TimedRate(Double.parseDouble(answer.get(0)), Double.parseDouble(answer.get(1)));
                }));
            }
        }
        return cells;
    }

    /** The JVM of a client. A request has a job, the number of lanes, and a duration. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        try (QuorumStore store =
                QuorumClient.valueOf(System.getProperty(CLIENT)).connect(System.getProperty(ADDRESS))) {
            final QuorumInputs inputs = new QuorumInputs(store, Integer.getInteger(KEYS));
            ChildJvm.serve(request -> answer(inputs, request));
        }
    }

    private static List<String> answer(final QuorumInputs inputs, final List<String> request)
            throws InterruptedException {
        final QuorumJob job = QuorumJob.valueOf(request.get(0));
        final int lanes = Integer.parseInt(request.get(1));
        try {
            final TimedRate rate =
                    TimedRate.of(lanes, Duration.parse(request.get(2)), lane -> inputs.run(job, lane, lanes));
            return List.of(Double.toString(rate.opsPerSecond()), Double.toString(rate.p99Ms()));
        } catch (final IllegalStateException e) {
            return List.of(FAILED, String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }
}
