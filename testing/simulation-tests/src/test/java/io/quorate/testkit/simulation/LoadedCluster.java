package io.quorate.testkit.simulation;

import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.PlainBatch;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.window.Overload;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Simulated nodes of limited capacity, and clients with default options whose calls do not wait for each other. */
final class LoadedCluster {
    static final long SEED = Long.getLong("quorate.overload.seed", 1);
    static final long MS = 1_000_000;
    static final long SECOND = 1_000 * MS;
    static final int BATCH_KEYS = 8;

    enum Job {
        GET,
        PUT,
        SET,
        UPDATE,
        BATCH,
        ATOMIC_GET
    }

    /** In rising order: a batch has the worst result of its keys. */
    enum Result {
        SUCCEEDED,
        NOT_APPLIED,
        IN_DOUBT
    }

    record Call(int client, Job job, int valueBytes, long beganNs, long endedNs, Result result) {}

    final SimulatedWorld world;
    final SimulatedCluster cluster;
    final List<ClientProcess> clients = new ArrayList<>();
    final List<Call> ended = new ArrayList<>();
    byte[] value = new byte[16];
    long timeoutNs;
    int tries = 1;
    boolean hasRareLargeValues;
    /** Calls that the send window has held back until they failed. */
    long shedCount;

    private final List<Calls> calls = new ArrayList<>();
    private final SeededRandom random;
    private int readKeys = 1_000;
    private int keyCount;
    private int openCount;

    LoadedCluster(final int nodeCount, final int clientCount, final IntPredicate isAdaptive) {
        this(SEED, nodeCount, clientCount, isAdaptive);
    }

    LoadedCluster(final long seed, final int nodeCount, final int clientCount, final IntPredicate isAdaptive) {
        this(seed, nodeCount, clientCount, isAdaptive, Crowd.TIMEOUT_NS, 0, MS / 2);
    }

    /** The timeout is that of the clients, and the jitter that of each direction. */
    LoadedCluster(
            final long seed,
            final int nodeCount,
            final int clientCount,
            final IntPredicate isAdaptive,
            final long timeoutNs,
            final long roundTripNs,
            final long jitterNs) {
        this.timeoutNs = timeoutNs;
        world = new SimulatedWorld(seed, null);
        random = world.random("load");
        final SimulationOptions options = SimulationOptions.builder(seed)
                .quorums(3, 2, 2)
                .spareNodes(nodeCount - 3)
                .load(clientCount, 1, 1, 1)
                .minDelayNs(MS / 4)
                .maxSkewMs(0)
                .faults(EnumSet.noneOf(FaultClass.class))
                .build()
                .withEventLoops(2);
        final KeyValuePolicy policy = KeyValuePolicy.binary(256, 1 << 20);
        cluster = new SimulatedCluster(world, options, List.of(), policy, EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        // Their messages share the random delays with those of clients, so each change of the repair would redraw every
        // load.
        cluster.nodes().forEach(SimulatedNode::compareNever);
        for (final ClientProcess client : cluster.newCrowd(jitterNs)) {
            clients.add(client.with(
                    policy, timing(timeoutNs, roundTripNs + 2 * jitterNs), limits(isAdaptive.test(clients.size()))));
        }
        setDistance(roundTripNs);
        run(2 * SECOND);
        clients.forEach(client -> client.start(() -> {}));
        run(SECOND);
        cluster.runUntil(
                "all clients have started", 60 * SECOND, () -> clients.stream().allMatch(ClientProcess::hasStarted));
        // Background work would take most of the run time.
        cluster.peerNetwork().routes().forEach(route -> route.cut(true, true, 1));
        clients.forEach(client -> calls.add(client.calls(128)));
    }

    /** What a URL with this timeout gives. A very distant client also needs a longer dial timeout. */
    private static EngineConfig.Timing timing(final long timeoutNs, final long roundTripNs) {
        final EngineConfig.Timing usual = EngineConfig.Timing.DEFAULT;
        return new EngineConfig.Timing(
                Math.max(usual.dialTimeoutNs(), 2 * roundTripNs),
                timeoutNs,
                Math.min(usual.attemptTimeoutNs(), timeoutNs / 4),
                usual.maxRetries(),
                usual.backoffBaseNs(),
                usual.backoffCapNs(),
                usual.refreshIntervalNs(),
                usual.refreshGapNs(),
                usual.probeBaseNs(),
                usual.probeCapNs());
    }

    private static EngineConfig.Limits limits(final boolean isAdaptive) {
        final EngineConfig.Limits usual = EngineConfig.Limits.DEFAULT;
        return new EngineConfig.Limits(
                usual.maxInFlight(),
                usual.maxInFlightBytes(),
                usual.maxLingering(),
                usual.maxPendingRepairs(),
                usual.repairsPerSecond(),
                usual.failuresUntilSick(),
                isAdaptive);
    }

    void limitCapacity(final long requestNs, final long byteNs) {
        cluster.nodes().forEach(node -> node.limitCapacity(new Bottleneck.Costs(requestNs, byteNs)));
    }

    /** Gives each node a link of this rate in each direction, and returns them all. */
    List<Bandwidth> limitBandwidth(final double bytesPerSecond) {
        final List<Bandwidth> links = Stream.generate(() -> new Bandwidth(world, bytesPerSecond))
                .limit(2L * cluster.nodes().size())
                .toList();
        cluster.network()
                .routes()
                .forEach(route -> route.limitBandwidth(links.get(2 * route.node()), links.get(2 * route.node() + 1)));
        return links;
    }

    void setDistance(final long roundTripNs) {
        cluster.network().routes().forEach(route -> route.setDistance(roundTripNs));
    }

    void run(final long ns) {
        world.runUntil(world.nowNs() + ns);
    }

    void awaitCalls() {
        cluster.runUntil("all calls have ended", 600 * SECOND, () -> openCount == 0);
    }

    long count(final Predicate<Call> condition) {
        return ended.stream().filter(condition).count();
    }

    /** Lets gets find values. Without this, they read absent keys. */
    void preload() {
        readKeys = 20;
        for (int i = 0; i < readKeys; i++) {
            call(0, Job.PUT);
        }
        awaitCalls();
    }

    /** Lets all clients together start so many calls a second, at random times, and runs for that long. */
    void offer(final Job job, final double rate, final long forNs) {
        for (int client = 0; client < clients.size(); client++) {
            offer(client, job, rate / clients.size(), world.nowNs() + forNs);
        }
        run(forNs);
    }

    void offer(final int client, final Job job, final double rate, final long untilNs) {
        // Each gap is its mean, give or take a half, so that a load which fits also does so at low rates.
        world.after((long) ((0.5 + random.fraction()) * SECOND / rate), () -> {
            if (world.nowNs() < untilNs) {
                clients.get(client).process().run(() -> call(client, job));
                offer(client, job, rate, untilNs);
            }
        });
    }

    /** One caller in a closed loop. */
    void repeat(final int client, final Job job, final long untilNs) {
        record(client, job, begin(client, job), result -> {
            if (world.nowNs() < untilNs) {
                clients.get(client).process().after(1, () -> repeat(client, job, untilNs));
            }
        });
    }

    void call(final int client, final Job job) {
        call(client, job, tries);
    }

    private void call(final int client, final Job job, final int triesLeft) {
        record(client, job, begin(client, job), result -> {
            if (result != Result.SUCCEEDED && triesLeft > 1) {
                call(client, job, triesLeft - 1);
            }
        });
    }

    /** One call on a chosen key, or on several from it on. For a get, the value is what the key is expected to have. */
    void call(final int client, final Job job, final int key, final byte[] ofKey) {
        record(client, job, ofKey.length, begin(client, job, key, ofKey), result -> {});
    }

    /** Stores a value in one round trip, and waits for that. */
    void store(final int key, final byte[] ofKey) {
        final ClientProcess client = clients.get(0);
        final Version version = client.engine().parts().newVersions().above(Version.NONE);
        final CompletableFuture<Result> end = new CompletableFuture<>();
        client.engine()
                .resume(
                        OperationKind.PUT,
                        key(key),
                        ofKey,
                        version,
                        timeoutNs,
                        (view, unused) -> end.complete(resultOf(view.error())),
                        end);
        record(0, Job.PUT, ofKey.length, end, result -> {});
        awaitCalls();
    }

    void putAll(final int client, final int size) {
        record(client, Job.BATCH, batch(client, newKeys(size), size, value), result -> {});
    }

    private void record(
            final int client, final Job job, final CompletableFuture<Result> future, final Consumer<Result> next) {
        record(client, job, value.length, future, next);
    }

    private void record(
            final int client,
            final Job job,
            final int valueBytes,
            final CompletableFuture<Result> future,
            final Consumer<Result> next) {
        final long beganNs = world.nowNs();
        openCount++;
        final var unused = future.thenAccept(result -> {
            openCount--;
            ended.add(new Call(client, job, valueBytes, beganNs, world.nowNs(), result));
            next.accept(result);
        });
    }

    Calls callsOf(final int client) {
        return calls.get(client);
    }

    AtomicEngine atomic(final int client) {
        return clients.get(client).engine().parts().atomic();
    }

    private CompletableFuture<Result> begin(final int client, final Job job) {
        final boolean reads = job == Job.GET || job == Job.ATOMIC_GET;
        return begin(client, job, reads ? random.below(readKeys) : newKeys(job == Job.BATCH ? BATCH_KEYS : 1), value);
    }

    private int newKeys(final int count) {
        keyCount += count;
        return keyCount - count;
    }

    private CompletableFuture<Result> begin(final int client, final Job job, final int key, final byte[] written) {
        return switch (job) {
            case GET -> plain(client, OperationKind.GET, key(key), new byte[0]);
            case PUT -> plain(client, OperationKind.PUT, key(key), written);
            case SET -> change(client, key, written, Changes.set(written, Ttl.of(300_000)));
            case UPDATE -> change(client, key, null, Changes.update(old -> updated(written), Ttl.NONE, any -> null));
            case BATCH -> batch(client, key, BATCH_KEYS, written);
            case ATOMIC_GET -> change(client, key, null, Changes.GET);
        };
    }

    private byte[] updated(final byte[] usual) {
        return hasRareLargeValues && random.below(10) == 0 ? new byte[20_000] : usual;
    }

    static byte[] key(final int number) {
        return ("row/" + number).getBytes(StandardCharsets.US_ASCII);
    }

    private CompletableFuture<Result> plain(
            final int client, final OperationKind kind, final byte[] key, final byte[] written) {
        return calls.get(client)
                .begin(kind, key, written, false, timeoutNs, null, view -> true)
                .handle((done, error) -> resultOf(error));
    }

    private CompletableFuture<Result> change(
            final int client, final int key, final byte[] written, final Change change) {
        return Crowd.call(atomic(client), key(key), written, change, timeoutNs)
                .handle((done, error) -> resultOf(error));
    }

    private Result resultOf(final Throwable error) {
        shedCount += error != null && String.valueOf(error.getMessage()).contains(Overload.CAUSE) ? 1 : 0;
        if (error == null) {
            return Result.SUCCEEDED;
        }
        return ((QuorateException) error).outcome() == Outcome.NOT_APPLIED ? Result.NOT_APPLIED : Result.IN_DOUBT;
    }

    private CompletableFuture<Result> batch(final int client, final int first, final int size, final byte[] written) {
        final Entries entries = new Entries(first, size, written);
        final BatchTimeout timeout = new BatchTimeout(timeoutNs, BatchTimeout.Scope.EACH_KEY);
        return new PlainBatch<>(calls.get(client), OperationKind.PUT, entries, view -> true, timeout, null).start();
    }

    private final class Entries implements BatchEntries<Boolean, Result> {
        private final int first;
        private final int size;
        private final byte[] value;
        private Result worst = Result.SUCCEEDED;

        Entries(final int first, final int size, final byte[] value) {
            this.value = value;
            this.first = first;
            this.size = size;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public long length(final int index) {
            return (long) key(index).length + value.length;
        }

        @Override
        public byte[] key(final int index) {
            return LoadedCluster.key(first + index);
        }

        @Override
        public byte[] value(final int index) {
            return value;
        }

        @Override
        public void succeeded(final int index, final Boolean result) {}

        @Override
        public void failed(final int index, final QuorateException error) {
            final Result result = resultOf(error);
            worst = result.compareTo(worst) > 0 ? result : worst;
        }

        @Override
        public Result result() {
            return worst;
        }
    }
}
