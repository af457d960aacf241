package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.PutResult;
import io.quorate.QuorateClientBuilder;
import io.quorate.metrics.Counter;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.testkit.internal.FakeReplica;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a batch does with time, limits and cancellation, and with replicas that are out or share a store. */
@ExtendWith(QuietLogs.class)
final class BatchScriptsTest {

    private static final Duration SOON = Duration.ofMillis(30);

    /** So that a batch begins with its stores. {@link WriteScriptsTest} has the phase before them. */
    private static QuorateClientBuilder inClockOrder(final QuorateClientBuilder options) {
        return options.writeOrder(WriteOrder.CLOCK);
    }

    @Test
    void shouldGiveOneVoteWhenTwoMembersHaveOneStore() {
        try (ScriptedClient scripted =
                new ScriptedClient(3, replica -> replica == 2 ? 2 : 1, BatchScriptsTest::inClockOrder)) {
            final CompletableFuture<?> batch = putAll(scripted, 2);
            for (final FakeReplica replica : scripted.replicas.subList(0, 2)) {
                replica.openSends()
                        .forEach(sent -> replica.reply(sent, stored(sent).withIncarnation(0, 1)));
            }

            assertFalse(batch.isDone());
        }
    }

    @Test
    void shouldCountNoOldAckWhenARosterChangesBeforeTheHandOver() {
        try (ScriptedClient scripted = start()) {
            final CompletableFuture<?> batch = putAll(scripted, 2);
            final FakeReplica lost = scripted.replicas.get(0);
            final FakeReplica fenced = scripted.replicas.get(1);
            lost.openSends().forEach(sent -> lost.reply(sent, stored(sent)));
            scripted.tell(1, scripted.ring.withRoster(new Roster(2, Standing.VOTES, "", 1, List.of())), 0);
            fenced.fail(
                    scripted.sends(1, "0").get(0),
                    ReplicaListener.STALE_EPOCH,
                    ReplicaListener.CODE_STALE_ROSTER,
                    "stale");
            scripted.env.advance(SOON);
            fenced.fail(
                    scripted.sends(1, "1").get(0), ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "busy");
            scripted.env.advance(Duration.ofMillis(200));
            fenced.openSends().forEach(sent -> fenced.reply(sent, stored(sent)));

            assertFalse(scripted.events.contains("success"));
            acknowledge(scripted, 2);
            assertTrue(batch.isDone());
        }
    }

    @Test
    void shouldFreeTheOtherKeysSoonAndSendNothingTwiceWhenOneIsSlow() {
        try (ScriptedClient scripted = start()) {
            final CompletableFuture<?> batch = putAll(scripted, 10);
            acknowledge(scripted, 9);
            scripted.env.advance(SOON);

            assertEquals(1, scripted.client.metrics().gauges().inFlight());
            acknowledge(scripted, 1);
            assertTrue(batch.isDone());
            assertEquals(30, scripted.client.metrics().value(Counter.SENDS));
        }
    }

    @Test
    void shouldKeepAllKeysInTheirChunkWhenAReplicaIsDown() {
        try (ScriptedClient scripted = start()) {
            scripted.replicas.get(2).refuseDials("down");
            scripted.replicas.get(2).disconnect();
            scripted.env.advance(Duration.ofSeconds(10));
            final CompletableFuture<?> batch = putAll(scripted, 10);
            acknowledge(scripted, 9);

            assertEquals(10, scripted.client.metrics().gauges().inFlight(), "keys of a chunk end together");
            acknowledge(scripted, 1);
            assertTrue(batch.isDone());
        }
    }

    @Test
    void shouldRetrySoonWhenAHealthyReplicaIsOverloaded() {
        try (ScriptedClient scripted = start()) {
            final CompletableFuture<?> batch = putAll(scripted, 2);
            final FakeReplica busy = scripted.replicas.get(0);
            busy.openSends()
                    .forEach(sent ->
                            busy.fail(sent, ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "busy"));
            scripted.env.advance(Duration.ofMillis(200));
            acknowledge(scripted, 2);

            assertTrue(batch.isDone());
        }
    }

    @Test
    void shouldKeepWhatHasAgreedAndDoubtTheRestWhenACallbackCancels() {
        try (ScriptedClient scripted = start()) {
            final CompletableFuture<?> single = scripted.client.async().put("single", "v");
            final CompletableFuture<?> batch = putAll(scripted, 3);
            final CompletableFuture<Boolean> cancel = single.thenApply(result -> batch.cancel(false));
            for (final String key : List.of("0", "single")) {
                for (int replica = 0; replica < 2; replica++) {
                    final FakeReplica.Sent sent = scripted.sends(replica, key).get(0);
                    scripted.replicas.get(replica).reply(sent, stored(sent));
                }
            }

            assertTrue(cancel.getNow(false));
            assertEquals(2, Collections.frequency(scripted.events, "success"));
            assertEquals(2, Collections.frequency(scripted.events, "failure INDETERMINATE"));
            assertEquals(0, scripted.client.metrics().gauges().inFlightBytes());
        }
    }

    @Test
    void shouldSendNoMoreThanTheWindowWhenBatchesPileUp() {
        try (ScriptedClient scripted = start()) {
            final List<CompletableFuture<Map<String, KeyResult<PutResult>>>> batches =
                    Stream.generate(() -> putAll(scripted, 100)).limit(12).toList();
            assertEquals(1_000, scripted.replicas.get(0).openSends().size());

            acknowledge(scripted, 100);
            assertEquals(3 * 1_100, scripted.client.metrics().value(Counter.SENDS));

            assertTrue(batches.get(11).cancel(false));
            assertEquals(100, Collections.frequency(scripted.events, "failure NOT_APPLIED"));
        }
    }

    @Test
    void shouldRefuseANewBatchButFinishAnAdmittedOneWhenTheClientIsFull() {
        try (ScriptedClient scripted = new ScriptedClient(
                3, replica -> 0, builder -> inClockOrder(builder).maxInFlight(15))) {
            final CompletableFuture<?> both = CompletableFuture.allOf(putAll(scripted, 10), putAll(scripted, 10));
            assertTrue(putAll(scripted, 3).isDone());
            acknowledge(scripted, 15);
            assertFalse(both.isDone());
            acknowledge(scripted, 5);

            assertTrue(both.isDone());
            assertEquals(3, scripted.client.metrics().value(Counter.FAILED_OVERLOADED));
        }
    }

    @Test
    void shouldBoundAndEndItsLingeringWhenAReplicaIsSilent() {
        try (ScriptedClient scripted = new ScriptedClient(
                3, replica -> 0, builder -> inClockOrder(builder).maxLingering(25))) {
            for (int i = 0; i < 5; i++) {
                final CompletableFuture<?> batch = putAll(scripted, 10);
                acknowledge(scripted, 10);
                assertTrue(batch.isDone());
            }
            assertEquals(20, scripted.client.metrics().gauges().lingering());

            scripted.env.advance(Duration.ofSeconds(1));
            assertEquals(0, scripted.client.metrics().gauges().lingering());
            assertEquals(1, scripted.client.metrics().value(Counter.NODES_SICK));
        }
    }

    @Test
    void shouldShareAnErrorWhenVeryManyKeysWereNotStarted() {
        try (ScriptedClient scripted = start()) {
            final CompletableFuture<Map<String, KeyResult<GetResult>>> batch =
                    scripted.client.async().getAll(entries(5_000).keySet(), CallOptions.DEFAULT.withTimeout(SOON));
            scripted.env.advance(SOON);

            final Map<String, KeyResult<GetResult>> results = batch.getNow(Map.of());
            assertTrue(results.get("500").error().getMessage().contains("\"500\" was not started"));
            assertSame(results.get("4998").error(), results.get("4999").error());
        }
    }

    private static ScriptedClient start() {
        return new ScriptedClient(3, replica -> 0, BatchScriptsTest::inClockOrder);
    }

    private static Map<String, String> entries(final int count) {
        final Map<String, String> entries = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> entries.put(String.valueOf(i), "v"));
        return entries;
    }

    private static CompletableFuture<Map<String, KeyResult<PutResult>>> putAll(
            final ScriptedClient scripted, final int count) {
        return scripted.client.async().putAll(entries(count), CallOptions.DEFAULT);
    }

    /** The first two replicas answer their oldest sends. */
    private static void acknowledge(final ScriptedClient scripted, final int count) {
        for (final FakeReplica replica : scripted.replicas.subList(0, 2)) {
            replica.openSends().stream().limit(count).forEach(sent -> replica.reply(sent, stored(sent)));
        }
    }

    private static TestReply stored(final FakeReplica.Sent sent) {
        return TestReply.of(ReplicaReply.STORED, sent.request().version());
    }
}
