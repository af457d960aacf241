package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.Counter;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bursts and overloaded nodes, with default options in virtual time. */
class OverloadTest {

    private static final int WINDOW = 1_024;
    private static final long SEED = 45;

    private final Rig rig = new Rig().reliable().silent();

    @AfterEach
    void close() {
        rig.close();
    }

    private static void acknowledge(final FakePeer.Sent sent) {
        sent.replyIfOpen(stored(sent.timestamp, sent.writerId));
    }

    private List<Outcome> burst(final int count) {
        return IntStream.range(0, count).mapToObj(i -> rig.put("k" + i, "v")).toList();
    }

    private static void assertNotApplied(final Outcome outcome) {
        assertEquals(
                io.quorate.error.Outcome.NOT_APPLIED,
                outcome.failure(QuorateException.class).outcome());
    }

    @ParameterizedTest
    @CsvSource({"1.0, 0", "0.9, 0", "0.5, 0", "0.3, 0", "0, 700", "0.5, 700", "1.0, 300"})
    @Tag("slow")
    @Tag("full")
    void shouldNotMultiplyTheLoadWhenNodesAreOverloadedForTwentySeconds(final double refusedShare, final long delayMs) {
        record Received(FakePeer.Sent sent, long dueNs) {}
        final Random random = new Random(SEED);
        final List<Received> received = new ArrayList<>();
        rig.start()
                .replicas(KEY)
                .forEach(
                        peer -> peer.answer = sent -> received.add(new Received(sent, rig.env.nowNs() + delayMs * MS)));
        int firstSends = 0;
        int answered = 0;

        for (int ms = 0; ms < 20_000; ms += 20) {
            firstSends += 3 * burst(200 - rig.gauges().inFlight()).size();
            rig.env.advance(20 * MS);
            while (answered < received.size() && received.get(answered).dueNs() <= rig.env.nowNs()) {
                final FakePeer.Sent sent = received.get(answered++).sent();
                if (random.nextDouble() < refusedShare) {
                    sent.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "busy");
                } else {
                    acknowledge(sent);
                }
            }
        }

        final String result = "seed " + SEED + ": " + received.size() + " requests for " + firstSends + " first sends";
        System.out.println(result);
        assertTrue(received.size() <= 1.3 * firstSends, result);
    }

    @Test
    void shouldBlameTheClusterWhenCallsAreNotSent() {
        rig.start();
        final List<Outcome> puts = burst(10_001);
        final String refused =
                puts.get(10_000).failure(OverloadedException.class).getMessage();
        rig.env.advance(rig.timing().requestTimeoutNs());

        for (final String message : List.of(
                refused, puts.get(WINDOW).failure(QuorumNotMetException.class).getMessage())) {
            assertTrue(message.contains("the cluster is overloaded") && !message.contains("raise"), message);
        }
        assertEquals(puts.size() - WINDOW, rig.count(Counter.NOT_SENT));
    }

    @Test
    void shouldLogOnlyItsStartAndItsEndWhenCallsAreNotSent() {
        final List<String> lines = new ArrayList<>();
        final Logger log = Logger.getLogger("io.quorate.overload");
        log.setLevel(Level.INFO);
        log.setFilter(line -> !lines.add(line.getLevel() + " " + line.getMessage()));
        try {
            rig.start();
            for (int i = 0; i < 2; i++) {
                burst(WINDOW + 5);
                rig.env.advance(3_000 * MS);
            }
            rig.env.advance(10_000 * MS);
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }

        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).startsWith("WARNING the cluster is overloaded"), lines::toString);
        assertEquals("INFO the overload has ended: 10 operations were not sent within 4 s", lines.get(1));
    }

    @Test
    void shouldLeaveNothingInDoubtWhenABurstIsTooLargeForItsTimeout() {
        final List<FakePeer> peers = rig.start().replicas(KEY);
        final List<Outcome> puts = burst(10_000);
        final Set<String> stored = new HashSet<>();

        for (int ms = 0; ms < 2_500; ms += 10) {
            for (int node = 0; node < peers.size(); node++) {
                // The nodes differ in speed.
                for (int i = 0; i < 20 + 10 * node && !peers.get(node).pending.isEmpty(); i++) {
                    final FakePeer.Sent sent = peers.get(node).next();
                    stored.add(sent.key);
                    acknowledge(sent);
                }
            }
            rig.env.advance(10 * MS);
        }

        assertTrue(stored.size() > 5_000 && stored.size() < puts.size(), "stored: " + stored.size());
        puts.subList(0, stored.size()).forEach(Outcome::assertOk);
        puts.subList(stored.size(), puts.size()).forEach(OverloadTest::assertNotApplied);
    }

    @Test
    void shouldSendNothingWhenAQueuedOperationIsCancelledOrClosed() {
        final List<FakePeer> peers = rig.start().replicas(KEY);
        final List<Outcome> puts = burst(WINDOW + 3);

        rig.engine().cancel(puts.get(WINDOW).name);
        peers.forEach(peer -> acknowledge(peer.next()));

        assertEquals("k" + (WINDOW + 1), List.copyOf(peers.get(0).pending).get(WINDOW - 1).key);
        assertNotApplied(puts.get(WINDOW));
        rig.engine().close(0);
        assertNotApplied(puts.get(WINDOW + 2));
    }

    @Test
    void shouldServeOtherKeysWhenThoseWithoutAQuorumFillTheWindow() {
        final List<FakePeer> silent =
                rig.seeds("a:1", "b:1", "c:1", "d:1", "e:1", "f:1").start().replicas(KEY);
        silent.forEach(peer -> peer.ring = null);
        final String other = IntStream.range(0, 1_000)
                .mapToObj(i -> "k" + i)
                .filter(key -> rig.replicas(key).stream().noneMatch(silent::contains))
                .findFirst()
                .orElseThrow();
        rig.replicas(other).forEach(peer -> peer.answer = OverloadTest::acknowledge);
        IntStream.range(0, 2 * WINDOW).forEach(i -> rig.put(KEY, "v"));
        final Outcome early = rig.put(other, "v");
        early.assertUndecided();

        rig.env.advance(rig.timing().attemptTimeoutNs());

        early.assertOk();
        rig.put(other, "v").assertOk();
    }

    @Test
    void shouldServeGetsWhenPutsThatNeedASilentNodeFillTheWindow() {
        final List<FakePeer> peers = rig.quorums(1, 3).start().replicas(KEY);
        peers.get(2).ring = null;
        peers.subList(0, 2).forEach(peer -> peer.answer = OverloadTest::acknowledge);
        burst(WINDOW);
        rig.env.advance(rig.timing().attemptTimeoutNs());
        peers.subList(0, 2).forEach(peer -> peer.answer = sent -> sent.reply(absent()));

        rig.get(KEY).assertOk();
    }

    @Test
    void shouldNotSendTheRestWhenABurstIsCancelledInOrder() {
        rig.start();
        final List<Outcome> puts = burst(WINDOW + 10);

        puts.forEach(put -> rig.engine().cancel(put.name));

        puts.subList(WINDOW, puts.size()).forEach(OverloadTest::assertNotApplied);
        rig.env.advance(2 * rig.timing().attemptTimeoutNs());
        rig.replicas(KEY).forEach(peer -> peer.answer = OverloadTest::acknowledge);
        rig.put(KEY, "v").assertOk();
    }

    @Test
    void shouldKeepWaitingWhenAPauseOutlastsTheConnectionAndADial() {
        final List<FakePeer> peers = rig.start().replicas(KEY);
        final Outcome put = rig.begin(QuorumEngine.PUT, KEY, "v", false, 30_000 * MS);
        peers.forEach(peer -> peer.dial = FakePeer.Dial.IGNORE);
        for (final String cause : List.of("no sign of life", "no answer to the handshake")) {
            peers.forEach(peer -> peer.breakDown(cause));
            rig.env.advance(3_000 * MS);
        }

        peers.forEach(peer -> peer.answer = OverloadTest::acknowledge);
        peers.forEach(FakePeer::comeUp);
        rig.env.advance(rig.timing().backoffCapNs());

        put.assertOk();
    }

    @Test
    void shouldFailNothingWhenAllConnectionsBreakOnce() {
        final List<FakePeer> peers = rig.start().replicas(KEY);
        final List<Outcome> puts = burst(1_000);
        for (final FakePeer peer : peers) {
            peer.breakDown("reset");
            peer.answer = OverloadTest::acknowledge;
        }

        rig.env.advance(1_000 * MS);

        puts.forEach(Outcome::assertOk);
    }
}
