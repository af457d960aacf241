package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.Crowd.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The waiters of a lease, in virtual time. {@code quorate.crowd.seed} chooses the seed. */
@ExtendWith(QuietLogs.class)
final class CrowdedLeaseTest {
    private static final long SECOND_NS = Crowd.SECOND_NS;
    private static final long LONG_NS = 500 * SECOND_NS;

    /** Clients that take the lease again and again. Checks that they exclude each other, and that nothing fails. */
    private static final class Rotation {
        private static final int ROUND_TRIPS = 1_200;

        private final Crowd crowd;
        private final long waitNs;
        private final int holdRoundTrips;
        private final List<Version> joins = new ArrayList<>();
        private final Set<LeaseWaiter> waiting = new HashSet<>();
        private LeaseHolder last;
        private int turns;
        private int overtakes;

        private long releasedNs;
        private long freeNs;

        Rotation(final Crowd crowd, final long waitNs, final int holdRoundTrips) {
            this.crowd = crowd;
            this.waitNs = waitNs;
            this.holdRoundTrips = holdRoundTrips;
            for (int client = 0; client < crowd.clients.size(); client++) {
                ask(client);
            }
            crowd.run(ROUND_TRIPS * crowd.roundTripNs);
            System.out.printf(
                    Locale.ROOT,
                    "lease, %s, held %d: %d turns; free for %.1f round trips; %.1f phases a turn%n",
                    crowd,
                    holdRoundTrips,
                    turns,
                    (double) freeNs / (turns - 1) / crowd.roundTripNs,
                    (double) phasesOf(crowd) / turns);
        }

        private void ask(final int client) {
            final LeaseWaiter waiter = crowd.newWaiter(client, waitNs, 0);
            final List<LeaseWaiter> queued =
                    waiting.stream().filter(other -> other.joined() != null).toList();
            waiting.add(waiter);
            crowd.then(waiter.start(), (lease, error) -> {
                assertNull(error);
                waiting.remove(waiter);
                overtakes += lease.isPresent() && queued.stream().anyMatch(waiting::contains) ? 1 : 0;
                lease.ifPresentOrElse(holder -> hold(client, holder, waiter.joined()), () -> ask(client));
            });
        }

        private void hold(final int client, final LeaseHolder holder, final Version joined) {
            assertTrue(last == null || (!last.isHeld() && last.token() < holder.token()));
            freeNs += last == null ? 0 : crowd.world.nowNs() - releasedNs;
            last = holder;
            turns++;
            if (joined != null) {
                joins.add(joined);
            }
            crowd.after(
                    client,
                    holdRoundTrips * crowd.roundTripNs,
                    () -> crowd.then(release(holder), (error, none) -> {
                        assertNull(error);
                        releasedNs = crowd.world.nowNs();
                        ask(client);
                    }));
        }
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1, 5", "10, 5", "50, 5", "10, 0"})
    void shouldServeWaitersInOrderAndAsOftenWhenThereAreMany(final int roundTripMs, final int holdRoundTrips) {
        int few = 0;
        for (final int count : List.of(3, 30, 100)) {
            final Crowd crowd = new Crowd(count, roundTripMs, 100);
            final Rotation rotation = new Rotation(crowd, LONG_NS, holdRoundTrips);
            few = count == 3 ? rotation.turns : few;

            assertTrue(3 * rotation.turns >= few && few > 50, crowd::toString);
            assertEquals(rotation.joins.stream().sorted().toList(), rotation.joins, crowd::toString);
            assertEquals(0, rotation.overtakes, crowd::toString);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldGoOnChangingHandsWhenMostWaitersGiveUp() {
        final int few = new Rotation(new Crowd(3, 50, 0), 5 * SECOND_NS, 1).turns;

        assertTrue(3 * new Rotation(new Crowd(100, 50, 0), 5 * SECOND_NS, 1).turns >= few);
    }

    @Test
    void shouldLeaveNobodyInDoubtWhenCallersThatDoNotWaitTakeShortTurns() {
        assertTrue(new Rotation(new Crowd(5, 10, 100), 0, 0).turns > 100);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "2, 1"})
    void shouldHandOverInFewPhasesWhenEightClientsTakeShortTurns(final int roundTripMs, final int holdRoundTrips) {
        final Crowd crowd = new Crowd(8, roundTripMs, 0);
        final Rotation rotation = new Rotation(crowd, LONG_NS, holdRoundTrips);

        assertTrue(phasesOf(crowd) <= 14L * rotation.turns, crowd::toString);
        assertEquals(0, rotation.overtakes, crowd::toString);
    }

    private static long phasesOf(final Crowd crowd) {
        return IntStream.range(0, crowd.clients.size())
                .mapToLong(client -> crowd.count(client, Counter.ATOMIC_PHASES))
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"1, false, 1.3", "20, false, 1.9", "20, true, 4.5"})
    @Tag("slow")
    @Tag("full")
    void shouldServeTheLiveWaitersSoonAndInOrderWhenThoseAheadHaveDied(
            final int dead, final boolean nomineeDies, final double limitS) {
        crowd = new Crowd(dead + 11, 10, 100);
        final LeaseHolder first = take(0);
        final var waits = queue(LONG_NS, IntStream.rangeClosed(1, dead + 10).toArray());
        crowd.run(20 * SECOND_NS);
        IntStream.rangeClosed(1, dead).forEach(client -> crowd.cut(client, 1));
        crowd.await(release(first));
        final long releasedNs = crowd.world.nowNs();
        if (nomineeDies) {
            crowd.run(SECOND_NS * 9 / 10);
            crowd.cut(dead + 1, 1);
        }

        final var live = waits.subList(nomineeDies ? dead + 1 : dead, waits.size());
        crowd.await(() -> live.stream().anyMatch(CompletableFuture::isDone));
        final double tookS = (double) (crowd.world.nowNs() - releasedNs) / SECOND_NS;
        System.out.println(dead + " dead waiters, " + crowd + ": " + tookS + " s");
        assertTrue(tookS < limitS, () -> tookS + " s");
        for (final var next : live) {
            assertTrue(secondsUntilHeld(next) < 0.6, crowd::toString);
            crowd.await(release(next.join().orElseThrow()));
        }
    }

    @Test
    void shouldPassDeadWaitersTogetherWhenTheirDeadlinesFollowEachOther() {
        crowd = new Crowd(22, 10, 0);
        final LeaseHolder first = take(0);
        IntStream.rangeClosed(1, 20).forEach(client -> queue(2 * SECOND_NS + client * SECOND_NS * 4 / 10, client));
        final var live = queue(LONG_NS, 21).get(0);
        IntStream.rangeClosed(1, 20).forEach(client -> crowd.cut(client, 1));
        crowd.await(release(first));

        assertEquals(1.5, secondsUntilHeld(live), 0.5);
    }

    @Test
    void shouldHandOverAtOnceWhenWaitersOfOneClientReleaseAtOnce() {
        final LeaseHolder first = take(0);
        final var waits = queue(LONG_NS, IntStream.generate(() -> 1).limit(50).toArray());
        waits.forEach(wait -> crowd.then(wait, (won, error) -> won.orElseThrow().release(none -> {})));
        crowd.await(release(first));

        assertTrue(secondsUntilHeld(waits.get(49)) * SECOND_NS < 50 * 6 * crowd.roundTripNs);
    }

    @Test
    void shouldJoinOnceMoreBeforeTheLeaseIsFreeWhenAWaiterWasPassed() {
        final LeaseHolder first = take(0);
        final var waits = queue(LONG_NS, 1, 2);
        crowd.cut(1, 1);
        crowd.await(release(first));
        final LeaseHolder second = crowd.await(waits.get(1)).orElseThrow();
        crowd.cut(1, -1);
        crowd.run(10 * SECOND_NS);
        queue(LONG_NS, 3);
        crowd.await(release(second));

        assertEquals(0, secondsUntilHeld(waits.get(0)), 0.3);
    }

    @Test
    void shouldReadRarelyWhenManyWaitersOfOneClientAreFarBack() {
        crowd = new Crowd(12, 10, 0);
        take(0);
        queue(LONG_NS, IntStream.range(1, 100).map(place -> Math.min(place, 11)).toArray());
        final long before = crowd.count(11, Counter.ATOMIC_PHASES);

        crowd.run(10 * SECOND_NS);

        assertEquals(26, (double) (crowd.count(11, Counter.ATOMIC_PHASES) - before), 6);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldPollAsOneAndKeepTheirOrderWhenWaitersExceedTheQueue() {
        final LeaseHolder first = take(0);
        final List<Integer> order = new ArrayList<>();
        IntStream.range(0, 1_050)
                .forEach(number -> crowd.then(crowd.acquire(1, LONG_NS), (won, error) -> {
                    order.add(number);
                    won.orElseThrow().release(none -> {});
                }));
        final var hasty = Stream.generate(() -> crowd.acquire(1, 5 * SECOND_NS))
                .limit(9_000)
                .toList();
        crowd.run(10 * SECOND_NS);

        assertTrue(crowd.count(1, Counter.ATOMIC_GETS) + crowd.count(1, Counter.ATOMIC_WRITES) < 300);
        assertTrue(hasty.stream().allMatch(wait -> wait.isDone() && wait.join().isEmpty()));
        crowd.await(release(first));
        crowd.await(() -> order.size() == 1_050);
        assertEquals(IntStream.range(0, 1_050).boxed().toList(), order);
    }

    @Test
    void shouldKeepTheOrderOfTheCallsWhenClientsHaveSeveralWaiters() {
        LeaseHolder holder = take(0);
        for (final var next : queue(LONG_NS, 1, 2, 1, 1, 3, 2, 1, 2, 2, 3, 1)) {
            crowd.await(release(holder));
            assertEquals(0, secondsUntilHeld(next), 0.6);
            holder = next.join().orElseThrow();
        }
    }

    @Test
    void shouldLetTheNextOfItsClientLeadWhenAWaiterWasPassed() {
        final LeaseHolder first = take(0);
        final var waits = queue(LONG_NS, 1, 2, 1, 3);
        crowd.cut(1, 1);
        crowd.await(release(first));
        LeaseHolder holder = crowd.await(waits.get(1)).orElseThrow();
        crowd.cut(1, -1);
        crowd.run(10 * SECOND_NS);

        for (final int next : List.of(2, 3, 0)) {
            crowd.await(release(holder));
            assertEquals(0, secondsUntilHeld(waits.get(next)), 0.6);
            holder = waits.get(next).join().orElseThrow();
        }
    }

    @Test
    void shouldFailAFollowerWhenTheClusterIsAwayAtTheEndOfItsWait() {
        take(0);
        queue(LONG_NS, 1);
        final var follower = queue(5 * SECOND_NS, 1).get(0);
        crowd.cut(1, 1);
        crowd.await(follower::isDone);

        assertTrue(follower.isCompletedExceptionally());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeAFollowerWhenItsLeadersTimeoutIsTooShort(final boolean hasPlace) {
        if (hasPlace) {
            final LeaseHolder first = take(1);
            crowd.then(
                    queue(LONG_NS, 0).get(0), (won, error) -> won.orElseThrow().release(none -> {}));
            crowd.after(1, SECOND_NS, () -> first.release(none -> {}));
        }
        final var unused = crowd.engine(0)
                .newWaiter(Crowd.KEY, new LeaseWaiter.Request(10_000, 0, LONG_NS, crowd.roundTripNs / 10, null))
                .start();

        assertEquals(0, secondsUntilHeld(crowd.acquire(0, LONG_NS)), 5);
    }

    private Crowd crowd = new Crowd(5, 10, 0);

    private LeaseHolder take(final int client) {
        return crowd.await(crowd.acquire(client, 0)).orElseThrow();
    }

    private List<CompletableFuture<Optional<LeaseHolder>>> queue(final long waitNs, final int... clients) {
        final List<CompletableFuture<Optional<LeaseHolder>>> waits = new ArrayList<>();
        for (final int client : clients) {
            waits.add(crowd.acquire(client, waitNs));
            crowd.run(SECOND_NS / 10);
        }
        return waits;
    }

    private double secondsUntilHeld(final CompletableFuture<Optional<LeaseHolder>> wait) {
        final long startNs = crowd.world.nowNs();
        assertTrue(crowd.await(wait).isPresent());
        return (double) (crowd.world.nowNs() - startNs) / SECOND_NS;
    }

    @Test
    void shouldLoseASecondForAllWhenWaitersHaveDied() {
        final LeaseHolder first = take(0);
        final var waits = queue(LONG_NS, 1, 1, 1, 2, 3, 4);
        crowd.cut(1, 1);
        crowd.cut(2, 1);
        crowd.await(release(first));

        assertEquals(1.25, secondsUntilHeld(waits.get(4)), 0.3);

        crowd.await(release(waits.get(4).join().orElseThrow()));
        assertEquals(0, secondsUntilHeld(waits.get(5)), 0.3);

        crowd.cut(2, -1);
        crowd.await(release(waits.get(5).join().orElseThrow()));
        assertTrue(crowd.await(waits.get(3)).isPresent());
    }

    @Test
    void shouldDelayNobodyWhenWaitersGiveUpOrAreCancelled() {
        final LeaseHolder first = take(0);
        final LeaseWaiter cancelled = crowd.newWaiter(1, LONG_NS, 0);
        final var failed = cancelled.start();
        final var hasty = queue(SECOND_NS, 2).get(0);
        final var last = queue(LONG_NS, 3).get(0);
        cancelled.cancel();
        assertEquals(Optional.empty(), crowd.await(hasty));
        crowd.await(release(first));

        assertEquals(0, secondsUntilHeld(last), 0.3);
        assertTrue(failed.isCompletedExceptionally());
    }

    @Test
    void shouldPassOnlyDeadWaitersWhenACallerDoesNotWait() {
        final LeaseHolder first = take(0);
        queue(LONG_NS, 1);
        crowd.cut(1, 1);
        crowd.await(release(first));
        assertEquals(Optional.empty(), crowd.await(crowd.acquire(2, 0)));

        crowd.run(SECOND_NS + SECOND_NS / 10);
        crowd.await(release(take(2)));

        assertTrue(take(3).isHeld());
    }

    @Test
    void shouldPassADeadWaiterAfterASecondWhenACallerKeepsWaitingBriefly() {
        final LeaseHolder first = take(0);
        queue(LONG_NS, 1);
        crowd.cut(1, 1);
        assertEquals(Optional.empty(), crowd.await(crowd.acquire(2, SECOND_NS / 5)));
        crowd.await(release(first));

        assertTrue(Stream.generate(() -> crowd.await(crowd.acquire(2, SECOND_NS / 5)))
                .limit(7)
                .anyMatch(Optional::isPresent));
    }

    @Test
    void shouldPassNoWaiterWhenACallerWithAShortTtlComesRightAfterARelease() {
        final LeaseHolder first = take(0);
        queue(LONG_NS, 1);
        crowd.run(3 * SECOND_NS);
        crowd.cut(1, 1);
        crowd.await(release(first));

        assertEquals(
                Optional.empty(),
                crowd.await(crowd.engine(2)
                        .newWaiter(Crowd.KEY, new LeaseWaiter.Request(500, 0, 0, SECOND_NS, null))
                        .start()));
    }

    @Test
    void shouldLeaveNoDoubtWhenAWaitIsCancelledDuringItsFirstPrepare() {
        crowd.cut(0, 1);
        final LeaseWaiter waiter = crowd.newWaiter(0, LONG_NS, 0);
        final var outcome = waiter.start().handle((none, error) -> ((QuorateException) error).outcome());

        waiter.cancel();

        assertEquals(Outcome.NOT_APPLIED, outcome.getNow(null));
    }

    @Test
    void shouldLeaveNoDoubtWhenAClaimIsRefusedWhileItsWaitIsCancelled() {
        take(0);
        crowd.run(2 * crowd.roundTripNs);
        final LeaseWaiter waiter = crowd.newWaiter(1, LONG_NS, 0);
        final var failure = waiter.start().handle((none, error) -> error);

        // The refusal queues up behind the end of the wait, and so ahead of the cancellation of the claim.
        whileMailboxIsTaken(1, () -> {
            waiter.cancel();
            crowd.run(2 * crowd.roundTripNs);
        });

        final var error = assertInstanceOf(OperationCancelledException.class, crowd.await(failure), crowd::toString);
        assertEquals(Outcome.NOT_APPLIED, error.outcome(), crowd::toString);
    }

    /** As if another thread were at work for the client's atomic keys. */
    private void whileMailboxIsTaken(final int client, final Runnable events) {
        assertTrue(crowd.engine(client).worker().tryTake());
        events.run();
        crowd.engine(client).worker().release();
        crowd.engine(client).tick();
    }

    @Test
    void shouldPassADeadWaiterAtOnceWhenTheLeaseHasExpiredLongAgo() {
        take(0);
        queue(LONG_NS, 1);
        crowd.cut(0, 1);
        crowd.cut(1, 1);
        crowd.run(15 * SECOND_NS);

        assertTrue(take(2).isHeld());
    }

    @Test
    void shouldPassADeadWaiterWhenAClientWithoutAQueueTakesShortTurns() {
        final LeaseHolder first = take(0);
        final var live = queue(LONG_NS, 1, 2).get(1);
        crowd.cut(1, 1);
        crowd.await(release(first));

        for (int turn = 0; turn < 4; turn++) {
            crowd.await(crowd.call(3, Changes.ifAbsent(Changes.put(Crowd.KEY, Ttl.of(20))), Crowd.TIMEOUT_NS));
            crowd.run(SECOND_NS / 2);
        }

        assertTrue(live.isDone());
    }

    @Test
    void shouldLeaveTheNameFreeWhenAWaitIsCancelledAtAnyMoment() {
        for (long afterNs = 0; afterNs < 2 * crowd.roundTripNs; afterNs += crowd.roundTripNs / 5) {
            final LeaseWaiter waiter = crowd.newWaiter(0, LONG_NS, 0);
            final var wait = waiter.start();
            crowd.run(afterNs);
            waiter.cancel();
            crowd.await(wait::isCompletedExceptionally);

            crowd.await(release(take(1)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, false, 3",
        "3, 5, false, 5",
        "7, 5, false, 7",
        "30, 5, false, 30",
        "30, 5, true, 30",
        "3, 0, true, 10"
    })
    void shouldKeepTheNameTakenWhenTheMinimumHoldIsNotOver(
            final int atLeastS, final int heldS, final boolean dies, final int freeAfterS) {
        crowd.cluster.clientClocks().get(0).jump(-4 * SECOND_NS);
        final LeaseHolder first =
                crowd.await(crowd.newWaiter(0, 0, 1_000L * atLeastS).start()).orElseThrow();
        crowd.run(heldS * SECOND_NS);
        if (dies) {
            crowd.cut(0, 1);
        } else {
            assertNull(crowd.await(release(first)));
        }

        assertEquals(freeAfterS + 0.1, heldS + secondsUntilHeld(crowd.acquire(1, LONG_NS)), 0.12);
    }

    @Test
    void shouldLoseALeaseForGoodWhenOnlyTheWallClockSaysThatItIsOver() {
        final LeaseHolder lease = take(0);
        final List<String> reasons = new ArrayList<>();
        lease.onLoss(reasons::add);

        crowd.cluster.clientClocks().get(0).jump(11 * SECOND_NS);
        assertFalse(lease.isHeld());
        crowd.cluster.clientClocks().get(0).jump(-11 * SECOND_NS);
        assertFalse(lease.isHeld());

        crowd.run(SECOND_NS + SECOND_NS / 100);
        assertEquals(1, reasons.size());
    }
}
