package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.ClockSkewException;
import io.quorate.error.InDoubtException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of a set without a prepare, one at a time, in virtual time. */
@ExtendWith(QuietLogs.class)
final class SetScriptsTest {

    private static final Ttl TTL = Ttl.of(60_000);
    private static final Change INCREMENT = Changes.increment(1, Ttl.NONE);
    private static final long HOUR_NS = 3_600 * Crowd.SECOND_NS;

    /** With this seed, nodes limit how far ahead a version may be. */
    private final Crowd crowd = new Crowd(2, 3, 2, 10, 0, 1_000);

    @Test
    void shouldTakeOnePhaseAndLeaveNoPromiseWhenNobodyCompetes() {
        assertEquals(1, phasesOf(0, set(1, TTL)));
        assertEquals(Version.NONE, recordsAt(0).version());
        call(0, INCREMENT);
        call(1, Changes.put(Crowd.KEY, Ttl.NONE));
        assertEquals(1, phasesOf(0, set(2, Ttl.NONE)));
        assertEquals(1, phasesOf(1, set(3, TTL)), "not by the base that it has kept");
        cut(0, 1, 2);
        assertEquals(1, phasesOf(0, set(4, TTL)));
    }

    @Test
    void shouldNotOverwriteASetWhenAnIncrementSkipsItsPrepare() {
        call(0, INCREMENT);
        call(1, set(100, Ttl.NONE));

        assertEquals(101, numberOf(call(0, INCREMENT)));
    }

    /** Replies take so unequal times that an increment can overtake a set on its way to the last replica. */
    @Test
    void shouldLeaveNothingInDoubtWhenCallsDoNotOverlap() {
        final List<Change> changes =
                List.of(INCREMENT, INCREMENT, INCREMENT, set(100, Ttl.NONE), set(100, Ttl.of(3_600_000)));
        for (long seed = 0; seed < 30; seed++) {
            final Crowd three = new Crowd(seed, 3, 3, 10, seed % 2 * 100, 9_990_000);
            final Random random = new Random(seed);
            long expected = 0;
            for (int i = 0; i < 60; i++) {
                final Change change = changes.get(random.nextInt(changes.size()));
                expected = change == INCREMENT ? expected + 1 : 100;
                assertEquals(
                        expected,
                        three.await(three.call(random.nextInt(3), change, Crowd.TIMEOUT_NS)
                                .<Object>handle((verdict, error) -> error == null ? numberOf(verdict) : error)),
                        three::toString);
                three.run(random.nextInt(3) == 0 ? 3 * Crowd.SECOND_NS : 0);
            }
        }
    }

    @Test
    void shouldStayInDoubtWhenOneReplicaHasStoredTheStep() {
        call(0, INCREMENT);
        cut(1, 1, 2);
        call(1, set(100, Ttl.NONE));

        assertInstanceOf(InDoubtException.class, endOf(0, INCREMENT));
    }

    @Test
    void shouldStayInDoubtWhenOneReplicaDoesNotTell() {
        call(0, INCREMENT);
        call(1, set(100, Ttl.NONE));
        cut(0, 1, 2);

        assertInstanceOf(InDoubtException.class, endOf(0, INCREMENT));
    }

    @Test
    void shouldWaitForASilentReplicaOnlyWhenASetReplacesARound() {
        call(0, INCREMENT);
        cut(1, 1, 2);
        for (final int roundTrips : List.of(6, 1)) {
            final long startNs = crowd.world.nowNs();
            call(1, set(100, Ttl.NONE));
            assertEquals(roundTrips, (double) (crowd.world.nowNs() - startNs) / crowd.roundTripNs, 0.5);
        }
    }

    @Test
    void shouldWinWhenAFinishedWriteCameFromAClockThatIsAhead() {
        crowd.cluster.clientClocks().get(1).jump(3 * Crowd.SECOND_NS);
        for (final Change earlier : List.of(set(1, TTL), set(1, TTL), INCREMENT)) {
            crowd.run(5 * Crowd.SECOND_NS);
            call(1, earlier);
            call(0, set(7, TTL));
            assertEquals(7, numberOf(call(1, Changes.GET)));
        }
    }

    @Test
    void shouldGiveAHigherTokenWhenASetCameFromAClockThatIsAhead() {
        moveClock(0, 3 * Crowd.SECOND_NS);
        final Version set = call(0, set(1, Ttl.of(1))).after().version();
        crowd.run(crowd.roundTripNs);

        assertTrue(call(1, Changes.put(Crowd.KEY, Ttl.of(1))).after().version().timestamp() > set.timestamp());
        final Version next = call(0, set(2, Ttl.of(1))).after().version();
        crowd.run(crowd.roundTripNs);
        assertTrue(crowd.await(crowd.acquire(1, 0)).orElseThrow().token() > next.timestamp());
    }

    @Test
    void shouldPrepareWhenOneMemberIsOlder() {
        crowd.cluster.nodes().get(2).ignoreConditions();
        awaitRefresh();

        assertEquals(2, phasesOf(0, set(1, TTL)));
    }

    @Test
    void shouldPrepareWhenNodesRefuseWhatTheyHadOffered() {
        crowd.cluster.nodes().forEach(SimulatedNode::ignoreConditions);

        assertEquals(5, phasesOf(0, set(1, TTL)), "an immediate set, a read, an ordered set, and a round");
    }

    @Test
    void shouldPrepareSoonWhenOneReplicaRefusesAndOneIsSilent() {
        crowd.cluster.nodes().get(0).ignoreConditions();
        cut(0, 1, 2);

        assertInstanceOf(Verdict.class, endOf(0, set(1, TTL), 20 * crowd.roundTripNs));
    }

    @Test
    void shouldKeepTheExpiryWhenTheTtlIsInitial() {
        final Change set = set(1, new Ttl(60_000, true));
        final long expiresAtMs = call(0, set).after().expiresAtMs();

        assertEquals(expiresAtMs, call(0, set).after().expiresAtMs());
    }

    @Test
    void shouldPlantNoStateWhenItSharesAWrongClockWithANode() {
        crowd.cluster.nodes().get(0).clock().jump(HOUR_NS);
        moveClock(0, HOUR_NS);

        assertInstanceOf(ClockSkewException.class, endOf(0, set(1, TTL)));
        assertEquals(ReplicaReply.ABSENT, recordsAt(0).previous());
    }

    @Test
    void shouldStartTheTtlByTheNodesWhenItsClockIsBehind() {
        moveClock(0, -3 * Crowd.SECOND_NS);

        assertEquals(1, phasesOf(0, set(1, Ttl.of(1_000))));
        assertNotNull(call(1, Changes.GET).after());
    }

    @Test
    void shouldGiveTheWholeTtlWhenItsMachineWasSuspended() {
        crowd.cluster.nodes().forEach(node -> node.clock().jump(4 * Crowd.SECOND_NS));
        crowd.cluster.clientClocks().forEach(clock -> clock.jump(4 * Crowd.SECOND_NS));
        call(0, set(1, Ttl.of(3_000)));

        assertNotNull(call(1, Changes.GET).after());
    }

    @Test
    void shouldNotCallASetDeadWhenALowerRoundHasMissedIt() {
        call(1, INCREMENT);
        moveClock(0, 4 * Crowd.SECOND_NS);
        cut(0, 1, 1, 2);
        final InDoubtException doubt = assertInstanceOf(InDoubtException.class, endOf(0, set(7, Ttl.NONE), 50_000_000));
        cut(1, 1, 0);

        assertTrue(call(1, Changes.SETTLE).lineage().mayHaveDroppedAny(doubt.attempts()));
    }

    @Test
    void shouldEndTheDoubtWhenTheSameClientWritesTheKeyAfterwards() {
        call(0, INCREMENT);
        cut(0, 1, 1, 2);
        assertInstanceOf(InDoubtException.class, endOf(0, set(7, Ttl.NONE), 50_000_000));
        cut(0, -1, 1, 2);
        cut(0, 1, 0);
        final Version written =
                call(0, Changes.put(Crowd.KEY, Ttl.NONE)).after().version();

        assertTrue(written.compareTo(recordsAt(0).previousVersion()) > 0);
    }

    @Test
    void shouldGiveOthersTheirTurnWhenAClientThatIsAheadSetsAllTheTime() {
        moveClock(0, Crowd.SECOND_NS / 2);
        final List<Object> sets = new ArrayList<>();
        crowd.repeat(0, set(7, TTL), Crowd.TIMEOUT_NS, crowd.world.nowNs() + 5 * Crowd.SECOND_NS, sets);
        crowd.run(Crowd.SECOND_NS);

        assertEquals(8, numberOf(call(1, INCREMENT)));
        assertTrue(sets.stream().allMatch(Verdict.class::isInstance));
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 100", "10, 0", "10, 500", "50, 100"})
    void shouldFailNothingWhenSixteenClientsSetOneKey(final int roundTripMs, final int skewMs) {
        for (final Ttl ttl : List.of(Ttl.NONE, TTL)) {
            final Crowd many = new Crowd(17, roundTripMs, skewMs);
            final long forNs = 500 * many.roundTripNs;

            final List<Object> ends = new ArrayList<>();
            many.repeat(0, Changes.GET, Crowd.TIMEOUT_NS, many.world.nowNs() + forNs, ends);
            ends.addAll(many.repeat(1, set(1, ttl), Crowd.TIMEOUT_NS, forNs));
            System.out.println(many + ": " + ends.size() + " calls in 500 round trips");

            assertEquals(
                    List.of(), ends.stream().filter(Throwable.class::isInstance).toList(), many::toString);
        }
    }

    @Test
    void shouldWaitForNoSilentReplicaWhenASetReplacesAValueThatExpires() {
        call(0, Changes.put(Crowd.KEY, TTL));
        cut(1, 1, 2);
        final long startNs = crowd.world.nowNs();
        call(1, set(100, TTL));

        assertEquals(1, (double) (crowd.world.nowNs() - startNs) / crowd.roundTripNs, 0.5);
    }

    private static Change set(final int number, final Ttl ttl) {
        return Changes.set(Integer.toString(number).getBytes(StandardCharsets.US_ASCII), ttl);
    }

    private static long numberOf(final Verdict verdict) {
        return Changes.numberOf(verdict.after().value());
    }

    private Verdict call(final int client, final Change change) {
        final Object end = endOf(client, change);
        return assertInstanceOf(Verdict.class, end, end::toString);
    }

    private Object endOf(final int client, final Change change) {
        return endOf(client, change, Crowd.TIMEOUT_NS);
    }

    private Object endOf(final int client, final Change change, final long timeoutNs) {
        return crowd.await(
                crowd.call(client, change, timeoutNs).handle((verdict, error) -> error == null ? verdict : error));
    }

    private long phasesOf(final int client, final Change change) {
        final long before = crowd.count(client, Counter.ATOMIC_PHASES);
        call(client, change);
        return crowd.count(client, Counter.ATOMIC_PHASES) - before;
    }

    /** The client then learns how its clock relates to the nodes'. */
    private void moveClock(final int client, final long byNs) {
        crowd.cluster.clientClocks().get(client).jump(byNs);
        crowd.run(Crowd.SECOND_NS);
        call(client, Changes.GET);
        crowd.run(crowd.roundTripNs);
    }

    /** Long enough for a refresh of the ring to ask each node. */
    private void awaitRefresh() {
        crowd.run(200 * Crowd.SECOND_NS);
        call(0, Changes.GET);
    }

    /** A change of -1 ends the cut. */
    private void cut(final int client, final int change, final int... nodes) {
        for (final int node : nodes) {
            crowd.cluster.network().route(client, node).cut(true, true, change);
        }
    }

    private TestReply recordsAt(final int number) {
        final SimulatedNode node = crowd.cluster.nodes().get(number);
        final CompletableFuture<TestReply> records = new CompletableFuture<>();
        node.serve(
                TestRequest.of(ReplicaRequest.READ_PAIR, Crowd.KEY, new byte[0], Version.NONE)
                        .withRingEpoch(node.epoch())
                        .withRoster(node.rosterNumber()),
                false,
                answer -> records.complete(answer.reply()));
        return crowd.await(records);
    }
}
