package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.InDoubtException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many clients on one atomic key, in virtual time. {@code quorate.crowd.seed} chooses the seed. */
@ExtendWith(QuietLogs.class)
final class CrowdedKeyTest {
    private static final Change INCREMENT = Changes.increment(1, Ttl.NONE);

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 50})
    void shouldAnswerEveryReaderWhenTheValueExpires(final int roundTripMs) {
        for (final int count : List.of(3, 30, 100)) {
            final Crowd crowd = new Crowd(count, roundTripMs, 100);
            crowd.await(crowd.call(0, Changes.put(Crowd.KEY, Ttl.of(10L * roundTripMs)), Crowd.TIMEOUT_NS));

            final List<Object> ends = crowd.repeat(0, Changes.GET, Crowd.TIMEOUT_NS, 40 * crowd.roundTripNs);

            assertAllSucceed(crowd, ends);
            assertNull(((Verdict) ends.get(ends.size() - 1)).after());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"1, 0", "10, 0", "50, 0", "1, 1", "10, 1", "50, 1"})
    @Tag("full")
    void shouldAnswerEveryReaderWhenAWriterDiesAmidItsRound(final int roundTripMs, final int nodesThatAccept) {
        for (final int count : List.of(3, 30, 100)) {
            final Crowd crowd = new Crowd(count + 1, roundTripMs, 100);
            crowd.await(crowd.call(1, INCREMENT, Crowd.TIMEOUT_NS));
            crowd.run(Crowd.SECOND_NS);
            final CompletableFuture<Verdict> dying = crowd.call(
                    0,
                    Changes.as(Change.Kind.CREATING, present -> {
                        for (int node = nodesThatAccept; node < 3; node++) {
                            crowd.cluster.network().route(0, node).cut(true, true, 1);
                        }
                        return INCREMENT.editOf(present);
                    }),
                    Crowd.TIMEOUT_NS);
            crowd.run(3 * crowd.roundTripNs);

            assertAllSucceed(crowd, crowd.repeat(1, Changes.GET, Crowd.TIMEOUT_NS, 30 * crowd.roundTripNs));
            assertTrue(dying.isCompletedExceptionally());
        }
    }

    @Test
    void shouldCostAWriterNoRoundWhenOthersOnlyRead() {
        final Crowd crowd = new Crowd(10, 10, 0);
        final long forNs = 100 * crowd.roundTripNs;
        final List<Object> writes = new ArrayList<>();
        // With a TTL, every write has a prepare.
        crowd.repeat(0, Changes.increment(1, Ttl.of(60_000)), Crowd.TIMEOUT_NS, crowd.world.nowNs() + forNs, writes);

        assertAllSucceed(crowd, crowd.repeat(1, Changes.GET, Crowd.TIMEOUT_NS, forNs));
        assertAllSucceed(crowd, writes);
        assertEquals(0, crowd.count(0, Counter.ATOMIC_CONFLICTS));
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1, 0", "10, 0", "50, 0", "10, 500"})
    void shouldSlowDownButNotCollapseWhenManyClientsCount(final int roundTripMs, final int skewMs) {
        final double few = countPerRoundTrip(new Crowd(3, roundTripMs, skewMs));
        for (final int count : List.of(30, 100)) {
            final Crowd crowd = new Crowd(count, roundTripMs, skewMs);
            assertTrue(countPerRoundTrip(crowd) >= few / 4, crowd::toString);
        }
    }

    @Test
    void shouldGetItsTurnsWhenItsClockIsBehindARivalThatAlwaysPrepares() {
        final Crowd crowd = new Crowd(2, 10, 0, 1_000);
        crowd.cluster.clientClocks().get(0).jump(Crowd.SECOND_NS);

        final List<Object> ends =
                crowd.repeat(0, Changes.increment(1, Ttl.of(60_000)), Crowd.TIMEOUT_NS, 20 * Crowd.SECOND_NS);

        assertAllSucceed(crowd, ends);
        final Verdict last = (Verdict) ends.get(ends.size() - 1);
        assertEquals(
                1_000,
                (int) (HybridLogicalClock.wallMsOf(last.after().version().timestamp())
                        - last.found().nowMs()),
                200);
    }

    private static double countPerRoundTrip(final Crowd crowd) {
        final int roundTrips = 1_500;
        final long endMs = crowd.cluster.nodes().get(0).clock().wallMs() + roundTrips * crowd.roundTripNs / 1_000_000;
        final List<Object> gets = new ArrayList<>();
        crowd.repeat(
                0, Changes.GET, 200 * crowd.roundTripNs, crowd.world.nowNs() + roundTrips * crowd.roundTripNs, gets);
        final List<Object> ends = crowd.repeat(0, INCREMENT, 200 * crowd.roundTripNs, roundTrips * crowd.roundTripNs);
        final long applied = ends.stream().filter(Verdict.class::isInstance).count();
        final long inDoubt =
                ends.stream().filter(InDoubtException.class::isInstance).count();
        final double rate = (double) ends.stream()
                        .filter(end -> end instanceof Verdict one && one.found().nowMs() < endMs)
                        .count()
                / roundTrips;
        final long total = Changes.numberOf(crowd.await(crowd.call(0, Changes.GET, Crowd.TIMEOUT_NS))
                .after()
                .value());
        final String report = String.format(
                Locale.ROOT,
                "counter, %s: %.2f per round trip; of %d calls %d not applied, %d in doubt; a get takes %.1f round trips",
                crowd,
                rate,
                ends.size(),
                ends.size() - applied - inDoubt,
                inDoubt,
                (double) roundTrips / gets.size());
        System.out.println(report);

        assertTrue(applied <= total && total <= applied + inDoubt, report);
        assertTrue(
                ends.stream()
                        .noneMatch(end -> end instanceof Throwable error
                                && error.getMessage().contains("atomic get")),
                "blames the nodes");
        assertTrue(100 * inDoubt < ends.size(), report);
        assertAllSucceed(crowd, gets);
        return rate;
    }

    private static void assertAllSucceed(final Crowd crowd, final List<Object> ends) {
        assertFalse(ends.isEmpty());
        assertEquals(
                Optional.empty(),
                ends.stream().filter(Throwable.class::isInstance).findFirst(),
                crowd::toString);
    }
}
