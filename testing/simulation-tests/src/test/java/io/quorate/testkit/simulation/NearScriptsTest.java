package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.feed.Staleness;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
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
    private final Feed feed = NearReader.subscribe(client, new Staleness(STALENESS_NS, false));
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
        final CompletableFuture<Version> write = NearReader.store(crowd.clients.get(1), Crowd.KEY);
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
        client.engine().parts().feeds().unsubscribe(feed);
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
        client.engine().parts().feeds().unsubscribe(feed);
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

        final Version version = crowd.await(NearReader.store(crowd.clients.get(1), bytes("other-3")));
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

    @Test
    void shouldNotCountAReplicaWhenItsLateAnswerIsNewer() {
        cut(1, 0);
        route(1, 1).hold(crowd.world.nowNs() + 200 * MS);
        // A set has one phase, and no read repair brings it to node 0.
        final var write = crowd.call(1, Changes.set(Crowd.KEY, Ttl.NONE), Crowd.TIMEOUT_NS);
        crowd.run(50 * MS);
        route(0, 2).hold(crowd.world.nowNs() + 50 * MS);
        assertNull(crowd.await(atomic.get()).value());
        cut(0, 1);
        crowd.await(write);
        crowd.run(STALENESS_NS);

        assertFalse(atomic.isFresh());
    }

    @Test
    void shouldNotCountAnAnswerWhenItIsFromAnotherStoreThanTheSpan() {
        final Feed patient = NearReader.subscribe(client, new Staleness(20 * Crowd.SECOND_NS, false));
        crowd.run(100 * MS);
        final Copy copy = client.engine().parts().feeds().newCopy(patient, Crowd.KEY, false);
        crowd.run(5 * Crowd.SECOND_NS);
        replaceStore(2);
        cut(0, 1);
        final CompletableFuture<KeyState> get = new CompletableFuture<>();
        client.engine()
                .parts()
                .copyReads()
                .read(
                        copy,
                        Crowd.KEY,
                        false,
                        Crowd.TIMEOUT_NS,
                        NearReader.handler(get::complete, get::completeExceptionally));
        crowd.await(get);
        crowd.run(6 * Crowd.SECOND_NS);

        final Env env = client.calls(1).env();
        assertFalse(copy.isFresh(env.nowNs(), env.wallMs()));
    }

    @Test
    void shouldEndAllSpansWhenTheRosterChanges() {
        crowd.await(plain.get());
        replaceStore(2);

        assertStaleInTime();
    }

    @Test
    void shouldServeAFrozenCopyOnlyWithinItsStalenessWhenNothingReplacesIt() {
        final NearReader reader = freezingReader();
        put();
        crowd.run(20 * MS);
        assertTrue(reader.isFresh());

        // A second notice must not make it younger.
        crowd.run(STALENESS_NS / 2);
        put();
        crowd.run(STALENESS_NS / 2 - 25 * MS);
        assertFalse(reader.isFresh());
    }

    @Test
    void shouldFreezeAtTheFormerQuestionWhenANoticeIsLate() {
        final NearReader reader = freezingReader();
        cut(1, 0);
        client.process().pause();
        crowd.run(STALENESS_NS / 2);
        put();
        crowd.run(STALENESS_NS);
        // Node 0 answers first, and has nothing to tell.
        route(0, 1).setDistance(150 * MS);
        route(0, 2).setDistance(150 * MS);
        client.process().resume();
        crowd.run(200 * MS);

        assertFalse(reader.isFresh());
    }

    @Test
    void shouldEndAFrozenCopyWhenItsOwnClientWrites() {
        final NearReader reader = freezingReader();
        put();
        crowd.await(NearReader.write(client, OperationKind.PUT, Crowd.KEY));

        assertFalse(reader.isFresh());
    }

    @Test
    void shouldShareOneGetWhenManyWatchOneKey() {
        final List<Version> seen = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            NearReader.watch(client, Crowd.KEY, false, state -> seen.add(state.version()));
        }
        crowd.run(Crowd.SECOND_NS);
        seen.clear();
        final long gets = crowd.count(0, Counter.GETS);

        final Version version = put();
        crowd.run(50 * MS);

        assertEquals(Collections.nCopies(50, version), seen);
        assertEquals(gets + 1, crowd.count(0, Counter.GETS));
    }

    /** Only its witnesses keep its copy. */
    private NearReader freezingReader() {
        client.engine().parts().feeds().unsubscribe(feed);
        final NearReader reader = new NearReader(
                client, NearReader.subscribe(client, new Staleness(STALENESS_NS, true)), Crowd.KEY, false);
        crowd.run(100 * MS);
        crowd.await(reader.get());
        crowd.run(2 * STALENESS_NS);
        return reader;
    }

    private void replaceStore(final int node) {
        crowd.cluster.peerNetwork().routes().forEach(route -> route.cut(true, true, -1));
        crowd.cluster.nodes().get(node).lose(0);
        crowd.run(10 * Crowd.SECOND_NS);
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
