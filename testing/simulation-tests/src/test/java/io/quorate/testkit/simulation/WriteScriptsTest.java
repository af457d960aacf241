package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClientBuilder;
import io.quorate.engine.Replication;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.error.ClockSkewException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.FakeReplica;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Which version a put takes, from what it has read. */
@ExtendWith(QuietLogs.class)
final class WriteScriptsTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration AHEAD = Duration.ofSeconds(5);

    @Test
    void shouldStoreAboveTheNewestVersionWhenAMajorityHasAnswered() {
        try (ScriptedClient scripted = start(options -> options.readQuorum(1).writeQuorum(3))) {
            final Version newest = ahead(scripted, AHEAD);
            assertWaits(scripted.client.async().put("k", "v"));

            tell(scripted, 0, "k", 0, Version.NONE, Duration.ZERO);
            assertEquals(List.of(), stored(scripted, "k"));
            tell(scripted, 1, "k", 0, newest, Duration.ZERO);

            assertTrue(stored(scripted, "k").get(0).compareTo(newest) > 0);
        }
    }

    @Test
    void shouldStoreAtOnceOnlyWhenReadingFirstIsNotWanted() {
        assertOrder(WriteOrder.REAL_TIME, UnaryOperator.identity());
        assertOrder(WriteOrder.CLOCK, options -> options.writeOrder(WriteOrder.CLOCK));
        assertOrder(WriteOrder.CLOCK, options -> options.consistency(Consistency.EVENTUAL));
        assertFalse(new CurrentReplication(new Replication(RingConfig.DEFAULT, 3, 1, Consistency.QUORUM), null)
                .readsFirst(3));
        assertOrder(WriteOrder.REAL_TIME, options -> options.consistency(Consistency.EVENTUAL)
                .writeOrder(WriteOrder.REAL_TIME));
    }

    private static void assertOrder(final WriteOrder order, final UnaryOperator<QuorateClientBuilder> options) {
        try (ScriptedClient scripted = start(options)) {
            assertWaits(scripted.client.async().put("k", "v"));

            assertEquals(order, scripted.client.writeOrder());
            assertEquals(
                    order == WriteOrder.CLOCK ? 1 : 0, stored(scripted, "k").size());
        }
    }

    @Test
    void shouldReadTheValueWhenAReplicaCannotSendOnlyTheVersion() {
        final long capabilities = Capabilities.QUORATE_NODE & ~Capabilities.READ_VERSION;
        try (ScriptedClient scripted = new ScriptedClient(3, replica -> 0, UnaryOperator.identity(), capabilities)) {
            assertWaits(scripted.client.async().put("k", "v"));

            assertEquals(
                    ReplicaRequest.READ, scripted.sends(0, "k").get(0).request().kind());
        }
    }

    @Test
    void shouldKeepTheOrderOfCallsWhenTheLaterReadEndsFirst() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version newest = ahead(scripted, AHEAD);
            assertWaits(scripted.client.async().put("k", "first"));
            assertWaits(scripted.client.async().put("k", "second"));

            tellMajority(scripted, "k", 1, newest, Duration.ZERO);
            tellMajority(scripted, "k", 0, newest, Duration.ZERO);

            final Version second = stored(scripted, "k").get(0);
            final Version first = stored(scripted, "k").get(1);
            assertTrue(newest.compareTo(first) < 0 && first.compareTo(second) < 0);
        }
    }

    @Test
    void shouldKeepTheOrderOfCallsWhenOnlyTheEarlierHasReadAVersionThatTheClockDoesNotFollow() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            assertWaits(scripted.client.async().put("k", "first"));
            assertWaits(scripted.client.async().put("k", "second"));

            tellMajority(scripted, "k", 0, ahead(scripted, HOUR), HOUR);
            acknowledge(scripted, ReplicaReply.STORED);
            tellMajority(scripted, "k", 1, Version.NONE, HOUR);

            assertTrue(
                    stored(scripted, "k").get(0).compareTo(stored(scripted, "k").get(1)) < 0);
        }
    }

    @Test
    void shouldKeepTheOrderOfCallsWhenTheWriteThatGaveThemTheirVersionsIsCancelled() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version newest = ahead(scripted, HOUR);
            assertWaits(scripted.client.async().put("k", "first"));
            assertWaits(scripted.client.async().put("k", "second"));
            final CompletableFuture<?> cancelled = scripted.client.async().put("k", "third");
            tellMajority(scripted, "k", 2, newest, HOUR);
            cancelled.cancel(false);
            assertWaits(scripted.client.async().put("k", "last"));

            tellMajority(scripted, "k", 1, newest, HOUR);
            tellMajority(scripted, "k", 4, newest, HOUR);

            assertTrue(
                    stored(scripted, "k").get(1).compareTo(stored(scripted, "k").get(2)) < 0);
        }
    }

    @Test
    void shouldKeepItsClockWhenAVersionIsTooFarAheadOnlyOfTheNodes() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Duration behind = Duration.ofSeconds(-9);
            assertWaits(scripted.client.async().put("k", "v"));
            assertWaits(scripted.client.async().put("other", "v"));

            tellMajority(scripted, "k", 0, ahead(scripted, Duration.ofSeconds(9)), behind);
            tellMajority(scripted, "other", 0, Version.NONE, behind);

            assertEquals(1, stored(scripted, "other").size());
        }
    }

    @Test
    void shouldNameNoVersionToPurgeWhenTheNodesAreBehind() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final CompletableFuture<?> put = scripted.client.async().put("k", "v");

            tellMajority(scripted, "k", 0, ahead(scripted, Duration.ZERO), HOUR.negated());

            assertNull(assertInstanceOf(ClockSkewException.class, errorOf(put)).futureVersion());
        }
    }

    @Test
    void shouldKeepTheVersionAndReadNothingWhenAWriteIsResumed() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version version = ahead(scripted, HOUR.negated());

            assertWaits(scripted.client.async().resume("k", "v", version, CallOptions.DEFAULT));

            assertEquals(List.of(version), stored(scripted, "k"));
        }
    }

    @Test
    void shouldWriteUnderVersionsOfTheirOwnWhenItsClockIsFarBehind() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version newest = ahead(scripted, HOUR);
            assertWaits(scripted.client.async().put("a", "v"));
            assertWaits(scripted.client.async().put("b", "v"));

            tellMajority(scripted, "a", 0, newest, HOUR);
            tellMajority(scripted, "b", 0, newest, HOUR);

            assertEquals(1, stored(scripted, "a").size());
            assertTrue(stored(scripted, "a").get(0).compareTo(newest) > 0);
            assertNotEquals(stored(scripted, "a"), stored(scripted, "b"));
        }
    }

    @Test
    void shouldFailAsNotAppliedAndNameTheVersionWhenThatIsFromTheFuture() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version future = ahead(scripted, HOUR);
            final CompletableFuture<?> put = scripted.client.async().put("k", "v");

            tellMajority(scripted, "k", 0, future, Duration.ZERO);

            final ClockSkewException error = assertInstanceOf(ClockSkewException.class, errorOf(put));
            assertEquals(Outcome.NOT_APPLIED, error.outcome());
            assertEquals(future, error.futureVersion());
            assertNull(error.version());
            assertEquals(List.of(), stored(scripted, "k"));
        }
    }

    @Test
    void shouldStoreWhenOnlyTheAgeOfTheRepliesMakesItsClockSeemTooFarAhead() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Duration pause = Duration.ofMillis(20);
            final Duration reported =
                    Duration.ofMillis(-HybridLogicalClock.DEFAULT_MAX_AHEAD_MS).minus(pause.dividedBy(2));
            assertWaits(scripted.client.async().put("k", "v"));
            scripted.env.advance(pause);

            tellMajority(scripted, "k", 0, Version.NONE, reported);

            assertEquals(1, stored(scripted, "k").size());
        }
    }

    @Test
    void shouldKeepItsClockForOtherKeysWhenOneNodeVouchesForAVersionFromTheFuture() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            assertWaits(scripted.client.async().put("k", "v"));
            assertWaits(scripted.client.async().put("other", "v"));

            tellMajority(scripted, "k", 0, ahead(scripted, HOUR), HOUR);
            tellMajority(scripted, "other", 0, Version.NONE, Duration.ZERO);

            assertEquals(1, stored(scripted, "other").size());
            assertTrue(stored(scripted, "other").get(0).compareTo(ahead(scripted, AHEAD)) < 0);
        }
    }

    @Test
    void shouldBeNotAppliedWhenItEndsInItsFirstPhase() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final CompletableFuture<?> put = scripted.client.async().put("k", "v");
            assertWaits(scripted.client.async().putAll(Map.of("a", "v", "b", "v")));

            scripted.env.advance(Duration.ofSeconds(3));

            assertEquals(Outcome.NOT_APPLIED, errorOf(put).outcome());
            assertEquals(
                    3,
                    scripted.events.stream()
                            .filter("failure NOT_APPLIED"::equals)
                            .count());
        }
    }

    @Test
    void shouldNotStampAgainWhenReplicasKeepANewerVersion() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final CompletableFuture<?> put = scripted.client.async().put("k", "v");
            tellMajority(scripted, "k", 0, Version.NONE, Duration.ZERO);

            acknowledge(scripted, ReplicaReply.KEPT_NEWER);

            assertTrue(put.isDone());
            assertEquals(1, stored(scripted, "k").size());
        }
    }

    @Test
    void shouldReportFullNodesWhenTheyHaveAnsweredTheRead() {
        try (ScriptedClient scripted = start(options -> options.maxRetries(0))) {
            final CompletableFuture<?> put = scripted.client.async().put("k", "v");
            tellMajority(scripted, "k", 0, Version.NONE, Duration.ZERO);
            tell(scripted, 2, "k", 0, Version.NONE, Duration.ZERO);

            for (final FakeReplica replica : scripted.replicas) {
                replica.openSends()
                        .forEach(sent -> replica.fail(
                                sent, ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "full"));
            }

            assertInstanceOf(OverloadedException.class, errorOf(put));
        }
    }

    @Test
    void shouldReadAsAPutDoesWhenItMakesANewVersion() {
        try (ScriptedClient scripted = start(options -> options.readQuorum(1).writeQuorum(3))) {
            final Version newest = ahead(scripted, AHEAD);
            final CompletableFuture<Version> version = scripted.client.async().newVersion("k");

            tell(scripted, 0, "k", 0, Version.NONE, Duration.ZERO);
            assertFalse(version.isDone());
            tell(scripted, 1, "k", 0, newest, Duration.ZERO);
            tell(scripted, 2, "k", 0, newest, Duration.ZERO);
            acknowledge(scripted, ReplicaReply.STORED);

            assertTrue(version.getNow(Version.NONE).compareTo(newest) > 0);
        }
    }

    @Test
    void shouldReadAllVersionsAndThenStoreAllWhenItIsABatch() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            final Version newest = ahead(scripted, HOUR);
            final CompletableFuture<?> batch = scripted.client.async().putAll(Map.of("a", "v", "b", "v"));

            tellMajority(scripted, "a", 0, newest, HOUR);
            tell(scripted, 0, "b", 0, Version.NONE, HOUR);
            assertEquals(List.of(), stored(scripted, "a"));
            tell(scripted, 1, "b", 0, newest, HOUR);
            acknowledge(scripted, ReplicaReply.STORED);

            assertTrue(batch.isDone());
            assertTrue(stored(scripted, "a").get(0).compareTo(newest) > 0);
            assertTrue(stored(scripted, "b").get(0).compareTo(newest) > 0);
            assertEquals(12, scripted.client.metrics().value(Counter.SENDS));
        }
    }

    @Test
    void shouldStoreTheOtherKeysOfABatchSoonWhenOneVersionIsLate() {
        try (ScriptedClient scripted = start(UnaryOperator.identity())) {
            assertWaits(scripted.client.async().putAll(Map.of("a", "v", "b", "v")));
            tellMajority(scripted, "a", 0, Version.NONE, Duration.ZERO);
            tell(scripted, 0, "b", 0, Version.NONE, Duration.ZERO);

            scripted.env.advance(Duration.ofMillis(30));

            assertEquals(1, stored(scripted, "a").size());
            assertEquals(List.of(), stored(scripted, "b"));
            tell(scripted, 1, "b", 0, ahead(scripted, AHEAD), Duration.ZERO);
            assertEquals(2, scripted.sends(0, "b").size(), "its reads go on");
        }
    }

    private static ScriptedClient start(final UnaryOperator<QuorateClientBuilder> options) {
        return new ScriptedClient(3, replica -> 0, options);
    }

    private static Version ahead(final ScriptedClient scripted, final Duration time) {
        return new Version(HybridLogicalClock.of(scripted.env.wallMs() + time.toMillis(), 7), 9);
    }

    private static void tellMajority(
            final ScriptedClient scripted,
            final String key,
            final int read,
            final Version held,
            final Duration nodeAhead) {
        tell(scripted, 0, key, read, held, nodeAhead);
        tell(scripted, 1, key, read, held, nodeAhead);
    }

    /** Answers the n-th request for a key. */
    private static void tell(
            final ScriptedClient scripted,
            final int replica,
            final String key,
            final int read,
            final Version held,
            final Duration nodeAhead) {
        final FakeReplica.Sent sent = scripted.sends(replica, key).get(read);
        assertNotEquals(ReplicaRequest.STORE, sent.request().kind());
        final int result = held.equals(Version.NONE) ? ReplicaReply.ABSENT : ReplicaReply.VALUE;
        final long nodeWallMs = scripted.env.wallMs() + nodeAhead.toMillis();
        final TestReply reply = new TestReply(
                result,
                held,
                0,
                0,
                0,
                nodeWallMs,
                ReplicaReply.PREVIOUS_UNKNOWN,
                Version.NONE,
                ByteBuffer.allocate(0),
                0,
                0);
        scripted.replicas.get(replica).reply(sent, reply);
    }

    private static void acknowledge(final ScriptedClient scripted, final int result) {
        for (final FakeReplica replica : scripted.replicas) {
            for (final FakeReplica.Sent sent : replica.openSends()) {
                if (sent.request().kind() == ReplicaRequest.STORE
                        || sent.request().kind() == ReplicaRequest.REPAIR) {
                    final Version held = result == ReplicaReply.STORED ? versionOf(sent) : ahead(scripted, AHEAD);
                    replica.reply(sent, TestReply.of(result, held, new byte[0]));
                }
            }
        }
    }

    /** The versions that were sent for a key, in the order of the sends. */
    private static List<Version> stored(final ScriptedClient scripted, final String key) {
        return scripted.sends(0, key).stream()
                .filter(sent -> sent.request().kind() == ReplicaRequest.STORE)
                .map(WriteScriptsTest::versionOf)
                .toList();
    }

    private static Version versionOf(final FakeReplica.Sent sent) {
        return new Version(sent.request().timestamp(), sent.request().writerId());
    }

    private static void assertWaits(final CompletableFuture<?> call) {
        assertFalse(call.isDone());
    }

    private static QuorateException errorOf(final CompletableFuture<?> call) {
        return assertInstanceOf(
                QuorateException.class, call.handle((result, error) -> error).getNow(null));
    }
}
