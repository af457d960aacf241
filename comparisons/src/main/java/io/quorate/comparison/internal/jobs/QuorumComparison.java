package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.QuorumServers;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Measures durable Quorate, Cassandra and ZooKeeper in turn. Each client has a JVM of its own. */
public final class QuorumComparison {
    private static final String CLIENT = "quorate.bench.client";
    private static final String ADDRESS = "quorate.bench.address";
    private static final String KEYS = "quorate.bench.keys";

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
            final TimedCells cells = new TimedCells(rounds);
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
                cells.warmUp(
                        client.title(),
                        Stream.of(QuorumJob.values()).map(QuorumJob::name).toList(),
                        jvm);
            }
            return cells.measure();
        }
    }

    /** The JVM of a client. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        try (QuorumStore store =
                QuorumClient.valueOf(System.getProperty(CLIENT)).connect(System.getProperty(ADDRESS))) {
            final QuorumInputs inputs = new QuorumInputs(store, Integer.getInteger(KEYS));
            TimedCells.serve((job, lane, laneCount) -> inputs.run(QuorumJob.valueOf(job), lane, laneCount));
        }
    }
}
