package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static io.quorate.testkit.simulation.LoadedCluster.SEED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One case for each way in which a send window can itself cause an outage. {@link WindowPropertyTest} draws their variants. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class NarrowLinksTest {
    private static final Deployment NEAR = new Deployment(3, 1, Crowd.TIMEOUT_NS, 0, MS);
    private static final int LARGE_BYTES = 100_000;
    private static final double LINK_RATE = 2e6;

    @Test
    void shouldRecoverFromACongestionWhenTheRoundTripIsAThirdOfTheTimeout() {
        final Deployment distant = new Deployment(3, 4, 500 * MS, 150 * MS, 50 * MS);
        final List<CallStream> gets = List.of(new CallStream(0, Job.GET, 100, 800));

        assertRecovers(new Disturbance(SEED, distant, gets, 0.1, 0.1, Disturbance.Kind.CONGESTION, 3, 2 * SECOND));
    }

    /** With all but the first seed, the backlog of the stall looks like distance. */
    @ParameterizedTest
    @ValueSource(longs = {1, 11, 24, 105, 166})
    @Tag("full")
    void shouldRecoverFromAStallWhenGetsTakeHalfOfTheLinks(final long seed) {
        final List<CallStream> gets = List.of(new CallStream(0, Job.GET, 10_000, 260));

        assertRecovers(new Disturbance(seed, NEAR, gets, 0.45, 0.05, Disturbance.Kind.STALL, 1, 1_500 * MS));
    }

    /** The clients are distant. Their updates meet rounds that they have abandoned, or their limits have few rounds in which to grow. */
    @ParameterizedTest
    @ValueSource(longs = {10_173, 40_196, 40_257, 40_277, 40_334, 40_371})
    @Tag("full")
    void shouldRecoverWhenADisturbanceLeavesItsTracesInADistantClient(final long seed) {
        final Disturbance.Failures failures = Disturbance.draw(seed).run(true);

        assertTrue(
                failures.share() < Disturbance.MOST_FAILURES,
                () -> failures + " in " + Disturbance.draw(seed) + "; with the fixed window "
                        + Disturbance.draw(seed).run(false));
    }

    @ParameterizedTest
    @CsvSource({"1.5, 1", "1.5, 6", "10, 7"})
    void shouldNotTripleTheLoadByHedgesWhenAllReplicasAreBusy(final double factor, final long seed) {
        final Peak.Figures figures = new Peak(1, factor, Job.GET, Peak.Values.LARGE, Peak.Twist.NONE).run(seed);

        assertTrue(figures.hold(), figures + ", with seed " + seed);
    }

    private static void assertRecovers(final Disturbance disturbance) {
        assertEquals(0, disturbance.run(true).failed(), disturbance::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"GET", "PUT", "SET"})
    void shouldServeSmallGetsAndFillTheLinksWhenLargeValuesOverloadThem(final Job job) {
        final CallStream small = new CallStream(1, Job.GET, 100, 50);
        final CallStream large = new CallStream(0, job, LARGE_BYTES, job == Job.GET ? 60 : 20);
        final LargeOverload overload = new LargeOverload(SEED, NEAR, small, large, 1.5);

        final LargeOverload.Figures figures = overload.run(true);

        assertTrue(figures.smallFailed() == 0 && figures.largeServed() > 0.8, overload + ": " + figures);
    }

    @Test
    void shouldFillAllLinksWhenTheGetsOfLargeValuesMeetOnlyUnknownKeys() {
        final LoadedCluster load = new LoadedCluster(3, 2, client -> true);
        final byte[] value = new byte[LARGE_BYTES];
        final int keys = 900;
        for (int key = 0; key < keys; key++) {
            load.call(0, Job.PUT, key, value);
            load.awaitCalls();
        }
        load.limitBandwidth(LINK_RATE);
        final long beginNs = load.world.nowNs();
        IntStream.range(0, keys).forEach(key -> load.clients
                .get(1)
                .process()
                .at(beginNs + key * SECOND / 60, () -> load.call(1, Job.GET, key, value)));
        load.run(7 * SECOND);
        load.ended.clear();
        load.run(8 * SECOND);

        // The get of an unknown key asks two or three replicas for the value.
        final long served = load.count(call -> call.result() == Result.SUCCEEDED);
        assertTrue(served > 0.8 * 8 * LINK_RATE / LARGE_BYTES, served + " gets, with seed " + SEED);
    }

    @Test
    void shouldHedgeFewGetsOfLargeValuesWhenAllLinksAreFull() {
        final CallStream gets = new CallStream(0, Job.GET, LARGE_BYTES, 90);
        final LoadedCluster load = NEAR.start(SEED, true, List.of(gets));
        load.limitBandwidth(LINK_RATE);
        gets.offer(load, load.world.random("calls"), load.world.nowNs(), load.world.nowNs() + 10 * SECOND);
        load.run(10 * SECOND);

        final long hedges = load.clients.get(0).engine().metrics().value(Counter.HEDGES);
        assertTrue(hedges <= load.ended.size() / 10, hedges + " of " + load.ended.size() + ", with seed " + SEED);
    }

    @Test
    void shouldNotHedgeWhenTheAnswerWouldComeAfterTheDeadline() {
        final CallStream gets = new CallStream(0, Job.GET, 10_000, 50);
        final LoadedCluster load =
                new Deployment(3, 1, Crowd.TIMEOUT_NS, 1_200 * MS, MS).start(SEED, true, List.of(gets));

        gets.offer(load, load.world.random("calls"), load.world.nowNs(), load.world.nowNs() + 10 * SECOND);
        load.run(12 * SECOND);

        final long hedges = load.clients.get(0).engine().metrics().value(Counter.HEDGES);
        assertTrue(hedges <= load.ended.size() / 10, hedges + " of " + load.ended.size() + ", with seed " + SEED);
    }

    @Test
    void shouldServeMostSmallCallsWhenOneLargeValueHoldsALinkForAQuarterOfTheTimeout() {
        final LargeOverload overload = LargeOverload.draw(50_427);

        final LargeOverload.Figures figures = overload.run(true);

        assertTrue(figures.smallFailed() < figures.smallCalls() / 3, overload + ": " + figures);
    }

    @ParameterizedTest
    @CsvSource({"1000, 25, 300, 1", "1000, 150, 2000, 5000", "100000, 20, 2000, 200000"})
    void shouldHedgeInTimeWhenOneLinkBecomesSlow(
            final int bytes, final int rttMs, final int timeoutMs, final int slowRate) {
        for (int node = 0; node < 3; node++) {
            final CallStream gets = new CallStream(0, Job.GET, bytes, 1);
            final LoadedCluster load =
                    new Deployment(3, 1, Crowd.TIMEOUT_NS, rttMs * MS, MS).start(SEED, true, List.of(gets));
            final List<Bandwidth> links = load.limitBandwidth(3 * LINK_RATE);
            gets.rehearse(load);
            links.subList(2 * node, 2 * node + 2).forEach(link -> link.setRate(slowRate));
            load.timeoutNs = timeoutMs * MS;
            IntStream.range(0, 30).forEach(call -> load.call(0, Job.GET, call % 8, new byte[bytes]));
            load.awaitCalls();

            assertEquals(0, load.count(call -> call.result() != Result.SUCCEEDED), "node " + node + ", seed " + SEED);
        }
    }

    @Test
    void shouldNotWaitForAFarReplicaWhenTheNearOnesHaveNoQueue() {
        final CallStream gets = new CallStream(0, Job.GET, 2_000, 100);
        final LoadedCluster load =
                new Deployment(3, 1, Crowd.TIMEOUT_NS, 100 * MS, MS).start(SEED, true, List.of(gets));
        load.cluster.network().routes().stream()
                .filter(route -> route.node() == 0)
                .forEach(route -> route.setDistance(125 * MS));
        gets.offer(load, load.world.random("calls"), load.world.nowNs(), load.world.nowNs() + 10 * SECOND);
        load.run(5 * SECOND);
        load.ended.clear();
        load.run(5 * SECOND);

        final long farCount = load.count(call -> call.endedNs() - call.beganNs() > 120 * MS);
        assertTrue(farCount < load.ended.size() / 100, farCount + " of " + load.ended.size() + ", with seed " + SEED);
    }

    /** Each burst leaves long reply times behind, which must not hold the next one back. */
    @ParameterizedTest
    @CsvSource({"1000000, 20, 100e6, 1e6", "200000, 20, 12e6, 200e3", "500000, 8, 12e6, 20e3"})
    void shouldTurnToIdleReplicasWhenABurstOfLargeGetsMeetsASlowLink(
            final int bytes, final int count, final double rate, final double slowRate) {
        final CallStream gets = new CallStream(0, Job.GET, bytes, 1);
        final LoadedCluster load = NEAR.start(SEED, true, List.of(gets));
        final List<Bandwidth> links = load.limitBandwidth(rate);
        for (int burst = 0; burst < 6; burst++) {
            gets.rehearse(load);
            load.ended.clear();
            final Bandwidth download = links.get(2 * (burst % 3) + 1);
            download.setRate(slowRate);
            IntStream.range(0, count).forEach(call -> load.call(0, Job.GET, call % 8, new byte[0]));
            load.awaitCalls();
            download.setRate(rate);
            load.run(5 * SECOND);

            // The gets first wait for the hedge delay, which long replies have raised, and then for one link.
            final double overOneLinkNs = SECOND * (double) count * bytes / rate;
            assertEquals(
                    count,
                    load.count(call ->
                            call.result() == Result.SUCCEEDED && call.endedNs() - call.beganNs() < 2 * overOneLinkNs),
                    "burst " + burst + ", seed " + SEED);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @Tag("full")
    void shouldServeSteadyLargeGetsWhenABurstBesideThemMeetsASlowLink(final long seed) {
        final CallStream gets = new CallStream(0, Job.GET, 1_000_000, 8);
        final LoadedCluster load = NEAR.start(seed, true, List.of(gets));

        runBurstsBeside(gets, 3 * SECOND, load, 14, 500e3);

        assertEquals(0, load.count(call -> call.result() != Result.SUCCEEDED), "seed " + seed);
    }

    /** The burst needs 333 ms on one of the other links. A get that hedges late queues behind steady gets that began after it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldHedgeAtTheFirstChanceWhenOneLinkIsStuckAndTheOthersAreBusy(final long seed) {
        final CallStream gets = new CallStream(0, Job.GET, 200_000, 40);
        final LoadedCluster load = new Deployment(3, 1, 500 * MS, 0, MS).start(seed, true, List.of(gets));

        runBurstsBeside(gets, 1_600 * MS, load, 20, 200e3);

        assertEquals(0, load.count(call -> call.endedNs() - call.beganNs() > 425 * MS), "seed " + seed);
    }

    /** Six times, the steady gets run for {@code forNs}. After 800 ms, one link becomes slow, and a burst begins. */
    private static void runBurstsBeside(
            final CallStream gets,
            final long forNs,
            final LoadedCluster load,
            final int burstSize,
            final double slowRate) {
        final List<Bandwidth> links = load.limitBandwidth(12e6);
        final long gapNs = (long) (SECOND / gets.rate());
        gets.rehearse(load);
        for (int burst = 0; burst < 6; burst++) {
            final long beginNs = load.world.nowNs();
            IntStream.range(0, (int) (forNs / gapNs)).forEach(call -> load.clients
                    .get(0)
                    .process()
                    .at(beginNs + call * gapNs, () -> load.call(0, Job.GET, call % 8, new byte[0])));
            load.run(800 * MS);
            final Bandwidth download = links.get(2 * (burst % 3) + 1);
            download.setRate(slowRate);
            IntStream.range(0, burstSize).forEach(call -> load.call(0, Job.GET, call % 8, new byte[0]));
            load.run(forNs - 800 * MS);
            load.awaitCalls();
            download.setRate(12e6);
            load.run(900 * MS);
        }
    }

    /** The slow link still carries versions, so its replica is not silent, and the steady gets keep the other replicas busy. */
    @ParameterizedTest
    @ValueSource(longs = {24, 35, 39})
    void shouldLeaveASlowLinkWhenNoOtherReplicaIsIdle(final long seed) {
        final CallStream gets = new CallStream(0, Job.GET, LARGE_BYTES, 10);
        final LoadedCluster load = new Deployment(3, 1, SECOND, 0, MS).start(seed, true, List.of(gets));
        final List<Bandwidth> links = load.limitBandwidth(1.5e6);
        gets.rehearse(load);
        for (int burst = 0; burst < 6; burst++) {
            gets.offer(load, load.world.random("calls" + burst), load.world.nowNs(), load.world.nowNs() + 4 * SECOND);
            load.run(2 * SECOND);
            final Bandwidth download = links.get(2 * (burst % 3) + 1);
            download.setRate(25e3);
            IntStream.range(0, 11).forEach(call -> load.call(0, Job.GET, call % 8, new byte[0]));
            load.run(2 * SECOND);
            load.awaitCalls();
            download.setRate(1.5e6);
            load.run(2 * SECOND);
        }

        assertEquals(0, load.count(call -> call.result() != Result.SUCCEEDED), "seed " + seed);
    }

    @Test
    void shouldKeepTheOrderOfAKeyWhenItsLargeWriteWaitsAndASmallOneFollows() {
        final LoadedCluster load = new LoadedCluster(3, 1, client -> true);
        load.limitBandwidth(LINK_RATE);
        load.value = new byte[LARGE_BYTES];
        load.offer(0, Job.SET, 30, load.world.nowNs() + 30 * SECOND);
        load.run(10 * SECOND);

        int bothCount = 0;
        for (int key = -1; key > -9; key--) {
            final List<Integer> lengths = new ArrayList<>();
            for (final byte[] value : List.of(load.value, new byte[1])) {
                final var unused = Crowd.call(
                                load.atomic(0),
                                LoadedCluster.key(key),
                                value,
                                Changes.set(value, Ttl.NONE),
                                10 * SECOND)
                        .thenRun(() -> lengths.add(value.length));
            }
            load.run(2 * SECOND);
            if (lengths.size() == 2) {
                bothCount++;
                assertEquals(List.of(LARGE_BYTES, 1), lengths, "seed " + SEED);
            }
        }
        assertTrue(bothCount > 0, "no pair of writes has succeeded, with seed " + SEED);
    }
}
