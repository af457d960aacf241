package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the round trips that a caller waits for, in virtual time. */
@ExtendWith(QuietLogs.class)
final class RoundTripsTest {
    private static final Ttl TTL = Ttl.of(60_000);
    private static final Change PUT = Changes.put(Crowd.KEY, TTL);
    private static final Change CLAIM = Changes.ifAbsent(PUT);
    private static final Change UPDATE = Changes.as(Change.Kind.UPDATING, PUT);
    private static final Change INCREMENT = Changes.increment(1, Ttl.NONE);

    private final Crowd crowd = new Crowd(2, 40, 0, 1_000);

    private <T> T assertTakes(final int roundTrips, final CompletableFuture<T> call) {
        final long beganNs = crowd.world.nowNs();
        final T result = crowd.await(call);
        assertEquals(
                roundTrips, Math.round((double) (crowd.world.nowNs() - beganNs) / crowd.roundTripNs), crowd::toString);
        return result;
    }

    private Verdict assertTakes(final int roundTrips, final int client, final Change change) {
        return assertTakes(roundTrips, crowd.call(client, change, Crowd.TIMEOUT_NS));
    }

    private List<List<Version>> records() {
        final List<List<Version>> all = new ArrayList<>();
        final TestRequest read = TestRequest.of(ReplicaRequest.READ_PAIR, Crowd.KEY, new byte[0], Version.NONE);
        for (final SimulatedNode node : crowd.cluster.nodes()) {
            node.serve(
                    read.withRingEpoch(node.epoch()).withRoster(node.rosterNumber()),
                    false,
                    answer -> all.add(
                            List.of(answer.reply().version(), answer.reply().previousVersion())));
        }
        crowd.await(() -> all.size() == 3);
        return all;
    }

    @Test
    void shouldTakeTwoAndReleaseInOneWhenALeaseIsFree() {
        long token = 0;
        for (final int client : List.of(0, 0, 1, 0)) {
            final LeaseHolder lease = assertTakes(2, crowd.acquire(client, 0)).orElseThrow();
            assertTrue(lease.token() > token);
            token = lease.token();
            assertEquals(Optional.empty(), assertTakes(1, crowd.acquire(1 - client, 0)));
            assertNull(assertTakes(1, Crowd.release(lease)));
        }
    }

    @Test
    void shouldWriteNothingWhenAHeldLeaseAnswersBeforeItsQueue() {
        assertTakes(2, 0, CLAIM);
        final Change awaitingQueue = new Change() {
            @Override
            public Kind kind() {
                return Kind.CLAIMING;
            }

            @Override
            public boolean isReady() {
                return false;
            }

            @Override
            public Edit editOf(final Entry present) {
                return null;
            }
        };

        assertFalse(assertTakes(1, 1, awaitingQueue).isApplied());
    }

    @Test
    void shouldReleaseInOneWhenALeaseWasRenewed() {
        final LeaseHolder lease =
                assertTakes(2, crowd.acquire(0, Crowd.SECOND_NS)).orElseThrow();
        crowd.run(45 * Crowd.SECOND_NS);

        assertNull(assertTakes(1, Crowd.release(lease)));
        assertNull(assertTakes(1, 1, Changes.GET).after());
    }

    @Test
    void shouldTakeOneAndWriteNothingWhenAKeyIsTaken() {
        assertTrue(assertTakes(2, 0, CLAIM).isApplied());
        final List<List<Version>> before = records();

        assertFalse(assertTakes(1, 1, CLAIM).isApplied());
        assertEquals(before, records());
    }

    @Test
    void shouldTakeTwoWhenAClaimFindsAnExpiredValue() {
        assertTakes(2, 0, Changes.put(Crowd.KEY, Ttl.of(1)));
        crowd.run(crowd.roundTripNs);

        assertTrue(assertTakes(2, 1, CLAIM).isApplied());
    }

    @Test
    void shouldTakeTwoWhenAnUnseenKeyIsUpdated() {
        assertTakes(2, 0, PUT);

        assertTrue(assertTakes(2, 1, UPDATE).isApplied());
    }

    @Test
    void shouldTakeOneAndWriteNothingWhenAnAbsentKeyIsDeleted() {
        final List<List<Version>> before = records();

        assertFalse(assertTakes(1, 0, Changes.DELETE).isApplied());
        assertEquals(before, records());
    }

    @Test
    void shouldSettleAtTwoWhenClientsTakeTurnsAndAtOneWhenOneIsLeft() {
        final int[] clients = {0, 1, 0, 1, 0, 1, 0, 1, 1, 1, 1};
        final int[] roundTrips = {2, 2, 3, 3, 2, 2, 2, 2, 2, 1, 1};

        for (int i = 0; i < clients.length; i++) {
            assertEquals(
                    i + 1,
                    Changes.numberOf(assertTakes(roundTrips[i], clients[i], INCREMENT)
                            .after()
                            .value()));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3", "3, 3"})
    void shouldReadFirstWhenMostNodesKnowNoConditions(final int olderNodes, final int roundTrips) {
        crowd.cluster.nodes().subList(0, olderNodes).forEach(SimulatedNode::ignoreConditions);

        assertTrue(assertTakes(roundTrips, 0, CLAIM).isApplied());
        assertFalse(assertTakes(1, 1, CLAIM).isApplied());
        assertTakes(1, 0, Changes.release(Crowd.KEY));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldTellAllLosersSoonWhenThirtyClaimAtOnce(final int roundTripMs) {
        final Crowd many = new Crowd(30, roundTripMs, 100);
        for (int tick = 0; tick < 25; tick++) {
            final var claims = IntStream.range(0, 30)
                    .mapToObj(client -> many.call(client, CLAIM, Crowd.TIMEOUT_NS))
                    .toList();

            many.run(20 * many.roundTripNs);

            assertTrue(claims.stream().allMatch(CompletableFuture::isDone), many::toString);
            final int[] winners = IntStream.range(0, 30)
                    .filter(client -> claims.get(client).join().isApplied())
                    .toArray();
            assertEquals(1, winners.length, many::toString);
            many.await(many.call(winners[0], Changes.release(Crowd.KEY), Crowd.TIMEOUT_NS));
            many.run(Crowd.SECOND_NS / 2);
        }
    }
}
