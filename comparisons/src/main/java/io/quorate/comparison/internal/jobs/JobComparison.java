package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.comparison.internal.peers.KvrocksShards;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.RedisShards;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the jobs on Quorate and on Redis Cluster or Kvrocks, in turn. One thread uses it. */
public final class JobComparison {

    /** The section of the results. */
    public static final String SECTION = "jobs";

    /** The section of the jobs whose keys are ten times what a durable node may cache. */
    public static final String COLD_SECTION = "coldJobs";

    /** The section of the puts on disk, beside those in memory. */
    public static final String DURABLE_SECTION = "durableJobs";

    /** The threads of a busy application. */
    public static final int MANY_THREADS = 32;

    private static final int CALLBACKS_IN_FLIGHT = 128;
    private static final int KEYS = 100_000;
    static final int DURABLE_KEYS = 400_000;
    private static final int PUT_KEYS = 10_000;
    private static final String[] SYNCING_REDIS = {"--appendonly", "yes", "--appendfsync", "always"};
    static final int FEW_KEYS = 1_000;

    /** With their names and values, they take ten times {@link #COLD_MIB}. */
    private static final int COLD_KEYS = 800_000;

    private static final int COLD_MIB = 16;
    private static final List<Job> JOBS_ON_KNOWN_KEYS =
            List.of(Job.GET, Job.PUT, Job.BATCH, Job.PUT_WITH_TTL, Job.RATE_LIMIT, Job.LOCK);
    private static final Duration WARM_UP_STEP = Duration.ofMillis(500);

    private final Program program;
    private final Rounds rounds;

    /** Starts nothing yet. */
    public JobComparison(final Program program, final Rounds rounds) {
        this.program = program;
        this.rounds = rounds;
    }

    /** {@return the throughput of every job, with one thread and with many} */
    public Results throughput() throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            final List<ClientJvm> clients =
                    start(closer, KEYS, Client.QUORATE, Client.JEDIS, Client.LETTUCE, Client.JEDIS_WAITING);
            final List<Cell<?>> onKnownKeys = new ArrayList<>();
            final List<Cell<?>> onNewKeys = new ArrayList<>();
            for (final Job job : Job.values()) {
                for (final int lanes :
                        job == Job.CALLBACK_GET ? List.of(CALLBACKS_IN_FLIGHT) : List.of(1, MANY_THREADS)) {
                    (job == Job.NEW_KEY ? onNewKeys : onKnownKeys).addAll(cells(clients, job, lanes));
                }
            }
            // New keys come last, so that the other jobs all find stores of the same size.
            return measure(rounds, List.of(onKnownKeys, onNewKeys));
        }
    }

    /** {@return the throughput if all servers sync each write, for keys that fit into a node's memory and for keys that do not} */
    public Results onDisk() throws IOException, InterruptedException {
        final Results results = about(rounds);
        final boolean isSmoke = rounds.equals(Rounds.SMOKE);
        // First, so that a missing program shows at once.
        try (Closer closer = Closer.create()) {
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final KvrocksShards shards = KvrocksShards.start(folder, COLD_MIB);
            closer.register(shards::close);
            final List<ClientJvm> clients = startDurable(
                    closer, shards.seed(), isSmoke ? FEW_KEYS : COLD_KEYS, "--data-memory=" + COLD_MIB + "MiB");
            final List<Cell<?>> cells = new ArrayList<>();
            for (final Job job : List.of(Job.GET, Job.BATCH, Job.PUT)) {
                cells.addAll(cells(clients, job, MANY_THREADS));
            }
            withSection(results, COLD_SECTION, warmAndMeasure(rounds, cells));
        }
        try (Closer closer = Closer.create()) {
            final Path folder = Files.createDirectory(program.newPath("servers"));
            final RedisShards shards = RedisShards.start(folder, SYNCING_REDIS);
            closer.register(shards::close);
            final List<ClientJvm> clients = startDurable(closer, shards.seed(), isSmoke ? FEW_KEYS : DURABLE_KEYS);
            final List<Cell<?>> cells = new ArrayList<>();
            for (final Job job : JOBS_ON_KNOWN_KEYS) {
                if (job == Job.GET || job == Job.PUT) {
                    cells.addAll(cells(clients, job, 1));
                }
                cells.addAll(cells(clients, job, MANY_THREADS));
            }
            return withSection(results, SECTION, warmAndMeasure(rounds, cells));
        }
    }

    /** {@return the throughput of puts in both orders, in memory and on disk} */
    public Results writes() throws IOException, InterruptedException {
        final Results results = about(rounds);
        for (final boolean isDurable : List.of(false, true)) {
            try (Closer closer = Closer.create()) {
                final Path folder = Files.createDirectory(program.newPath("servers"));
                final QuorateNodes nodes = isDurable
                        ? QuorateNodes.startDurable(program, folder)
                        : QuorateNodes.start(program, folder, port -> port);
                closer.register(nodes::close);
                final RedisShards shards = RedisShards.start(folder, isDurable ? SYNCING_REDIS : new String[0]);
                closer.register(shards::close);
                final int keys = isDurable && !rounds.equals(Rounds.SMOKE) ? DURABLE_KEYS : PUT_KEYS;
                final List<ClientJvm> clients = List.of(
                        keep(closer, new ClientJvm(Client.QUORATE, nodes.url(), keys, Preload.PLAIN_KEYS)),
                        keep(closer, new ClientJvm(Client.QUORATE_BY_CLOCK, nodes.url(), keys, Preload.NOTHING)),
                        keep(closer, new ClientJvm(Client.JEDIS, shards.seed(), keys, Preload.PLAIN_KEYS)),
                        keep(closer, new ClientJvm(Client.LETTUCE, shards.seed(), keys, Preload.NOTHING)));
                final List<Cell<?>> cells = new ArrayList<>(cells(clients, Job.PUT, 1));
                cells.addAll(cells(clients, Job.PUT, MANY_THREADS));
                withSection(results, isDurable ? DURABLE_SECTION : SECTION, warmAndMeasure(rounds, cells));
            }
        }
        return results;
    }

    private List<ClientJvm> startDurable(
            final Closer closer, final String peer, final int keyCount, final String... nodeOptions)
            throws IOException, InterruptedException {
        final Path folder = Files.createDirectory(program.newPath("nodes"));
        final QuorateNodes nodes = QuorateNodes.startDurable(program, folder, nodeOptions);
        closer.register(nodes::close);
        return List.of(
                keep(closer, new ClientJvm(Client.QUORATE, nodes.url(), keyCount, Preload.PLAIN_KEYS)),
                keep(closer, new ClientJvm(Client.JEDIS, peer, keyCount, Preload.PLAIN_KEYS)),
                keep(closer, new ClientJvm(Client.LETTUCE, peer, keyCount, Preload.NOTHING)));
    }

    private static ClientJvm keep(final Closer closer, final ClientJvm jvm) {
        closer.register(jvm::close);
        return jvm;
    }

    private List<ClientJvm> start(final Closer closer, final int keyCount, final Client... sides)
            throws IOException, InterruptedException {
        final Path folder = Files.createDirectory(program.newPath("servers"));
        final QuorateNodes nodes = QuorateNodes.start(program, folder, port -> port);
        closer.register(nodes::close);
        final RedisShards shards = RedisShards.start(folder);
        closer.register(shards::close);
        final List<ClientJvm> clients = new ArrayList<>();
        for (final Client client : sides) {
            final String address = client == Client.QUORATE ? nodes.url() : shards.seed();
            clients.add(keep(closer, new ClientJvm(client, address, keyCount, Preload.ALL)));
        }
        return clients;
    }

    private static List<Cell<ClientJvm.Sample>> cells(final List<ClientJvm> clients, final Job job, final int lanes) {
        return clients.stream()
                .filter(jvm -> jvm.client().canDo(job))
                .map(jvm -> jvm.cell(job, lanes))
                .toList();
    }

    static Results measure(final Rounds rounds, final List<List<Cell<?>>> groups)
            throws IOException, InterruptedException {
        final List<Cell<?>> all = new ArrayList<>();
        for (final List<Cell<?>> cells : groups) {
            all.addAll(warmAndMeasure(rounds, cells));
        }
        return withSection(about(rounds), SECTION, all);
    }

    private static List<Cell<?>> warmAndMeasure(final Rounds rounds, final List<Cell<?>> cells)
            throws IOException, InterruptedException {
        System.out.println(rounds.warmUp(cells, WARM_UP_STEP));
        rounds.measure(cells, round -> System.out.println("round " + round));
        return cells;
    }

    static Results about(final Rounds rounds) {
        return new Results().about("rounds", rounds.count()).about("seconds", rounds.seconds());
    }

    static Results withSection(final Results results, final String name, final List<? extends Cell<?>> cells) {
        return results.section(
                name, cells.stream().map(Cell::row).toList(), cells.stream().noneMatch(Cell::hasFailed));
    }
}
