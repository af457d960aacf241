package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static io.quorate.testkit.simulation.LoadedCluster.SEED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.testkit.simulation.BulkJobs.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Batches and scans with default options, on one link that all of a client's connections share. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class BulkLinksTest {
    private static final int BYTES_PER_MBIT = 125_000;

    /** A client on a link, and another one beside the nodes. */
    private static final class Link {
        final LoadedCluster load;
        final Bandwidth up;
        final Bandwidth down;

        Link(final int mbit, final int roundTripMs) {
            load = new LoadedCluster(SEED, 3, 2, client -> true, Crowd.TIMEOUT_NS, roundTripMs * MS, MS / 2);
            load.cluster.network().routes().stream()
                    .filter(route -> route.client() == 1)
                    .forEach(route -> route.setDistance(0));
            up = new Bandwidth(load.world, (double) mbit * BYTES_PER_MBIT);
            down = new Bandwidth(load.world, (double) mbit * BYTES_PER_MBIT);
            load.cluster.network().routes().stream()
                    .filter(route -> route.client() == 0)
                    .forEach(route -> {
                        route.limitBandwidth(up, down);
                        route.makeDirect();
                    });
        }

        /** Returns how many keys have succeeded. */
        int run(final int client, final Job job, final int callers, final int keysPerCaller, final int valueBytes) {
            final BulkJobs jobs = new BulkJobs(load.callsOf(client), load.timeoutNs);
            final byte[] value = new byte[valueBytes];
            final List<CompletableFuture<Integer>> ends = IntStream.range(0, callers)
                    .mapToObj(caller -> jobs.start(job, caller, callers, keysPerCaller, value))
                    .toList();
            load.cluster.runUntil(
                    "all jobs have ended", 3_600 * SECOND, () -> ends.stream().allMatch(CompletableFuture::isDone));
            return ends.stream().mapToInt(CompletableFuture::join).sum();
        }

        /** Stores what the job finds. */
        void prepare(final Job job, final int keys, final int valueBytes) {
            if (job != Job.PUT_ALL && job != Job.ATOMIC_PUT_ALL) {
                assertEquals(
                        keys,
                        run(
                                1,
                                job.name().startsWith("ATOMIC") ? Job.ATOMIC_PUT_ALL : Job.PUT_ALL,
                                1,
                                keys,
                                valueBytes));
                load.run(SECOND);
            }
        }
    }

    static Stream<Object[]> matrix() {
        final List<Object[]> cells = new ArrayList<>();
        for (final int mbit : List.of(2, 20, 1_000)) {
            for (final int roundTripMs : List.of(1, 80, 300)) {
                for (final int valueBytes : List.of(20, 1_000, 16_000, 100_000, 1 << 20)) {
                    List.of(1, 8).forEach(callers -> cells.add(new Object[] {mbit, roundTripMs, valueBytes, callers}));
                }
            }
        }
        return cells.stream();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("matrix")
    void shouldFailNoKeyAndUseHalfOfASlowLinkWhenASingleCallSucceeds(
            final int mbit, final int roundTripMs, final int valueBytes, final int callers) {
        check(mbit, roundTripMs, valueBytes, callers);
    }

    @ParameterizedTest
    @CsvSource({"2, 300, 16000, 8", "20, 80, 100000, 1", "1000, 300, 100000, 8"})
    @Tag("full")
    void shouldFailNoKeyWhenTheLinkCarriesLessThanABatchInOneTimeout(
            final int mbit, final int roundTripMs, final int valueBytes, final int callers) {
        check(mbit, roundTripMs, valueBytes, callers);
    }

    private static void check(final int mbit, final int roundTripMs, final int valueBytes, final int callers) {
        final int keysPerCaller = Math.max(24, Math.min(2_000, Math.min(mbit, 20) * 600_000 / valueBytes)) / callers;
        final int keys = keysPerCaller * callers;
        final List<String> faults = new ArrayList<>();
        for (final Job job : Job.values()) {
            final Link link = new Link(mbit, roundTripMs);
            link.prepare(job, keys, valueBytes);
            final long beganNs = link.load.world.nowNs();
            final int succeeded = link.run(0, job, callers, keysPerCaller, valueBytes);
            final double seconds = (double) (link.load.world.nowNs() - beganNs) / SECOND;
            final double share =
                    Math.max(link.up.carriedBytes(), link.down.carriedBytes()) / seconds / mbit / BYTES_PER_MBIT;
            final boolean isSlow = mbit < 1_000 && valueBytes >= 16_000 && share < 0.5;
            if ((succeeded < keys || isSlow) && succeedsAlone(job, mbit, roundTripMs, valueBytes)) {
                faults.add("%s: %d of %d keys, on %.2f of the link".formatted(job, succeeded, keys, share));
            }
        }
        assertEquals(List.of(), faults, "seed " + SEED);
    }

    /** A batch of one key is a single call. */
    private static boolean succeedsAlone(final Job job, final int mbit, final int roundTripMs, final int valueBytes) {
        final Job single = job == Job.SCAN ? Job.GET_ALL : job == Job.ATOMIC_SCAN ? Job.ATOMIC_GET_ALL : job;
        final Link link = new Link(mbit, roundTripMs);
        link.prepare(single, 1, valueBytes);
        return link.run(0, single, 1, 1, valueBytes) == 1;
    }

    @ParameterizedTest
    @CsvSource({"2, 16000", "20, 100000", "20, 1000000"})
    @Tag("full")
    void shouldReadAllKeysWhenTheirValuesAreFarLargerThanThoseOfTheLastBatch(final int mbit, final int valueBytes) {
        final Link link = new Link(mbit, 80);
        link.prepare(Job.GET_ALL, 100, 20);
        assertEquals(100, link.run(0, Job.GET_ALL, 1, 100, 20));
        link.prepare(Job.GET_ALL, 100, valueBytes);

        assertEquals(100, link.run(0, Job.GET_ALL, 1, 100, valueBytes), "seed " + SEED);
    }

    @Test
    void shouldTakeFewRoundTripsWhenEveryTwentiethValueIsLarge() {
        final Link link = new Link(1_000, 80);
        link.prepare(Job.GET_ALL, 1_000, 100);
        IntStream.range(0, 50).forEach(i -> link.load.call(1, LoadedCluster.Job.PUT, 20 * i + 7, new byte[100_000]));
        link.load.awaitCalls();
        final long beganNs = link.load.world.nowNs();

        assertEquals(1_000, link.run(0, Job.GET_ALL, 1, 1_000, 0), "seed " + SEED);
        final long roundTrips = (link.load.world.nowNs() - beganNs) / (80 * MS);
        assertTrue(roundTrips <= 20, roundTrips + " round trips, with seed " + SEED);
    }

    @Test
    void shouldScanAllKeysWhenTheLinkSuddenlyCarriesAFiftieth() {
        final Link link = new Link(100, 80);
        link.prepare(Job.SCAN, 4_000, 1_000);
        link.load.world.after(500 * MS, () -> link.down.setRate(2 * BYTES_PER_MBIT));

        assertEquals(4_000, link.run(0, Job.SCAN, 8, 0, 0), "seed " + SEED);
    }

    @Test
    void shouldRefuseFurtherFuturesWhenThoseThatWaitHaveTheClientsWholeCapacity() {
        final Link link = new Link(1_000, 1);
        final int fitting = (int) (EngineConfig.Limits.DEFAULT.maxInFlightBytes() >> 21);

        final int stored = link.run(0, Job.PUT_ALL, fitting + 20, 2, 1 << 20);

        assertTrue(stored >= 2 * fitting && stored <= 2 * (fitting + 2), stored + " keys, with seed " + SEED);
        assertEquals(2, link.run(0, Job.PUT_ALL, 1, 2, 1 << 20));
    }

    @Test
    void shouldTakeTurnsWhenEightyScansRunAtOnce() {
        final Link link = new Link(1_000, 100);
        link.prepare(Job.SCAN, 500, 1);
        final long beganNs = link.load.world.nowNs();

        assertEquals(500, link.run(0, Job.SCAN, 80, 0, 0), "seed " + SEED);
        assertTrue(link.load.world.nowNs() - beganNs < link.load.timeoutNs, "seed " + SEED);
    }

    @ParameterizedTest
    @CsvSource({"PUT_ALL", "GET_ALL", "SCAN", "ATOMIC_SCAN"})
    void shouldEndAllWhoWaitWithinFewTimeoutsWhenTheNodesHang(final Job job) {
        final Link link = new Link(20, 80);
        link.prepare(job, 200, 100_000);
        link.load.cluster.nodes().forEach(node -> node.process().pause());
        final long beganNs = link.load.world.nowNs();

        assertEquals(0, link.run(0, job, 40, 5, 100_000));
        assertTrue(
                link.load.world.nowNs() - beganNs < 3 * link.load.timeoutNs,
                (link.load.world.nowNs() - beganNs) + " ns, with seed " + SEED);
    }
}
