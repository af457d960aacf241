package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Slow answers that are no overload. No more calls may fail than with the fixed window, which is that of release 7. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class NoOverloadTest {
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"PUT, 0", "PUT, 70", "PUT, 300", "SET, 0", "UPDATE, 0"})
    void shouldServeItWhenCallsComeInABurst(final Job job, final int distanceMs) {
        assertNoWorse(3, 1, load -> {
            load.limitCapacity(MS / 5, 0);
            load.setDistance(distanceMs * MS);
            for (int i = 0; i < 8_000; i++) {
                load.call(0, job);
            }
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1000, 600", "1000, 1900", "8000, 600", "8000, 1900"})
    void shouldFinishALargeBatchWhenTheLinkIsSlow(final int valueBytes, final int msFor128Keys) {
        assertNoWorse(3, 1, load -> {
            load.value = new byte[valueBytes];
            load.limitCapacity(0, msFor128Keys * MS / 128 / valueBytes);
            load.putAll(0, 1_500);
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "PUT, 2000, 300",
        "PUT, 10, 300",
        "BATCH, 100, 300",
        "SET, 600, 300",
        "UPDATE, 300, 300",
        "PUT, 300, 500"
    })
    void shouldKeepItsRateWhenTheRoundTripChanges(final Job job, final int rate, final int longestMs) {
        assertNoWorse(3, 1, load -> {
            for (final int distanceMs : List.of(300, 0, 70, longestMs, 0, longestMs)) {
                load.setDistance(distanceMs * MS);
                load.offer(job, rate, 3 * SECOND);
            }
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"GET, 0", "PUT, 0", "PUT, 150", "BATCH, 70", "SET, 70", "UPDATE, 0", "UPDATE, 70"})
    void shouldOutlastItWhenAProcessPauses(final Job job, final int distanceMs) {
        assertNoWorse(3, 2, load -> {
            load.limitCapacity(2 * MS / requestsOf(job), 0);
            load.setDistance(distanceMs * MS);
            final List<SimulatedProcess> nodes =
                    load.cluster.nodes().stream().map(SimulatedNode::process).toList();
            for (final List<SimulatedProcess> paused :
                    List.of(nodes, List.of(load.clients.get(0).process()), nodes.subList(0, 1), nodes)) {
                paused.forEach(SimulatedProcess::pause);
                load.offer(job, 350, SECOND);
                paused.forEach(SimulatedProcess::resume);
                load.offer(job, 350, 3 * SECOND);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"PUT, 4500", "UPDATE, 500"})
    void shouldServeABurstWhenTheRouteHasJustBecomeLonger(final Job job, final int count) {
        assertNoWorse(3, 1, load -> {
            load.offer(job, 20, 2 * SECOND);
            load.setDistance(300 * MS);
            load.offer(job, 20, 250 * MS);
            IntStream.range(0, count).forEach(i -> load.call(0, job));
        });
    }

    @Test
    void shouldKeepItsRateWhenRoundTripsAreLongAndUneven() {
        assertNoWorse(5, 1, load -> {
            load.offer(Job.UPDATE, 100, SECOND);
            load.cluster.network().routes().forEach(route -> route.setDistance((route.node() < 2 ? 600 : 250) * MS));
            load.offer(Job.UPDATE, 100, 10 * SECOND);
        });
    }

    @Test
    void shouldServeABurstWhenAQuietClientMeetsAPause() {
        assertNoWorse(3, 1, load -> {
            load.setDistance(300 * MS);
            load.cluster.nodes().forEach(node -> node.process().pause());
            load.call(0, Job.GET);
            load.run(200 * MS);
            IntStream.range(0, 500).forEach(i -> load.call(0, Job.PUT));
            load.run(800 * MS);
            load.cluster.nodes().forEach(node -> node.process().resume());
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"PUT, 2", "PUT, 60", "UPDATE, 2", "UPDATE, 60"})
    void shouldServeTheOtherKeysWhenTwoOfFiveNodesHangAmidAnOverload(final Job job, final int timeoutS) {
        final LoadedCluster load = new LoadedCluster(5, 1, client -> true);
        load.limitCapacity(10 * MS / requestsOf(job), 0);
        load.offer(job, 500, 6 * SECOND);
        load.timeoutNs = timeoutS * SECOND;
        load.offer(job, 150, 2 * SECOND);
        load.cluster.nodes().subList(0, 2).forEach(node -> node.process().pause());
        load.timeoutNs = Crowd.TIMEOUT_NS;
        load.offer(job, 50, 8 * SECOND);
        load.ended.clear();
        load.offer(job, 50, 6 * SECOND);

        final long served = load.count(call -> call.result() == Result.SUCCEEDED);
        assertTrue(served > 150, served + " of 300 calls, with seed " + LoadedCluster.SEED);
    }

    @ParameterizedTest
    @EnumSource
    void shouldWaitWhenTheNodesAreCold(final Job job) {
        assertNoWorse(3, 2, load -> {
            for (long costNs = 32 * MS; costNs > MS / 4; costNs /= 2) {
                load.limitCapacity(costNs / requestsOf(job), 0);
                load.offer(job, 350, 400 * MS);
            }
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "PUT, 400",
        "PUT, 1500",
        "PUT, 60000",
        "BATCH, 400",
        "BATCH, 1200",
        "BATCH, 60000",
        "SET, 600",
        "UPDATE, 600",
        "UPDATE, 60000"
    })
    void shouldServeTheOtherKeysWhenTwoOfFiveNodesAreSlowOrHung(final Job job, final int delayMs) {
        assertNoWorse(5, 2, load -> {
            load.cluster.network().routes().stream()
                    .filter(route -> route.node() < 2)
                    .forEach(route -> route.setDistance(delayMs * MS));
            load.offer(job, job == Job.BATCH ? 100 : 600, 5 * SECOND);
            load.offer(job, 10, 10 * SECOND);
            load.offer(job, 100, 2 * SECOND);
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"PUT, 20", "PUT, 200", "SET, 20", "UPDATE, 20"})
    void shouldServeTheOtherKeysWhenTwoOfFiveNodesLackCapacity(final Job job, final int costMs) {
        assertNoWorse(5, 2, load -> {
            load.cluster
                    .nodes()
                    .subList(0, 2)
                    .forEach(node -> node.limitCapacity(new Bottleneck.Costs(costMs * MS, 0)));
            load.offer(job, 400, 5 * SECOND);
            load.offer(job, 10, 10 * SECOND);
            load.offer(job, 100, 2 * SECOND);
        });
    }

    /** Only a delay of 3,000 ms is beyond the timeout. About 70% of the keys then have a quorum without the two slow nodes. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "3, 3, 300, 100",
        "3, 3, 700, 100",
        "5, 2, 400, 100",
        "5, 2, 3000, 65",
        "7, 2, 300, 100",
        "11, 2, 300, 100"
    })
    void shouldRecoverWhenSomeNodesStaySlowAfterAnOverload(
            final int nodes, final int slowNodes, final int delayMs, final int servedPercent) {
        final LoadedCluster load = new LoadedCluster(nodes, 1, client -> true);
        load.limitCapacity(10 * MS, 0);
        load.offer(Job.PUT, 200.0 * nodes, 6 * SECOND);
        load.limitCapacity(1, 0);
        IntStream.range(0, slowNodes)
                .forEach(node -> load.cluster.network().route(0, node).setDistance(delayMs * MS));
        load.offer(Job.PUT, 200, 25 * SECOND);
        load.shedCount = 0;
        final long sinceNs = load.world.nowNs();
        load.offer(Job.PUT, 200, 3 * SECOND);
        load.awaitCalls();

        assertEquals(0, load.shedCount, "seed " + LoadedCluster.SEED);
        final long begun = load.count(call -> call.beganNs() >= sinceNs);
        final long served = load.count(call -> call.beganNs() >= sinceNs && call.result() == Result.SUCCEEDED);
        assertTrue(
                served > 0 && 100 * served >= servedPercent * begun,
                served + " of " + begun + " puts have succeeded, with seed " + LoadedCluster.SEED);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void shouldServeAPeakWhenCallsMayTakeAMinute(final Job job) {
        assertNoWorse(3, 2, load -> {
            load.timeoutNs = 60 * SECOND;
            load.limitCapacity(50 * MS / requestsOf(job), 0);
            load.offer(job, 200, 2 * SECOND);
        });
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"PUT, 100", "PUT, 250", "PUT, 500", "UPDATE, 400"})
    void shouldGetItsShareWhenAnOlderClientKeepsTheQueuesLong(final Job job, final int callers) {
        final LoadedCluster load = new LoadedCluster(3, 2, client -> client == 0);
        final long untilNs = load.world.nowNs() + 20 * SECOND;
        load.limitCapacity(2 * MS / requestsOf(Job.PUT), 0);
        for (int i = 0; i < callers; i++) {
            load.repeat(1, Job.PUT, untilNs);
        }
        load.run(2 * SECOND);
        load.offer(0, job, 50, untilNs);
        load.run(20 * SECOND);

        final long failed = load.count(call -> call.client() == 0 && call.result() != Result.SUCCEEDED);
        assertTrue(failed == 0, failed + " of 900 calls have failed, with seed " + LoadedCluster.SEED);
    }

    @Test
    void shouldKeepADistantLeaseWhenOneNodeRestartsAndAnotherHangs() {
        final LoadedCluster load = new LoadedCluster(3, 1, client -> true);
        load.cluster.peerNetwork().routes().forEach(route -> route.cut(true, true, -1));
        load.setDistance(150 * MS);
        load.offer(0, Job.PUT, 20, load.world.nowNs() + 30 * SECOND);
        load.run(5 * SECOND);
        final LeaseHolder lease = Peak.acquire(load, 0);

        load.cluster.nodes().get(0).lose(2_500 * MS);
        load.cluster.network().route(0, 1).hold(load.world.nowNs() + 20 * SECOND);
        load.run(12 * SECOND);

        assertTrue(lease.isHeld(), "seed " + LoadedCluster.SEED);
    }

    private static int requestsOf(final Job job) {
        return switch (job) {
            case BATCH -> 2 * LoadedCluster.BATCH_KEYS;
            case PUT, UPDATE -> 2;
            default -> 1;
        };
    }

    private static void assertNoWorse(final int nodes, final int clients, final Consumer<LoadedCluster> situation) {
        final long adaptive = failuresOf(new LoadedCluster(nodes, clients, client -> true), situation);
        final long fixed =
                adaptive == 0 ? 0 : failuresOf(new LoadedCluster(nodes, clients, client -> false), situation);
        assertTrue(
                adaptive <= fixed,
                adaptive + " calls have failed instead of " + fixed + ", with seed " + LoadedCluster.SEED);
    }

    private static long failuresOf(final LoadedCluster load, final Consumer<LoadedCluster> situation) {
        situation.accept(load);
        load.awaitCalls();
        assertTrue(load.count(call -> call.result() == Result.SUCCEEDED) > 0, "no call has succeeded");
        return load.count(call -> call.result() != Result.SUCCEEDED);
    }
}
