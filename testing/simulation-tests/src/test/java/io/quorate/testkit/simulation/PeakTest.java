package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.QuorumEngine;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import io.quorate.testkit.simulation.Peak.Twist;
import io.quorate.testkit.simulation.Peak.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** More load than the nodes can take. {@code -Dquorate.overload.seed} chooses the seed. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class PeakTest {
    private static final List<Job> JOBS = List.of(Job.GET, Job.PUT, Job.SET, Job.UPDATE, Job.BATCH);

    static List<Peak> peaks() {
        final List<Peak> all = new ArrayList<>();
        for (final Job job : JOBS) {
            for (final double factor : List.of(1.5, 3.0, 10.0)) {
                for (final Twist twist : List.of(Twist.NONE, Twist.DEAD_REPLICA, Twist.RETRIES)) {
                    Stream.of(1, 8, 64).forEach(clients -> Stream.of(Values.values())
                            .forEach(values -> all.add(new Peak(clients, factor, job, values, twist))));
                }
                all.add(new Peak(8, factor, job, Values.SMALL, Twist.FIVE_NODES));
                all.add(new Peak(8, factor, job, Values.SMALL, Twist.SLOW_REPLICA));
                all.add(new Peak(8, factor, job, Values.SMALL, Twist.DISTANCE));
            }
        }
        return all;
    }

    @Tag("peaks")
    @ParameterizedTest
    @MethodSource("peaks")
    void shouldServeItsCapacityWhenTheLoadIsHigher(final Peak peak) {
        final Peak.Figures figures = peak.run();
        final String report = peak + " with seed " + LoadedCluster.SEED + ": " + figures;
        System.out.println(report);
        assertTrue(figures.hold(), report);
    }

    /** With these seeds, a second node looks unhealthy for a moment while many batches wait. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void shouldNotFloodTheNodesWhenWaitingBatchesLoseTheirQuorum(final long seed) {
        final Peak.Figures figures = new Peak(8, 10, Job.BATCH, Values.LARGE, Twist.DEAD_REPLICA).run(seed);

        assertTrue(
                figures.served() >= 0.8 && figures.inDoubt() < 0.01 && figures.lostLeases() == 0,
                figures + ", with seed " + seed);
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "UPDATE", "BATCH"})
    void shouldServeItsCapacityWhenEightClientsOfferThreeTimesAsMuch(final Job job) {
        shouldServeItsCapacityWhenTheLoadIsHigher(new Peak(8, 3, job, Values.LARGE, Twist.NONE));
    }

    /** With these seeds, some clients shrink their windows well before the others. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(longs = {3, 5, 6, 15})
    void shouldServeWholeBatchesOfEveryClientWhenTheOverloadIsMild(final long seed) {
        for (final Twist twist : List.of(Twist.NONE, Twist.DEAD_REPLICA)) {
            final Peak.Figures figures = new Peak(8, 1.5, Job.BATCH, Values.LARGE, twist).run(seed);
            assertTrue(figures.hold(), twist + " with seed " + seed + ": " + figures);
        }
    }

    /** With eight clients, a queue stays once the first have yielded. With one, its accepts queue behind each other. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"8, NONE, 15", "8, RETRIES, 15", "8, NONE, 4", "8, NONE, 11", "1, NONE, 8", "1, DEAD_REPLICA, 6"})
    void shouldLeaveFewUpdatesInDoubtWhenTheOverloadIsMild(final int clients, final Twist twist, final long seed) {
        final Peak.Figures figures = new Peak(clients, 1.5, Job.UPDATE, Values.LARGE, twist).run(seed);

        assertTrue(figures.hold(), "seed " + seed + ": " + figures);
    }

    @Test
    @Tag("full")
    void shouldServeSmallUpdatesWhenEachClientAlsoStoresARareLargeValue() {
        final Peak.Figures figures = new Peak(64, 10, Job.UPDATE, Values.SMALL, Twist.RARE_LARGE_VALUE).run();
        assertTrue(figures.hold(), "seed " + LoadedCluster.SEED + ": " + figures);
    }

    @Test
    void shouldCollapseWhenTheWindowIsFixed() {
        final Peak.Figures figures = new Peak(8, 1.5, Job.PUT, Values.LARGE, Twist.FIXED_WINDOW).run();

        assertTrue(figures.served() < 0.1 && figures.lostLeases() == 8, "seed " + LoadedCluster.SEED + ": " + figures);
    }

    @Test
    void shouldServeEveryKindOfCallWhenTheyShareAClient() {
        final LoadedCluster load = new LoadedCluster(3, 1, client -> true);
        load.limitCapacity(3 * MS, 0);
        final long untilNs = load.world.nowNs() + 14 * SECOND;
        JOBS.forEach(job -> load.offer(0, job, job == Job.BATCH ? 30 : 200, untilNs));
        load.run(6 * SECOND);
        load.ended.clear();
        load.world.runUntil(untilNs);

        for (final Job job : JOBS) {
            final long served = load.count(call -> call.job() == job && call.result() == Result.SUCCEEDED);
            assertTrue(
                    20 * served > load.count(call -> call.job() == job),
                    served + " of " + job + ", seed " + LoadedCluster.SEED);
        }
    }

    @Test
    @Tag("full")
    void shouldKeepItsWatchWhenOnlyItsOwnQueueOverflows() {
        final LoadedCluster load = new LoadedCluster(3, 2, client -> true);
        final List<Long> notices = new ArrayList<>();
        NearReader.watch(load.clients.get(0), Crowd.KEY, false, state -> notices.add(load.world.nowNs()));
        load.limitCapacity(MS * 2 / 5, 0);
        load.offer(0, Job.PUT, 4_500, load.world.nowNs() + 24 * SECOND);
        load.run(8 * SECOND);

        for (int i = 0; i < 5; i++) {
            notices.clear();
            final var unused = NearReader.write(load.clients.get(1), OperationKind.PUT, Crowd.KEY);
            load.run(3 * SECOND);
            assertTrue(!notices.isEmpty(), "seed " + LoadedCluster.SEED);
        }
    }

    @Test
    void shouldKeepItsFeedAndItsHealthWhenItIsOverloaded() {
        final LoadedCluster load = new LoadedCluster(3, 2, client -> true);
        final ClientProcess busy = load.clients.get(0);
        final QuorumEngine engine = busy.engine();
        final List<Long> notices = new ArrayList<>();
        NearReader.watch(busy, Crowd.KEY, false, state -> notices.add(load.world.nowNs()));
        load.limitCapacity(5 * MS, 0);
        load.run(SECOND);
        final long gaps = engine.metrics().value(Counter.FEED_GAPS);
        load.offer(0, Job.PUT, 1_000, load.world.nowNs() + 16 * SECOND);
        load.run(6 * SECOND);

        final String seed = "seed " + LoadedCluster.SEED;
        // While the first queue drains, nothing is sent for most of a timeout. So one read of the watch may be shed
        // too.
        final long shedReads = engine.metrics().value(Counter.NOT_SENT) - load.shedCount;
        assertTrue(shedReads == 0 || shedReads == 1, shedReads + " with " + seed);
        for (int i = 0; i < 4; i++) {
            notices.clear();
            final var unused = NearReader.write(load.clients.get(1), OperationKind.PUT, Crowd.KEY);
            load.run(2 * SECOND);
            assertTrue(!notices.isEmpty() && engine.ringHealth().healthy(), seed);
            assertTrue(engine.metrics().gauges().sendWindow() < 100, seed);
        }
        load.run(10 * SECOND);

        assertEquals(gaps, engine.metrics().value(Counter.FEED_GAPS), seed);
        assertEquals(1_024, engine.metrics().gauges().sendWindow(), seed);
        assertEquals(shedReads + load.shedCount, engine.metrics().value(Counter.NOT_SENT), seed);
    }
}
