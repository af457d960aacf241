package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.comparison.internal.peers.KvrocksShards;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.QuorumServers;
import io.quorate.comparison.internal.peers.RedisShards;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the jobs on Quorate and on its peers, in turn. All peers of one kind of node share the rounds, so that each job has one rate.
 * One thread uses it.
 */
public final class JobComparison {

    /** The section of the results. */
    public static final String SECTION = "jobs";

    /** The threads of a busy application. */
    public static final int MANY_THREADS = 32;

    static final int FEW_KEYS = 1_000;

    private static final List<Integer> ONE_AND_MANY = List.of(1, MANY_THREADS);
    private static final List<Integer> MANY = List.of(MANY_THREADS);
    private static final List<Integer> CALLBACKS_IN_FLIGHT = List.of(128);
    private static final int KEYS = 100_000;
    private static final int DURABLE_KEYS = 400_000;
    private static final String[] SYNCING_REDIS = {"--appendonly", "yes", "--appendfsync", "always"};

    /** With their names and values, they take ten times {@link #COLD_MIB}. */
    private static final int COLD_KEYS = 800_000;

    private static final int COLD_MIB = 16;

    private final Program program;
    private final Rounds rounds;

    /** Starts nothing yet. */
    public JobComparison(final Program program, final Rounds rounds) {
        this.program = program;
        this.rounds = rounds;
    }

    /** {@return the jobs on nodes in memory, and on Redis Cluster} */
    public Results inMemory() throws IOException, InterruptedException {
        try (Clients clients = new Clients(KEYS)) {
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final QuorateNodes nodes = QuorateNodes.start(program, folder, port -> port);
            clients.closer.register(nodes::close);
            final RedisShards shards = RedisShards.start(folder);
            clients.closer.register(shards::close);
            clients.start(nodes.url(), Preload.ALL, Client.QUORATE, Client.QUORATE_BY_CLOCK);
            clients.start(shards.seed(), Preload.ALL, Client.JEDIS, Client.LETTUCE, Client.JEDIS_WAITING);

            final List<Cell<?>> onKnownKeys = clients.cells(
                    ONE_AND_MANY,
                    Job.GET,
                    Job.PUT,
                    Job.BATCH,
                    Job.BATCH_PUT,
                    Job.PUT_WITH_TTL,
                    Job.RATE_LIMIT,
                    Job.LOCK);
            onKnownKeys.addAll(clients.cells(CALLBACKS_IN_FLIGHT, Job.CALLBACK_GET));
            // Large values leave work for the background, and new keys make the stores grow. So they come last.
            return new JobRounds(rounds)
                    .measure(onKnownKeys)
                    .measure(clients.cells(ONE_AND_MANY, Job.LARGE_GET, Job.LARGE_PUT))
                    .measure(clients.cells(ONE_AND_MANY, Job.NEW_KEY))
                    .results();
        }
    }

    /**
     * {@return the jobs on durable nodes, on a Redis Cluster that syncs each write, on Cassandra and on ZooKeeper}
     *
     * @param cassandra a file with the class path of a Cassandra node
     */
    public Results onDisk(final Path cassandra) throws IOException, InterruptedException {
        try (Clients clients = new Clients(DURABLE_KEYS)) {
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final RedisShards shards = RedisShards.start(folder, SYNCING_REDIS);
            clients.closer.register(shards::close);
            final QuorateNodes nodes = QuorateNodes.startDurable(program, folder);
            clients.closer.register(nodes::close);
            final ServerGroup ring = QuorumServers.cassandra(cassandra, folder);
            clients.closer.register(ring::close);
            final ServerGroup ensemble = QuorumServers.zooKeeper(folder);
            clients.closer.register(ensemble::close);
            clients.start(ring.addresses().get(0), Preload.PLAIN_KEYS, Client.CASSANDRA);
            clients.start(String.join(",", ensemble.addresses()), Preload.PLAIN_KEYS, Client.ZOOKEEPER);
            clients.start(shards.seed(), Preload.PLAIN_KEYS, Client.JEDIS, Client.LETTUCE);
            clients.start(nodes.url(), Preload.PLAIN_KEYS, Client.QUORATE, Client.QUORATE_BY_CLOCK);

            final List<Cell<?>> singleWrites = clients.cells(ONE_AND_MANY, Job.GET, Job.PUT, Job.CLAIM, Job.LOCK);
            singleWrites.addAll(clients.cells(MANY, Job.BATCH, Job.PUT_WITH_TTL, Job.RATE_LIMIT));
            // Bulk writes make the servers rewrite their files, which would slow the jobs of all sides.
            return new JobRounds(rounds)
                    .measureAfterWarmingEachSide(singleWrites)
                    .measure(clients.cells(MANY, Job.BATCH_PUT, Job.LARGE_PUT))
                    .results();
        }
    }

    /** {@return the jobs on durable nodes and on Kvrocks, whose caches hold a tenth of the keys} */
    public Results beyondTheCaches() throws IOException, InterruptedException {
        try (Clients clients = new Clients(COLD_KEYS)) {
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final KvrocksShards shards = KvrocksShards.start(folder, COLD_MIB);
            clients.closer.register(shards::close);
            final QuorateNodes nodes = QuorateNodes.startDurable(program, folder, "--data-memory=" + COLD_MIB + "MiB");
            clients.closer.register(nodes::close);
            clients.start(nodes.url(), Preload.PLAIN_KEYS, Client.QUORATE);
            clients.start(shards.seed(), Preload.PLAIN_KEYS, Client.JEDIS, Client.LETTUCE);
            return new JobRounds(rounds)
                    .measure(clients.cells(MANY, Job.GET, Job.BATCH, Job.PUT))
                    .results();
        }
    }

    /** The clients of one comparison. They are closed before the servers that the closer already has. */
    private final class Clients implements AutoCloseable {
        private final Closer closer = Closer.create();
        private final List<ClientJvm> jvms = new ArrayList<>();
        private final int keyCount;

        Clients(final int keyCount) {
            this.keyCount = rounds.equals(Rounds.SMOKE) ? FEW_KEYS : keyCount;
        }

        /** Starts the clients of one cluster. The first writes its keys. */
        void start(final String address, final Preload preload, final Client... sides)
                throws IOException, InterruptedException {
            for (final Client side : sides) {
                final ClientJvm jvm =
                        new ClientJvm(side, address, keyCount, side == sides[0] ? preload : Preload.NOTHING);
                closer.register(jvm::close);
                jvm.awaitReady();
                jvms.add(jvm);
            }
        }

        List<Cell<?>> cells(final List<Integer> laneCounts, final Job... jobs) {
            final List<Cell<?>> cells = new ArrayList<>();
            for (final Job job : jobs) {
                for (final int lanes : laneCounts) {
                    jvms.stream()
                            .filter(jvm -> jvm.client().canDo(job))
                            .forEach(jvm -> cells.add(jvm.cell(job, lanes)));
                }
            }
            return cells;
        }

        @Override
        public void close() throws IOException {
            closer.close();
        }
    }
}
