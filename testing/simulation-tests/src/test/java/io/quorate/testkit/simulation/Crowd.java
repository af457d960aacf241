package io.quorate.testkit.simulation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.validation.KeyValuePolicy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Simulated clients that share one atomic key on three nodes. A round trip takes its mean, give or take a half. */
final class Crowd {
    static final byte[] KEY = {'k'};
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final long TIMEOUT_NS = EngineConfig.Timing.DEFAULT.requestTimeoutNs();
    private static final long SEED = Long.getLong("quorate.crowd.seed", 1);

    private static final int LOOPS = Integer.getInteger("quorate.crowd.loops", 3);

    final SimulatedWorld world;
    final SimulatedCluster cluster;
    final List<ClientProcess> clients;
    final long roundTripNs;
    private final long seed;

    Crowd(final int clientCount, final int roundTripMs, final long skewMs) {
        this(clientCount, roundTripMs, skewMs, TimeUnit.MILLISECONDS.toNanos(roundTripMs) / 2);
    }

    Crowd(final int clientCount, final int roundTripMs, final long skewMs, final long jitterNs) {
        this(SEED, LOOPS, clientCount, roundTripMs, skewMs, jitterNs);
    }

    Crowd(
            final long seed,
            final int loops,
            final int clientCount,
            final int roundTripMs,
            final long skewMs,
            final long jitterNs) {
        this.seed = seed;
        world = new SimulatedWorld(seed, null);
        roundTripNs = TimeUnit.MILLISECONDS.toNanos(roundTripMs);
        final SimulationOptions options = SimulationOptions.builder(seed)
                .quorums(3, 2, 2)
                .spareNodes(0)
                .load(clientCount, 1, 1, 1)
                .minDelayNs((roundTripNs - jitterNs) / 2)
                .maxSkewMs(skewMs)
                .faults(EnumSet.noneOf(FaultClass.class))
                .build()
                .withEventLoops(loops);
        cluster = new SimulatedCluster(
                world, options, List.of(), KeyValuePolicy.original(), EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        clients = cluster.newCrowd(jitterNs);
        run(2 * SECOND_NS);
        clients.forEach(client -> client.start(() -> {}));
        run(SECOND_NS);
    }

    void run(final long ns) {
        world.runUntil(world.nowNs() + ns);
    }

    void await(final BooleanSupplier isReached) {
        cluster.runUntil("the goal of " + this, 600 * SECOND_NS, isReached);
    }

    <T> T await(final CompletableFuture<T> future) {
        await(future::isDone);
        return future.join();
    }

    CompletableFuture<Verdict> call(final int client, final Change change, final long timeoutNs) {
        return call(engine(client), KEY, null, change, timeoutNs);
    }

    static CompletableFuture<Verdict> call(
            final AtomicEngine engine,
            final byte[] key,
            final byte[] value,
            final Change change,
            final long timeoutNs) {
        final CompletableFuture<Verdict> future = new CompletableFuture<>();
        engine.change(key, value, change, timeoutNs, new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                future.complete(verdict);
            }

            @Override
            public void onError(final QuorateException error) {
                future.completeExceptionally(error);
            }
        });
        return future;
    }

    /** Lets clients repeat an operation for a time, and waits for the last ones. Returns the verdicts and errors. */
    List<Object> repeat(final int firstClient, final Change change, final long timeoutNs, final long forNs) {
        final List<Object> ends = new ArrayList<>();
        for (int client = firstClient; client < clients.size(); client++) {
            repeat(client, change, timeoutNs, world.nowNs() + forNs, ends);
        }
        run(forNs + timeoutNs + SECOND_NS / 100);
        return ends;
    }

    void repeat(
            final int client, final Change change, final long timeoutNs, final long untilNs, final List<Object> ends) {
        repeat(client, change, timeoutNs, roundTripNs / 100, untilNs, ends);
    }

    void repeat(
            final int client,
            final Change change,
            final long timeoutNs,
            final long pauseNs,
            final long untilNs,
            final List<Object> ends) {
        then(call(client, change, timeoutNs), (verdict, error) -> {
            ends.add(error == null ? verdict : error);
            if (world.nowNs() < untilNs) {
                after(client, pauseNs, () -> repeat(client, change, timeoutNs, pauseNs, untilNs, ends));
            }
        });
    }

    LeaseWaiter newWaiter(final int client, final long waitNs, final long atLeastMs) {
        return engine(client).newWaiter(KEY, new LeaseWaiter.Request(10_000, atLeastMs, waitNs, TIMEOUT_NS, null));
    }

    CompletableFuture<Optional<LeaseHolder>> acquire(final int client, final long waitNs) {
        return newWaiter(client, waitNs, 0).start();
    }

    /** The result is the error, or null. */
    static CompletableFuture<Throwable> release(final LeaseHolder holder) {
        final CompletableFuture<Throwable> end = new CompletableFuture<>();
        holder.release(end::complete);
        return end;
    }

    /** A future would swallow a failed assertion. */
    <T> void then(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action) {
        final var unused = future.whenComplete((result, error) -> {
            try {
                action.accept(result, error);
            } catch (final RuntimeException | AssertionError e) {
                world.fail(new IllegalStateException(toString(), e));
            }
        });
    }

    void after(final int client, final long ns, final Runnable task) {
        clients.get(client).process().after(ns, task);
    }

    /** Cuts a client off from all nodes, or with -1 ends that. */
    void cut(final int client, final int change) {
        cluster.nodes()
                .forEach(node -> cluster.network().route(client, node.number()).cut(true, true, change));
    }

    long count(final int client, final Counter counter) {
        return clients.get(client).engine().metrics().value(counter);
    }

    AtomicEngine engine(final int client) {
        return clients.get(client).engine().parts().atomic();
    }

    @Override
    public String toString() {
        return clients.size() + " clients, " + TimeUnit.NANOSECONDS.toMillis(roundTripNs) + " ms, seed " + seed;
    }
}
