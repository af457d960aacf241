package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.testkit.simulation.LoadedCluster.Call;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Clients that each hold a lease of 10 s offer 0.7 of the capacity, then {@code factor} times it, and then 0.7 once more. */
record Peak(int clients, double factor, Job job, Values values, Twist twist) {
    private static final long SETTLING_NS = 3 * Crowd.TIMEOUT_NS;
    private static final double USUAL_LOAD = 0.7;
    private static final int SMALL_CALLS_PER_SECOND = 300;
    /** A link of 1 MB a second. */
    private static final long BYTE_NS = 1_000;

    enum Values {
        SMALL,
        /** So large that one call of each client just fits into a quarter of the timeout. */
        LARGE
    }

    enum Twist {
        NONE,
        DEAD_REPLICA,
        SLOW_REPLICA,
        RETRIES,
        FIVE_NODES,
        DISTANCE,
        RARE_LARGE_VALUE,
        FIXED_WINDOW
    }

    /** Shares: of the capacity, of all calls, and of an equal part of the successes. */
    record Figures(
            double served,
            double inDoubt,
            double smallestShare,
            long lostLeases,
            long laterFailures,
            int failedHealthChecks) {
        boolean hold() {
            return served >= 0.8
                    && inDoubt < 0.01
                    && smallestShare >= 0.25
                    && lostLeases + laterFailures + failedHealthChecks == 0;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "served %.2f, in doubt %.3f, smallest share %.2f, %d lost leases, %d later failures, %d failed health checks",
                    served,
                    inDoubt,
                    smallestShare,
                    lostLeases,
                    laterFailures,
                    failedHealthChecks);
        }
    }

    Figures run() {
        return run(LoadedCluster.SEED);
    }

    Figures run(final long seed) {
        final LoadedCluster load = newCluster(seed);
        final List<LeaseHolder> leases = IntStream.range(0, clients)
                .mapToObj(client -> acquire(load, client))
                .toList();
        limit(load);
        final double capacity = capacityOf(load);
        load.tries = twist == Twist.RETRIES ? 2 : 1;
        load.offer(job, USUAL_LOAD * capacity, 3 * SECOND);

        final long fromNs = load.world.nowNs() + SETTLING_NS;
        final long measuredNs = (long) (Math.max(10, 60 / capacity) * SECOND);
        final long untilNs = fromNs + measuredNs;
        final AtomicInteger unhealthy = new AtomicInteger();
        for (long atNs = load.world.nowNs(); atNs < untilNs; atNs += SECOND) {
            load.world.at(
                    atNs,
                    () -> unhealthy.addAndGet(
                            load.clients.get(0).engine().ringHealth().healthy() ? 0 : 1));
        }
        load.offer(job, factor * capacity, SETTLING_NS + measuredNs);
        load.offer(job, USUAL_LOAD * capacity, SETTLING_NS + 3 * SECOND);
        load.awaitCalls();

        final Predicate<Call> isOffered = call -> call.beganNs() >= fromNs && call.beganNs() < untilNs;
        // By their ends, or the calls that wait at the end of the peak would count.
        final Predicate<Call> isServed =
                call -> call.endedNs() >= fromNs && call.endedNs() < untilNs && call.result() == Result.SUCCEEDED;
        final long[] served = new long[clients];
        load.ended.stream().filter(isServed).forEach(call -> served[call.client()]++);
        final double all = (double) load.count(isServed);
        return new Figures(
                all * SECOND / measuredNs / capacity,
                (double) load.count(isOffered.and(call -> call.result() == Result.IN_DOUBT)) / load.count(isOffered),
                Arrays.stream(served).min().orElseThrow() * clients / all,
                leases.stream().filter(lease -> !lease.isHeld()).count(),
                load.count(call -> call.beganNs() >= untilNs + SETTLING_NS && call.result() != Result.SUCCEEDED),
                unhealthy.get());
    }

    private LoadedCluster newCluster(final long seed) {
        final LoadedCluster load = new LoadedCluster(
                seed, twist == Twist.FIVE_NODES ? 5 : 3, clients, client -> twist != Twist.FIXED_WINDOW);
        if (values == Values.LARGE) {
            // A tenth is left for headers and leases.
            load.value = new byte[(int) (Crowd.TIMEOUT_NS / 4 * 9 / 10 / BYTE_NS / clients / keys())];
            load.preload();
        }
        load.hasRareLargeValues = twist == Twist.RARE_LARGE_VALUE;
        if (twist == Twist.DEAD_REPLICA) {
            load.cluster.nodes().get(0).lose(3_600 * SECOND);
        }
        return load;
    }

    static LeaseHolder acquire(final LoadedCluster load, final int client) {
        final CompletableFuture<Optional<LeaseHolder>> lease = load.atomic(client)
                .newWaiter(
                        LoadedCluster.key(-1 - client),
                        new LeaseWaiter.Request(10_000, 0, SECOND, Crowd.TIMEOUT_NS, null))
                .start();
        // So that the renewals meet every moment of the peak.
        load.run(3 * SECOND / load.clients.size());
        return lease.getNow(Optional.empty()).orElseThrow();
    }

    private int keys() {
        return job == Job.BATCH ? LoadedCluster.BATCH_KEYS : 1;
    }

    private void limit(final LoadedCluster load) {
        if (values == Values.SMALL) {
            load.limitCapacity(
                    SECOND
                            / SMALL_CALLS_PER_SECOND
                            / keys()
                            / (job == Job.UPDATE || job == Job.PUT || job == Job.BATCH ? 2 : 1),
                    0);
        } else {
            load.limitCapacity(BYTE_NS, BYTE_NS);
        }
        if (twist == Twist.SLOW_REPLICA) {
            load.cluster.nodes().get(0).limitCapacity(new Bottleneck.Costs(2 * SECOND / SMALL_CALLS_PER_SECOND, 0));
        } else if (twist == Twist.DISTANCE) {
            load.setDistance(70 * LoadedCluster.MS);
        }
    }

    /** In calls a second, by a closed loop that keeps the nodes busy. */
    private double capacityOf(final LoadedCluster load) {
        final long fromNs = load.world.nowNs() + SECOND;
        final long untilNs = fromNs + (values == Values.SMALL ? 2 : 2 + 16 / clients) * SECOND;
        for (int caller = 0; caller < (values == Values.SMALL ? 64 : 2 * clients); caller++) {
            load.repeat(caller % clients, job, untilNs);
        }
        load.world.runUntil(untilNs);
        final double served =
                (double) load.count(call -> call.endedNs() >= fromNs && call.result() == Result.SUCCEEDED);
        load.run(2 * SECOND);
        return served * SECOND / (untilNs - fromNs);
    }
}
