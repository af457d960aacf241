package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.SerialOrder.ABSENT;
import static io.quorate.testkit.simulation.TransactionClient.TIMEOUT_NS;
import static io.quorate.testkit.simulation.TransactionClient.read;
import static io.quorate.testkit.simulation.TransactionClient.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicFate;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.metrics.Counter;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Deadline;
import io.quorate.transactions.internal.Run;
import io.quorate.transactions.internal.Workspace;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What transactions cost, and single races, in virtual time. */
@ExtendWith(QuietLogs.class)
final class TransactionScriptsTest {
    private static final List<String> BOTH = List.of("a", "b");

    private Crowd crowd;
    private List<TransactionClient> clients;

    private void start(final int clientCount, final int roundTripMs, final long jitterNs) {
        crowd = new Crowd(clientCount, roundTripMs, 0, jitterNs);
        clients = crowd.clients.stream().map(TransactionClient::new).toList();
        crowd.await(put(0, Map.of("a", "100", "b", "100")));
        crowd.run(11 * Crowd.SECOND_NS);
    }

    private void start(final int clientCount) {
        start(clientCount, 20, 1_000);
    }

    private <T> CompletableFuture<T> run(final int client, final Function<Workspace, CompletableFuture<T>> function) {
        return clients.get(client).newRun(TIMEOUT_NS).repeat(function);
    }

    private CompletableFuture<Boolean> put(final int client, final Map<String, String> values) {
        return run(client, work -> {
            values.forEach((key, value) -> write(work, key, value));
            return CompletableFuture.completedFuture(true);
        });
    }

    private CompletableFuture<Boolean> transfer(final int client) {
        return run(client, TransactionScriptsTest::transfer);
    }

    private static CompletableFuture<Boolean> transfer(final Workspace work) {
        return read(work, BOTH).thenApply(values -> {
            write(work, "a", Long.toString(Long.parseLong(values.get(0)) - 1));
            write(work, "b", Long.toString(Long.parseLong(values.get(1)) + 1));
            return true;
        });
    }

    private List<String> balances(final int client) {
        return crowd.await(run(client, work -> read(work, BOTH)));
    }

    private long roundTripsOf(final CompletableFuture<?> call) {
        final long beganNs = crowd.world.nowNs();
        crowd.await(call);
        return Math.round((double) (crowd.world.nowNs() - beganNs) / crowd.roundTripNs);
    }

    private void runRoundTrips(final double count) {
        crowd.run((long) (count * crowd.roundTripNs));
    }

    /** Of client 1; with -1 it ends that. */
    private void cutReplies(final int change) {
        crowd.cluster
                .nodes()
                .forEach(node -> crowd.cluster.network().route(1, node.number()).cut(false, true, change));
    }

    private SimulatedProcess processOf(final int client) {
        return crowd.clients.get(client).process();
    }

    @Test
    void shouldWaitForFewRoundTripsWhenNobodyElseUsesTheKeys() {
        start(4);

        assertEquals(5, roundTripsOf(transfer(1)));
        assertTrue(roundTripsOf(transfer(1)) <= 5, "right after its own");
        runRoundTrips(4);
        assertEquals(5, roundTripsOf(transfer(2)));
        runRoundTrips(4);
        assertEquals(2, roundTripsOf(run(3, work -> read(work, BOTH))));
        assertEquals(1, roundTripsOf(clients.get(3).get("a")));
        assertEquals(3, roundTripsOf(put(3, Map.of("a", "1"))));
        assertEquals(3, roundTripsOf(put(3, Map.of("new", "1"))));
        assertEquals(6, roundTripsOf(put(3, Map.of("c", "1", "d", "1"))));
        runRoundTrips(4);
        assertEquals(List.of(), crowd.await(clients.get(0).unsettled()));
    }

    @Test
    void shouldLetEachClientCommitWhenEveryAttemptTakesLongerThanTheShortestGrace() {
        start(3, 2, 1_000_000);

        final List<CompletableFuture<Boolean>> ends = IntStream.range(0, 3)
                .mapToObj(client -> run(client, work -> transfer(work).thenCompose(done -> {
                    final CompletableFuture<Boolean> slow = new CompletableFuture<>();
                    crowd.after(client, Crowd.SECOND_NS, () -> slow.complete(true));
                    return slow;
                })))
                .toList();
        crowd.await(() -> ends.stream().allMatch(CompletableFuture::isDone));

        assertEquals(List.of("97", "103"), balances(0));
    }

    @Test
    void shouldAbortALiveRivalOnlyWhenItIsMuchYounger() {
        start(3);
        final Run old = clients.get(2).newRun(2 * TIMEOUT_NS);
        crowd.run(11 * Crowd.SECOND_NS);
        hangAfterALoss(1);
        assertTrue(crowd.await(old.repeat(TransactionScriptsTest::transfer).exceptionally(failure -> false)));

        hangAfterALoss(1);
        assertFalse(crowd.await(transfer(0).exceptionally(failure -> false)));
    }

    @Test
    void shouldWaitForOneGraceWhenADeadClientHadManyTransactionsOpen() {
        start(2, 10, 1_000);
        final List<String> keys = List.of("c", "d", "e", "f", "g", "h", "i", "j", "k", "l");
        keys.forEach(key -> crowd.await(put(0, Map.of(key, "0", key.toUpperCase(Locale.ROOT), "0"))));
        runRoundTrips(4);
        for (final String key : keys) {
            final var unused = put(1, Map.of(key, "1", key.toUpperCase(Locale.ROOT), "1"));
        }
        stallAfter(2.9, 1);

        final long waitedNs = crowd.roundTripNs
                * roundTripsOf(put(0, keys.stream().collect(Collectors.toMap(key -> key, key -> "2"))));

        assertTrue(waitedNs < 3 * Crowd.SECOND_NS / 2, waitedNs + " ns");
    }

    @Test
    void shouldDelayOthersByLessThanASecondWhenAClientDiesAfterItHasRenewedItsClaim() {
        start(2);
        hangAfterALoss(1);
        final CompletableFuture<Boolean> next = transfer(0);
        crowd.run(2 * Crowd.SECOND_NS);
        assertFalse(next.isDone());

        processOf(1).pause();

        assertTrue(roundTripsOf(next) * crowd.roundTripNs < Crowd.SECOND_NS);
    }

    @Test
    void shouldScanPastALiveClientWhenItsFunctionIsSlow() {
        start(2);
        hangAfterALoss(1);

        assertEquals(Map.of("a", "99", "b", "101"), crowd.await(clients.get(0).scan()));
        assertEquals(2, crowd.await(clients.get(0).unsettled()).size());
    }

    /** The client then has claims on both accounts, and a minute left. */
    private void hangAfterALoss(final int client) {
        final Run run = clients.get(client).newRun(60 * Crowd.SECOND_NS);
        crowd.await(run.begin().thenCompose(TransactionScriptsTest::transfer));
        crowd.await(transfer(0));
        assertFalse(crowd.await(run.end(true)));
        crowd.await(run.begin());
    }

    @Test
    void shouldDelayOthersByLessThanASecondWhenAClientDiesAtAnyStep() {
        start(17);
        for (int victim = 1; victim < 17; victim++) {
            final var unused = transfer(victim);
            runRoundTrips(victim / 2.0 + 0.1);
            processOf(victim).pause();

            // A transfer would abort the dead one at once, by claiming its primary.
            final CompletableFuture<Boolean> next = run(0, TransactionScriptsTest::rewriteB);
            final long waitedNs = (roundTripsOf(next.exceptionally(failure -> false)) - 3) * crowd.roundTripNs;

            assertTrue(waitedNs <= Crowd.SECOND_NS, "after " + victim + " half round trips: " + waitedNs);
            assertTrue(next.join());
            assertEquals(200, balances(0).stream().mapToLong(Long::parseLong).sum());
            crowd.await(transfer(0));
            runRoundTrips(4);
        }
    }

    private static CompletableFuture<Boolean> rewriteB(final Workspace work) {
        return read(work, List.of("b")).thenApply(values -> {
            write(work, "b", values.get(0));
            return true;
        });
    }

    @Test
    void shouldGetPastADeadClientWhenTheTimeoutIsShorterThanItsGrace() {
        start(2, 2, 1_000);
        final var unused = transfer(1);
        crowd.await(() -> crowd.count(1, Counter.ATOMIC_WRITES) == 2);
        processOf(1).pause();

        crowd.await(clients.get(0).newRun(Crowd.SECOND_NS / 5).repeat(TransactionScriptsTest::rewriteB));

        assertEquals(List.of("100", "100"), balances(0));
    }

    @Test
    void shouldShowOnlyCommittedValuesAndLeaveNoClaimWhenAScanFollowsADeath() {
        start(3);
        final var unused = transfer(1);
        runRoundTrips(2.9);
        processOf(1).pause();
        assertEquals(List.of("b"), crowd.await(clients.get(0).unsettled()));
        assertEquals("100", crowd.await(clients.get(0).get("b")));
        assertEquals(Map.of("a", "100", "b", "100"), crowd.await(clients.get(0).scan()));
        assertEquals(List.of(), crowd.await(clients.get(0).unsettled()));

        final var unusedToo = transfer(2);
        runRoundTrips(4.9);
        processOf(2).pause();
        assertEquals(2, crowd.await(clients.get(0).unsettled()).size());
        assertEquals(Map.of("a", "99", "b", "101"), crowd.await(clients.get(0).scan()));
        assertEquals(List.of(), crowd.await(clients.get(0).unsettled()));
    }

    @Test
    void shouldConfirmByClaimsWhenAnAbsentKeyMayHaveComeAndGone() {
        start(2);
        crowd.await(put(1, Map.of("x", "1")));
        final Run reader = clients.get(0).newRun(TIMEOUT_NS);
        final Workspace work = crowd.await(reader.begin());

        // One of x and y always has a value.
        assertEquals(List.of(ABSENT), crowd.await(read(work, List.of("y"))));
        move("x", "y");
        assertEquals(List.of(ABSENT), crowd.await(read(work, List.of("x"))));
        final long writesBefore = crowd.count(0, Counter.ATOMIC_WRITES);
        move("y", "x");
        crowd.await(put(1, Map.of("x", ABSENT, "y", ABSENT)));

        // Two more reads could each fall into another state. Only claims hold both keys at once.
        assertTrue(crowd.await(reader.end(true)));
        assertTrue(crowd.count(0, Counter.ATOMIC_WRITES) - writesBefore >= 3);
    }

    private void move(final String from, final String to) {
        crowd.await(put(1, Map.of(from, ABSENT, to, "1")));
        runRoundTrips(4);
    }

    @Test
    void shouldApplyOnceWhenAnotherClientHasSettledACommitInDoubt() {
        start(2);
        final CompletableFuture<Boolean> stalled = transfer(1);
        runRoundTrips(4.3);
        cutReplies(1);
        runRoundTrips(1);
        crowd.await(clients.get(0).scan());
        crowd.await(transfer(0));
        crowd.run(3 * Crowd.SECOND_NS);
        cutReplies(-1);

        crowd.await(stalled);

        assertEquals(List.of("98", "102"), balances(0));
    }

    @Test
    void shouldKeepItsClaimsAndTellTheFateLaterWhenACommitEndsInDoubt() {
        start(2);
        final CompletableFuture<Boolean> stalled = transfer(1);
        runRoundTrips(4.3);
        cutReplies(1);
        crowd.await(stalled::isDone);
        cutReplies(-1);
        crowd.run(3 * Crowd.SECOND_NS);

        final InDoubtException doubt = assertInstanceOf(
                InDoubtException.class,
                assertThrows(CompletionException.class, stalled::join).getCause());
        assertEquals("a", doubt.key());
        assertEquals(List.of("99", "101"), balances(0));
        final Cells cells = clients.get(1).cells;
        assertEquals(
                AtomicFate.APPLIED,
                crowd.await(cells.fateOf(doubt, new Deadline(cells.calls().env(), TIMEOUT_NS))));
        final Cells other = clients.get(0).cells;
        assertEquals(
                AtomicFate.APPLIED,
                crowd.await(other.fateOf(
                        TransactionClient.key(doubt.key()), List.copyOf(doubt.attempts()), other.newDeadline())));
    }

    @Test
    void shouldNotRunAgainWhenTheFateOfACommitIsForgotten() {
        start(2);
        final CompletableFuture<Boolean> stalled =
                clients.get(1).newRun(200 * Crowd.SECOND_NS).repeat(TransactionScriptsTest::transfer);
        runRoundTrips(4.3);
        cutReplies(1);
        crowd.run(Crowd.SECOND_NS);
        processOf(1).pause();
        crowd.run(70 * Crowd.SECOND_NS);
        crowd.await(transfer(0));
        cutReplies(-1);
        processOf(1).resume();
        crowd.await(stalled::isDone);

        assertEquals(List.of("98", "102"), balances(0));
        assertInstanceOf(
                InDoubtException.class,
                assertThrows(CompletionException.class, stalled::join).getCause());
    }

    @Test
    void shouldWaitForNoWriteWhenAGetMeetsACommittedClaim() {
        start(2);
        final var unused = transfer(1);
        runRoundTrips(4.9);
        processOf(1).pause();
        runRoundTrips(1);

        final CompletableFuture<String> get = clients.get(0).get("b");

        assertEquals(2, roundTripsOf(get));
        assertEquals("101", get.join());
    }

    @Test
    void shouldReadTheKeyAgainWhenItsCommitIsForgottenMeanwhile() {
        start(3);
        final var unused = transfer(1);
        stallAfter(4.9, 1);
        assertEquals("99", crowd.await(clients.get(0).get("a")));
        final CompletableFuture<String> get = clients.get(2).get("b");
        stallAfter(0.9, 2);
        processOf(1).resume();
        runRoundTrips(8);

        processOf(2).resume();

        assertEquals("101", crowd.await(get));
    }

    @Test
    void shouldLeaveCellsAloneWhenAtomicKeysAreDeletedByPrefix() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = cluster.client()) {
            final Transactions store = Transactions.on(client);
            final TransactionalMap<Long> coins = store.map("coins", Codec.LONG);
            store.execute(tx -> tx.put(coins, "ada", 1L));

            client.atomic().deletePrefix("coins/");

            assertEquals(Optional.of(1L), coins.get("ada"));
        }
    }

    private void stallAfter(final double roundTrips, final int client) {
        runRoundTrips(roundTrips);
        processOf(client).pause();
        runRoundTrips(1);
    }

    @Test
    void shouldKeepTheCommitOfADeadClientWhenOthersUseItsPrimary() {
        start(3);
        final var unused = transfer(1);
        stallAfter(4.9, 1);

        crowd.await(put(0, Map.of("0", "1")));
        for (final String other : List.of("c", "0")) {
            crowd.await(put(0, Map.of("a", "99", other, "1")));
            runRoundTrips(4);
        }
        final var unusedToo = put(2, Map.of("a", "0", "c", "0"));
        stallAfter(2.9, 2);
        crowd.await(put(0, Map.of("c", "2")));

        assertEquals(List.of("99", "101"), balances(0));
    }

    @Test
    void shouldSettleAClaimAsCommittedWhenItsAbortComesTooLate() {
        start(3);
        final var unused = transfer(1);
        stallAfter(2.9, 1);
        final CompletableFuture<Boolean> waiter =
                clients.get(2).newRun(2 * Crowd.SECOND_NS).repeat(TransactionScriptsTest::rewriteB);
        // Each of its two attempts reads the key and its primary.
        crowd.await(() -> crowd.count(2, Counter.ATOMIC_GETS) == 4);
        stallAfter(0.9, 2);
        processOf(1).resume();
        stallAfter(1.9, 1);
        crowd.run(Crowd.SECOND_NS);

        processOf(2).resume();
        crowd.await(waiter);

        assertEquals(List.of("99", "101"), balances(0));
    }

    @Test
    void shouldKeepTheClaimOfALaterAttemptWhenAReaderSettlesAnEarlierOneLate() {
        start(3);
        final Run run = clients.get(1).newRun(TIMEOUT_NS);
        crowd.await(run.begin().thenCompose(TransactionScriptsTest::transfer));
        crowd.await(put(0, Map.of("a", "100")));
        final CompletableFuture<Boolean> first = run.end(true);
        stallAfter(1.9, 1);
        final var unused = clients.get(2).get("b");
        stallAfter(2.9, 2);
        processOf(1).resume();
        assertFalse(crowd.await(first));
        crowd.await(run.begin().thenCompose(TransactionScriptsTest::transfer));
        final CompletableFuture<Boolean> second = run.end(true);
        stallAfter(0.9, 1);

        processOf(2).resume();
        runRoundTrips(4);
        processOf(1).resume();

        assertTrue(crowd.await(second));
        assertEquals(List.of("99", "101"), balances(0));
    }

    @Test
    void shouldKeepFewCommitsWhenManyClientsDieAfterTheirs() {
        // The values of these clients are small, so three commits fill the list.
        start(4);
        for (int victim = 1; victim < 4; victim++) {
            final var unused = put(victim, Map.of("a", "1", "other" + victim, "1"));
            stallAfter(4.9, victim);
        }

        assertEquals(3, crowd.await(clients.get(0).stored()).get("a").commits().size());
        crowd.await(put(0, Map.of("a", "2", "b", "2")));
        runRoundTrips(4);
        assertEquals(List.of(), crowd.await(clients.get(0).stored()).get("a").commits());
        assertEquals("1", crowd.await(clients.get(0).get("other1")));
    }
}
