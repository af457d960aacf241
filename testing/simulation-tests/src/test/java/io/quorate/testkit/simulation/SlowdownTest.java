package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of all nodes become slow, and stay so. {@link PeakTest} has the loads that rise far above the capacity. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class SlowdownTest {
    private static final long SEED = LoadedCluster.SEED;

    /** A full window of atomic keys takes 0.55 to 1 s here. That is level like distance, and longer than a late waiter has left. */
    @ParameterizedTest
    @CsvSource({
        "SET, 2.2, 1.5, 0",
        "SET, 3, 1.2, 0",
        "SET, 4, 1.2, 0",
        "ATOMIC_GET, 3.5, 1.4, 0",
        "SET, 2.3, 1.15, 120",
        "SET, 2.3, 4, 120"
    })
    @Tag("full")
    void shouldKeepServingItsCapacityWhenTheFullWindowKeepsTheDelayLevel(
            final Job job, final double costMs, final double factor, final int distanceMs) {
        final double capacity = 1_000 / costMs;
        final LoadedCluster load = slowedDown(job, factor * capacity, costMs, 1, distanceMs);

        load.offer(job, factor * capacity, 20 * SECOND);

        assertTrue(served(load) > 0.95 * 20 * capacity, served(load) + " calls, with seed " + SEED);
    }

    @Test
    void shouldLeaveFewPutsInDoubtWhenThreeClientsOfferThreeTimesTheCapacity() {
        final LoadedCluster load = slowedDown(Job.PUT, 1_000, 1.5, 3, 0);

        load.offer(Job.PUT, 1_000, 10 * SECOND);

        final long inDoubt = load.count(call -> call.result() == Result.IN_DOUBT);
        assertTrue(inDoubt < 500, inDoubt + " calls, with seed " + SEED);
    }

    /** The queues grow so fast that no update ends with a slow answer, as if the nodes were down. */
    @Test
    void shouldRecoverWhenOnlyTheFirstPhasesOfUpdatesAreAnswered() {
        final LoadedCluster load = slowedDown(Job.UPDATE, 400, 40, 1, 0);
        IntStream.range(0, 120).forEach(call -> load.call(0, Job.UPDATE));
        load.offer(Job.UPDATE, 400, 86 * SECOND);
        load.ended.clear();

        load.offer(Job.UPDATE, 400, 4 * SECOND);

        assertTrue(served(load) > 20, served(load) + " calls, with seed " + SEED);
    }

    @ParameterizedTest
    @CsvSource({"10, 200, 1", "1.5, 1333, 6"})
    void shouldNotReturnToItsFormerRateWhenADistantClientGetsOneQuickAnswer(
            final double costMs, final int rate, final int clients) {
        final LoadedCluster load = slowedDown(Job.UPDATE, rate, costMs, clients, 120);
        load.offer(Job.UPDATE, rate, 8 * SECOND);

        int outages = 0;
        for (int period = 0; period < 6; period++) {
            load.ended.clear();
            load.offer(Job.UPDATE, rate, 2 * SECOND);
            outages += served(load) == 0 ? 1 : 0;
        }
        assertEquals(0, outages, "periods without a success, with seed " + SEED);
    }

    /** The calls in flight go out on the short route and return on the long one, so the delay rises in two steps. */
    @ParameterizedTest
    @CsvSource({"1, 0.5", "3, 0.5", "4, 0.5", "1, 80", "2, 80", "3, 80"})
    void shouldFailNoCallWhenTheRouteBecomesLongAtOnce(final long seed, final double jitterMs) {
        final LoadedCluster load =
                new LoadedCluster(seed, 3, 4, client -> true, Crowd.TIMEOUT_NS, 0, (long) (jitterMs * MS));
        load.limitCapacity(5 * MS, 0);
        load.offer(Job.GET, 120, 2 * SECOND);

        load.setDistance(1_200 * MS);
        load.offer(Job.GET, 120, 10 * SECOND);
        load.awaitCalls();

        assertEquals(load.ended.size(), served(load), "seed " + seed);
    }

    @Test
    void shouldRefuseNoUpdateWhenItsThreeRoundTripsFitIntoTheTimeout() {
        final LoadedCluster load = new LoadedCluster(3, 4, client -> true);
        load.limitCapacity(5 * MS, 0);
        final long untilNs = load.world.nowNs() + 16 * SECOND;
        IntStream.range(0, 90).forEach(caller -> load.clients
                .get(caller % 4)
                .process()
                .after(1 + 45 * MS * caller, () -> load.repeat(caller % 4, Job.UPDATE, untilNs)));

        load.world.runUntil(untilNs);

        assertEquals(load.ended.size(), served(load), "seed " + SEED);
    }

    /** The first cut drains the nodes' queue, so the calls that wait in the client meet a short one. */
    @Test
    void shouldServeItsWaitersWhenAShortPeakOfADistantClientEnds() {
        final LoadedCluster load = new LoadedCluster(SEED, 3, 1, client -> true, Crowd.TIMEOUT_NS, 150 * MS, MS / 2);
        load.limitCapacity(2 * MS, 0);
        load.offer(Job.PUT, 125, 4 * SECOND);
        load.ended.clear();

        load.offer(Job.PUT, 500, 3 * SECOND);
        load.awaitCalls();

        // The nodes can serve 250 calls a second, for the peak and for most of one timeout.
        assertTrue(served(load) > 1_000, served(load) + " calls, with seed " + SEED);
    }

    /** Each round trip stays level behind the bound, while the three of an update add up to nearly the timeout. */
    @Test
    void shouldLeaveFewUpdatesInDoubtWhenOnlyTheirWholeDurationKeepsRising() {
        final LoadedCluster load = new LoadedCluster(3, 4, client -> true);
        load.limitCapacity(2 * MS, 0);
        load.offer(Job.UPDATE, 125, 4 * SECOND);

        load.offer(Job.UPDATE, 1_000, 3 * SECOND);
        load.awaitCalls();

        final long inDoubt = load.count(call -> call.result() == Result.IN_DOUBT);
        assertTrue(inDoubt < 100, inDoubt + " calls, with seed " + SEED);
    }

    private static LoadedCluster slowedDown(
            final Job job, final double rate, final double costMs, final int clients, final int distanceMs) {
        final LoadedCluster load =
                new LoadedCluster(SEED, 3, clients, client -> true, Crowd.TIMEOUT_NS, distanceMs * MS, MS / 2);
        load.limitCapacity(MS / 10, 0);
        load.offer(job, rate, 3 * SECOND);
        load.limitCapacity((long) (costMs * MS), 0);
        load.ended.clear();
        return load;
    }

    private static long served(final LoadedCluster load) {
        return load.count(call -> call.result() == Result.SUCCEEDED);
    }
}
