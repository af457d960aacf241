package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import java.util.SplittableRandom;

/** Clients offer half of the nodes' capacity, meet one kind of trouble for some seconds, and then offer the same again. */
record LoadScenario(long seed, Trouble trouble, Job job, int clients, int distanceMs, int factor, int seconds) {
    private static final long REQUEST_NS = 4 * MS;
    private static final Job[] JOBS = {Job.GET, Job.PUT, Job.SET, Job.UPDATE};
    private static final int[] CLIENTS = {1, 1, 4, 16};
    private static final int[] DISTANCES_MS = {0, 0, 20, 70, 150, 300};

    enum Trouble {
        PEAK,
        SLOWDOWN,
        CLOSED_LOOP,
        BURSTS,
        LONGER_ROUTE
    }

    record Outcome(long successes, long inDoubt) {}

    static LoadScenario draw(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        return new LoadScenario(
                seed,
                Trouble.values()[(int) (seed % Trouble.values().length)],
                JOBS[random.nextInt(JOBS.length)],
                CLIENTS[random.nextInt(CLIENTS.length)],
                DISTANCES_MS[random.nextInt(DISTANCES_MS.length)],
                random.nextInt(3, 9),
                random.nextInt(2, 9));
    }

    Outcome run() {
        final LoadedCluster load =
                new LoadedCluster(seed, 3, clients, client -> true, Crowd.TIMEOUT_NS, distanceMs * MS, MS / 2);
        load.limitCapacity(REQUEST_NS, 0);
        final int roundTrips = job == Job.PUT || job == Job.UPDATE ? 2 : 1;
        final double rate = 0.5 * SECOND / REQUEST_NS / roundTrips;
        load.offer(job, rate, 3 * SECOND);
        switch (trouble) {
            case PEAK -> load.offer(job, factor * rate, seconds * SECOND);
            case SLOWDOWN -> {
                load.limitCapacity(factor * REQUEST_NS, 0);
                load.offer(job, rate, seconds * SECOND);
                load.limitCapacity(REQUEST_NS, 0);
            }
            case CLOSED_LOOP -> {
                for (int caller = 0; caller < factor * rate; caller++) {
                    load.repeat(caller % clients, job, load.world.nowNs() + seconds * SECOND);
                }
                load.run(seconds * SECOND);
            }
            case BURSTS -> {
                for (int second = 0; second < seconds; second++) {
                    load.offer(job, 10 * factor * rate, SECOND / 10);
                    load.run(9 * SECOND / 10);
                }
            }
            case LONGER_ROUTE -> {
                load.setDistance((distanceMs + 60L * factor) * MS);
                load.offer(job, rate, seconds * SECOND);
            }
        }
        load.offer(job, rate, 5 * SECOND);
        load.awaitCalls();
        return new Outcome(
                load.count(call -> call.result() == Result.SUCCEEDED),
                load.count(call -> call.result() == Result.IN_DOUBT));
    }
}
