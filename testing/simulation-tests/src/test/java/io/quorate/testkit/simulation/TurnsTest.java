package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.InDoubtException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rivals that queue on the replicas, in virtual time. {@code quorate.crowd.seed} chooses the seed. */
@ExtendWith(QuietLogs.class)
final class TurnsTest {
    private static final Change INCREMENT = Changes.increment(1, Ttl.NONE);
    private static final Change EXPIRING = Changes.increment(1, Ttl.of(60_000));

    enum Trouble {
        NONE,
        DEAD_REPLICA,
        PAUSED_REPLICA,
        WRONG_CLOCKS
    }

    /** Calls that some clients repeat, with their times in round trips. */
    private static final class Load {
        final List<Double> times = new ArrayList<>();
        final List<Throwable> errors = new ArrayList<>();
        private final Crowd crowd;
        private final long untilNs;

        Load(final Crowd crowd, final int from, final int to, final Change change, final int roundTrips) {
            this.crowd = crowd;
            this.untilNs = crowd.world.nowNs() + roundTrips * crowd.roundTripNs;
            IntStream.range(from, to).forEach(client -> call(client, change));
        }

        private void call(final int client, final Change change) {
            final long beganNs = crowd.world.nowNs();
            crowd.then(crowd.call(client, change, Crowd.TIMEOUT_NS), (verdict, error) -> {
                times.add((double) (crowd.world.nowNs() - beganNs) / crowd.roundTripNs);
                if (error != null) {
                    errors.add(error);
                }
                if (crowd.world.nowNs() < untilNs) {
                    crowd.after(client, crowd.roundTripNs / 100, () -> call(client, change));
                }
            });
        }

        Load finish() {
            crowd.world.runUntil(untilNs + Crowd.TIMEOUT_NS + Crowd.SECOND_NS);
            return this;
        }

        double at(final int percentile) {
            return times.stream().sorted().toList().get(Math.min(times.size() - 1, times.size() * percentile / 100));
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%s: %d calls, %d failed, p50 %.1f, p99 %.1f, max %.1f",
                    crowd,
                    times.size(),
                    errors.size(),
                    at(50),
                    at(99),
                    at(100));
        }
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @EnumSource(Trouble.class)
    void shouldTakeTwoRoundTripsPerClientWhenAllAreBusy(final Trouble trouble) {
        for (final int count : List.of(4, 16, 64)) {
            for (final Change change : List.of(INCREMENT, EXPIRING, Changes.increment(1, new Ttl(700, true)))) {
                checkBounds(trouble, count, Integer.getInteger("quorate.crowd.roundTrip", 1), change);
            }
        }
    }

    @Test
    void shouldKeepTheBoundsWhenAReplicaIsDead() {
        checkBounds(Trouble.DEAD_REPLICA, 16, 1, INCREMENT);
    }

    @Test
    void shouldKeepTheBoundsWhenClocksDiffer() {
        checkBounds(Trouble.WRONG_CLOCKS, 16, 1, EXPIRING);
    }

    private static void checkBounds(
            final Trouble trouble, final int count, final int roundTripMs, final Change change) {
        final Crowd crowd = new Crowd(count + 1, roundTripMs, trouble == Trouble.WRONG_CLOCKS ? 300 : 0);
        final SimulatedNode node = crowd.cluster.nodes().get(2);
        final Load writes = new Load(crowd, 1, count + 1, change, 2_000);
        final Load gets = new Load(crowd, 0, 2, Changes.GET, 2_000);
        crowd.run(200 * crowd.roundTripNs);
        if (trouble == Trouble.DEAD_REPLICA) {
            node.lose(1_000 * Crowd.SECOND_NS);
        } else if (trouble == Trouble.PAUSED_REPLICA) {
            node.process().pause();
            crowd.run(1_200 * crowd.roundTripNs);
            node.process().resume();
        }

        final String report = trouble + ", " + writes.finish() + "; gets, " + gets;
        System.out.println(report);
        assertEquals(List.of(), writes.errors, report);
        assertEquals(List.of(), gets.errors, report);
        assertTrue(writes.at(99) <= 2 * count + 10, report);
        assertTrue(gets.at(99) <= 5, report);
        if (change == INCREMENT || change == EXPIRING) {
            assertEquals(
                    writes.times.size(),
                    Changes.numberOf(crowd.await(crowd.call(0, Changes.GET, Crowd.TIMEOUT_NS))
                            .after()
                            .value()));
        }
    }

    @Test
    void shouldNotAddTheWaitToATtlWhenAWriteHasQueued() {
        final Crowd crowd = new Crowd(33, 10, 0);
        new Load(crowd, 0, 33, EXPIRING, 300);
        crowd.run(100 * crowd.roundTripNs);

        final Verdict verdict = crowd.await(crowd.call(0, EXPIRING, Crowd.TIMEOUT_NS));

        assertEquals(
                60_000,
                (int) (verdict.after().expiresAtMs()
                        - crowd.cluster.nodes().get(0).clock().wallMs()),
                20);
    }

    @Test
    void shouldNotBlameTheNodesWhenTheyHoldRequestsForLong() {
        final Crowd crowd = new Crowd(34, 50, 0);
        final CompletableFuture<?>[] calls = IntStream.range(0, 34)
                .mapToObj(client -> crowd.call(client, EXPIRING, 10 * Crowd.SECOND_NS))
                .toArray(CompletableFuture[]::new);
        crowd.await(CompletableFuture.allOf(calls));
        crowd.repeat(0, EXPIRING, 10 * Crowd.SECOND_NS, 5 * Crowd.SECOND_NS);

        for (int client = 0; client < calls.length; client++) {
            assertEquals(0, crowd.count(client, Counter.NODES_SICK));
            crowd.clients
                    .get(client)
                    .engine()
                    .nodes()
                    .forEach(node -> assertTrue(node.replyLatency().maxNs() < 2 * crowd.roundTripNs, node::toString));
        }
    }

    @Test
    void shouldGoOnSoonWhenWaitingClientsDie() {
        final Crowd crowd = new Crowd(40, 1, 0);
        new Load(crowd, 0, 32, INCREMENT, 100);
        final Load others = new Load(crowd, 32, 40, INCREMENT, 1_000);
        crowd.run(90 * crowd.roundTripNs);
        IntStream.range(0, 32).forEach(client -> crowd.cut(client, 1));

        assertTrue(others.finish().at(100) < 200, others::toString);
    }

    @Test
    void shouldFailAsNotAppliedAndDelayNobodyWhenTheTurnComesTooLate() {
        final Crowd crowd = new Crowd(80, 1, 0);
        final Load patient = new Load(crowd, 0, 72, INCREMENT, 600);
        crowd.run(200 * crowd.roundTripNs);

        // So short a call may not skip enough of this queue.
        final List<Object> ends = crowd.repeat(72, INCREMENT, 6 * crowd.roundTripNs, 200 * crowd.roundTripNs);

        assertTrue(ends.stream().anyMatch(QuorumNotMetException.class::isInstance));
        assertEquals(
                List.of(),
                ends.stream().filter(InDoubtException.class::isInstance).toList());
        assertTrue(patient.finish().at(99) < 90, patient::toString);
    }

    @Test
    void shouldNotWaitWhenASetOrAReleaseMeetsTheQueue() {
        for (final Change change :
                List.of(Changes.set(new byte[] {'0'}, Ttl.NONE), Changes.release(new byte[] {'x'}))) {
            for (final int client : List.of(0, 1)) {
                final Crowd crowd = new Crowd(65, 1, 0);
                new Load(crowd, 1, 65, INCREMENT, 400);
                crowd.run(200 * crowd.roundTripNs);
                // Its own next prepare is now at the end of the queue.
                crowd.await(crowd.call(1, INCREMENT, Crowd.TIMEOUT_NS));
                crowd.run(2 * crowd.roundTripNs);
                final long beganNs = crowd.world.nowNs();

                crowd.await(crowd.call(client, change, Crowd.TIMEOUT_NS));

                assertTrue(
                        crowd.world.nowNs() - beganNs < 20 * crowd.roundTripNs,
                        change.kind() + " of " + client + ", " + crowd);
            }
        }
    }

    @Test
    void shouldLetAllThroughWhenSomeClientsDoNotQueue() {
        final Crowd crowd = new Crowd(8, 1, 0);
        stopQueueing(crowd, 4);
        final Load newer = new Load(crowd, 4, 8, EXPIRING, 4_000);
        crowd.run(100 * crowd.roundTripNs);
        final Load older = new Load(crowd, 0, 4, EXPIRING, 3_900).finish();

        assertEquals(List.of(), older.errors);
        assertEquals(List.of(), newer.errors);
        assertEquals(
                0.5,
                (double) older.times.size() / (older.times.size() + newer.times.size()),
                0.2,
                older + "; " + newer);
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldFailNoMoreCallsThanWithPausesWhenThereAre200Rivals(final int roundTripMs) {
        final Crowd pausing = new Crowd(200, roundTripMs, 100);
        stopQueueing(pausing, 200);
        final Load before = new Load(pausing, 0, 200, INCREMENT, 3_000).finish();
        final Load queued = new Load(new Crowd(200, roundTripMs, 100), 0, 200, INCREMENT, 3_000).finish();

        System.out.println("with pauses, " + before + "; with the queue, " + queued);
        assertTrue(queued.errors.size() <= before.errors.size());
        assertEquals(
                List.of(),
                queued.errors.stream()
                        .filter(InDoubtException.class::isInstance)
                        .toList());
    }

    @Test
    void shouldNeedOnePhasePerChangeWhenTheRivalsHaveLeft() {
        final Crowd crowd = new Crowd(4, 1, 0);
        new Load(crowd, 1, 4, INCREMENT, 100);

        final Load last = new Load(crowd, 0, 1, INCREMENT, 300).finish();

        assertTrue(last.times.size() > 180, last::toString);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldUseMostTurnsWhenTheQueueIsTooLongForItsCalls() {
        final Crowd crowd = new Crowd(100, 5, 0);

        final List<Object> ends = crowd.repeat(0, EXPIRING, 40 * crowd.roundTripNs, 600 * crowd.roundTripNs);

        final long applied = ends.stream().filter(Verdict.class::isInstance).count();
        System.out.println(crowd + ": " + applied + " of " + ends.size() + " applied in 600 round trips");
        assertTrue(applied > 540, applied + ", " + crowd);
    }

    @Test
    void shouldGetLongerTurnsWhenItsAcceptsAreSlow() {
        final Crowd crowd = new Crowd(5, 1, 0);
        new Load(crowd, 1, 5, EXPIRING, 2_000);
        final Change slow = Changes.as(Change.Kind.CREATING, present -> {
            IntStream.range(0, 3)
                    .forEach(node ->
                            crowd.cluster.network().route(0, node).hold(crowd.world.nowNs() + 100 * crowd.roundTripNs));
            return EXPIRING.editOf(present);
        });

        final Load load = new Load(crowd, 0, 1, slow, 2_000).finish();

        assertTrue(load.errors.isEmpty() && load.times.size() >= 16, load::toString);
    }

    private static void stopQueueing(final Crowd crowd, final int clientCount) {
        crowd.cluster.network().routes().stream()
                .filter(route -> route.client() < clientCount)
                .forEach(SimulatedNetwork.Route::carryNoHeldRequests);
    }
}
