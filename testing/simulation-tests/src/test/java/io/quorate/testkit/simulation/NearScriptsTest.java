package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A schedule for each rule of local copies. Client 0 reads, client 1 writes, and a round trip takes 10 ms. */
@ExtendWith(QuietLogs.class)
final class NearScriptsTest {
    private static final long MS = 1_000_000;
    private static final long STALENESS_NS = 400 * MS;

    private final Crowd crowd = new Crowd(2, 10, 0, 1_000);
    private final ClientProcess client = crowd.clients.get(0);
    private final Feed feed = NearReader.subscribe(client, STALENESS_NS);
    private final NearReader plain = new NearReader(client, feed, Crowd.KEY, false);
    private final NearReader atomic = new NearReader(client, feed, Crowd.KEY, true);

    NearScriptsTest() {
        // Repair would bring every write to every witness.
        crowd.cluster.peerNetwork().routes().forEach(route -> route.cut(true, true, 1));
        put();
        // That write began before the subscriptions, so their first gap follows.
        crowd.run(300 * MS);
    }

    @Test
    void shouldSendNoGetForMinutesWhenOnlyOtherKeysChange() {
        crowd.await(crowd.call(1, Changes.put(Crowd.KEY, Ttl.NONE), Crowd.TIMEOUT_NS));
        for (int second = 0; second < 300; second++) {
            crowd.await(plain.get());
            crowd.await(atomic.get());
            crowd.await(NearReader.write(crowd.clients.get(1), OperationKind.PUT, bytes("k" + second)));
            crowd.run(Crowd.SECOND_NS);
        }

        assertEquals(2, plain.loads + atomic.loads);
    }

    @Test
    void shouldDropACopyAtOnceWhenAnotherClientWrites() {
        crowd.await(plain.get());
        crowd.await(atomic.get());

        put();
        crowd.await(crowd.call(1, Changes.put(Crowd.KEY, Ttl.NONE), Crowd.TIMEOUT_NS));
        crowd.run(20 * MS);

        assertFalse(plain.isFresh() || atomic.isFresh());
    }

    @Test
    void shouldEndACopyWhenOneOfTwoWitnessesIsSilent() {
        readWithout(2);
        cut(0, 1);
        cut(1, 0);

        put();

        assertStaleInTime();
    }

    @Test
    void shouldNotCountAReplicaWhenItHasNotAnsweredTheGet() {
        // A write reaches node 2 first, whose notice so comes before the copy.
        cut(1, 0);
        route(1, 1).hold(crowd.world.nowNs() + 200 * MS);
        final CompletableFuture<Version> write = NearReader.write(crowd.clients.get(1), OperationKind.PUT, Crowd.KEY);
        crowd.run(50 * MS);
        route(0, 2).cut(true, false, 1);
        final CompletableFuture<KeyState> get = plain.get();
        crowd.run(2 * MS);
        route(0, 2).cut(true, false, -1);
        crowd.await(get);
        route(0, 1).cut(true, true, 1);

        crowd.await(write);

        assertStaleInTime();
    }

    @Test
    void shouldEndACopyWhenItsWitnessesHaveHadAGap() {
        crowd.await(plain.get());
        client.process().pause();
        crowd.run(6 * Crowd.SECOND_NS);
        put();
        client.process().resume();

        assertStaleInTime();
    }

    @Test
    void shouldGoByTheQuestionWhenItsAnswerIsLate() {
        crowd.await(plain.get());
        client.process().pause();
        crowd.run(STALENESS_NS / 2);
        put();
        crowd.run(STALENESS_NS);

        client.process().resume();
        crowd.run(3 * MS);

        assertFalse(plain.isFresh());
    }

    @Test
    void shouldDropARunningGetWhenANoticeOvertakesIt() {
        // Node 0 answers before the write, node 1 long after it, and never gets it.
        cut(0, 2);
        cut(1, 1);
        route(0, 1).hold(crowd.world.nowNs() + 100 * MS);
        final CompletableFuture<KeyState> get = plain.get();
        crowd.run(10 * MS);

        assertNotEquals(put(), crowd.await(get).version());

        assertStaleInTime();
    }

    @Test
    void shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites() {
        client.engine().part(Feeds.class).unsubscribe(feed);
        crowd.await(plain.get());
        crowd.await(atomic.get());

        assertFalse(crowd.<Boolean>await(
                NearReader.write(client, OperationKind.PUT, Crowd.KEY).thenApply(version -> plain.isFresh())));
        assertFalse(crowd.<Boolean>await(crowd.call(0, Changes.put(Crowd.KEY, Ttl.NONE), Crowd.TIMEOUT_NS)
                .thenApply(verdict -> atomic.isFresh())));
    }

    @Test
    void shouldEndACopyWhenEitherClockSaysSo() {
        crowd.await(plain.get());
        crowd.cut(0, 1);

        crowd.cluster.clientClocks().get(0).jump(STALENESS_NS);
        assertFalse(plain.isFresh());

        crowd.cluster.clientClocks().get(0).jump(-10 * STALENESS_NS);
        assertStaleInTime();
    }

    @Test
    void shouldEndACopyWhenItsTtlMayHaveEnded() {
        crowd.await(crowd.call(1, Changes.put(Crowd.KEY, Ttl.of(700)), Crowd.TIMEOUT_NS));
        final long expiresAtMs = crowd.await(atomic.get()).expiresAtMs();
        crowd.run((expiresAtMs - crowd.cluster.nodes().get(0).clock().wallMs() - 20) * MS);
        assertTrue(atomic.isFresh());

        crowd.run(20 * MS);

        assertFalse(atomic.isFresh());
    }

    @Test
    void shouldAskNoMoreWhenAFeedHasNoCopies() {
        crowd.await(plain.get());
        plain.drop();
        crowd.run(11 * Crowd.SECOND_NS);
        final long requests = crowd.count(0, Counter.FEED_REQUESTS);

        crowd.run(10 * Crowd.SECOND_NS);

        assertEquals(requests, crowd.count(0, Counter.FEED_REQUESTS));
    }

    @Test
    void shouldSendFewRequestsAndMissNothingWhenAThousandWatchesAreIdle() {
        client.engine().part(Feeds.class).unsubscribe(feed);
        final Map<Integer, KeyState> seen = new TreeMap<>();
        for (int key = 0; key < 1_000; key++) {
            final int number = key;
            NearReader.watch(client, bytes(key + "/flag"), false, state -> seen.put(number, state));
            crowd.run(MS);
        }
        crowd.run(3 * Crowd.SECOND_NS);
        final long before = crowd.cluster.nodes().get(0).servedDataCount();

        crowd.run(60 * Crowd.SECOND_NS);

        assertEquals(4, (crowd.cluster.nodes().get(0).servedDataCount() - before) / 60.0, 1);
        final Version version =
                crowd.await(NearReader.write(crowd.clients.get(1), OperationKind.PUT, bytes("999/flag")));
        crowd.run(20 * MS);
        assertEquals(version, seen.get(999).version());
    }

    @Test
    void shouldReadAgainSoonWhenAKeyChangesBeforeNodesHaveListedIt() {
        NearReader.watch(client, bytes("other"), false, state -> {});
        crowd.run(100 * MS);
        // The next question has to wait for this one's answer, but the get does not.
        NearReader.watch(client, bytes("other-2"), false, state -> {});
        crowd.run(2 * MS);
        final List<KeyState> seen = new ArrayList<>();
        NearReader.watch(client, bytes("other-3"), false, seen::add);
        crowd.run(3 * MS);

        final Version version =
                crowd.await(NearReader.write(crowd.clients.get(1), OperationKind.PUT, bytes("other-3")));
        crowd.run(50 * MS);

        assertNull(seen.get(0).version());
        assertEquals(version, seen.get(seen.size() - 1).version());
    }

    @Test
    void shouldWakeTheNextWaiterWhenALeaseWasHeldForLong() {
        for (int turn = 0; turn < 10; turn++) {
            final LeaseHolder holder =
                    crowd.await(crowd.acquire(1, Crowd.SECOND_NS)).orElseThrow();
            final CompletableFuture<Optional<LeaseHolder>> next = crowd.acquire(0, 60 * Crowd.SECOND_NS);
            crowd.run(2 * Crowd.SECOND_NS);

            crowd.await(Crowd.release(holder));
            crowd.run(35 * MS);

            assertTrue(next.isDone(), crowd::toString);
            crowd.await(Crowd.release(next.join().orElseThrow()));
        }
    }

    private void readWithout(final int node) {
        route(0, node).cut(true, true, 1);
        crowd.await(plain.get());
    }

    private void assertStaleInTime() {
        crowd.run(STALENESS_NS);
        assertFalse(plain.isFresh(), crowd::toString);
    }

    private void cut(final int from, final int node) {
        route(from, node).cut(true, true, 1);
    }

    private SimulatedNetwork.Route route(final int from, final int node) {
        return crowd.cluster.network().route(from, node);
    }

    private Version put() {
        return crowd.await(NearReader.write(crowd.clients.get(1), OperationKind.PUT, Crowd.KEY));
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
