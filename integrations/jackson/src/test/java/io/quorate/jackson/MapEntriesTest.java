package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AsyncAtomicMap;
import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.Codec;
import io.quorate.MapEntry;
import io.quorate.MapResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.ScanOptions;
import io.quorate.error.UndecodableValueException;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What typed maps offer for a migration: scans, versions, and conditions. */
final class MapEntriesTest {
    record Order(int cents) {}

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.client();
    private final AtomicMap<Order> orders = client.atomic().map("orders", JacksonCodec.of(Order.class));

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldShowTheOthersWhenOneRecordCannotBeDecoded() {
        orders.put("good", new Order(1));
        client.atomic().put("orders/bad", "no JSON");
        client.atomic().put("orders2/other", "no JSON");

        final Map<String, MapEntry<Order>> scanned =
                orders.entries().collect(Collectors.toMap(MapEntry::key, entry -> entry));

        for (final Map<String, MapEntry<Order>> found :
                List.of(scanned, orders.getEntries(List.of("good", "bad", "absent")))) {
            assertEquals(Set.of("good", "bad"), found.keySet());
            assertEquals(new Order(1), found.get("good").value());
            assertThrows(UndecodableValueException.class, found.get("bad")::value);
        }
        assertTrue(orders.delete("bad", scanned.get("bad").version()).applied());
        assertEquals(List.of("good"), orders.keys().toList());
    }

    @Test
    void shouldLeaveVersionAndExpiryAloneWhenTheConditionOfAnUpdateFails() {
        final AtomicKeys keys = client.atomic().withTtl(Duration.ofHours(1));
        final AtomicMap<Order> renewing = keys.map("orders", JacksonCodec.of(Order.class));
        orders.put("1", new Order(1));
        final Version read = orders.getEntry("1").orElseThrow().version();

        assertFalse(
                renewing.updateIf("1", order -> order.cents > 1, order -> null).applied());
        assertFalse(keys.async()
                .map("orders", JacksonCodec.of(Order.class))
                .updateIf("1", Objects::isNull, order -> null)
                .join()
                .applied());
        assertFalse(keys.updateIf("orders/1", String::isEmpty, text -> null).applied());
        assertFalse(keys.async()
                .updateIf(Codec.TEXT.encode("orders/1"), Objects::isNull, bytes -> null)
                .join()
                .applied());
        assertFalse(renewing.updateIf("absent", Objects::nonNull, order -> new Order(1))
                .applied());

        assertEquals(List.of("1"), orders.keys().toList());
        assertNull(keys.get("orders/1").expiresAt());
        assertTrue(orders.replace("1", new Order(2), read).applied());
    }

    @Test
    void shouldReplaceOnlyTheExpectedVersionWhenAnotherClientRewritesTheSameBytes() {
        try (QuorateClient other = cluster.client()) {
            final AtomicMap<Order> others = other.atomic().map("orders", JacksonCodec.of(Order.class));
            orders.put("1", new Order(1));
            final CompletableFuture<Void> rival = CompletableFuture.runAsync(
                    () -> IntStream.range(0, 1_000).forEach(i -> others.update("1", order -> order)));

            while (!rival.isDone()) {
                final Version read = orders.getEntry("1").orElseThrow().version();
                final MapResult<Order> result = orders.replace("1", new Order(1), read);
                assertEquals(
                        result.applied(),
                        read.equals(result.previous().orElseThrow().version()));
            }
            rival.join();
        }
    }

    @Test
    void shouldUpdateAsUsualWhenTheConditionHolds() {
        assertTrue(orders.updateIf("1", Objects::isNull, order -> new Order(1)).applied());
        assertEquals(
                new Order(2),
                orders.updateIf("1", order -> order.cents == 1, order -> new Order(2))
                        .entry()
                        .orElseThrow()
                        .value());
        assertTrue(client.atomic()
                .updateIf("orders/1", text -> text.contains("2"), text -> null)
                .applied());
        assertEquals(Optional.empty(), orders.get("1"));
    }

    @Test
    void shouldRunTheCodecOnEachCallersThreadWhenBlockingCallsUpdateALargeValue() {
        final AtomicMap<String> texts = client.atomic().map("texts", Codec.TEXT);
        texts.put("1", "x".repeat(5_000));

        IntStream.range(0, 200).parallel().forEach(i -> {
            final Thread caller = Thread.currentThread();
            texts.update("1", text -> {
                assertEquals(caller, Thread.currentThread());
                return text + "x";
            });
        });

        assertEquals(5_200, texts.get("1").orElseThrow().length());
    }

    @Test
    void shouldKeepUnknownPropertiesAndRefuseAnOldVersionWhenItReplaces() {
        client.atomic().put("orders/1", "{\"cents\":1,\"note\":\"newer\"}");
        final Version read = orders.getEntry("1").orElseThrow().version();

        assertTrue(orders.replace("1", new Order(2), read).applied());
        final MapResult<Order> late = orders.replace("1", new Order(3), read);

        assertFalse(late.applied());
        assertEquals(new Order(2), late.entry().orElseThrow().value());
        assertFalse(orders.delete("1", read).applied());
        assertEquals(
                "{\"cents\":2,\"note\":\"newer\"}",
                client.atomic().get("orders/1").text());
    }

    @Test
    void shouldTellThePresentAndThePreviousValueWhenItCreatesAndUpdates() {
        final AsyncAtomicMap<Order> async = client.atomic().async().map("orders", JacksonCodec.of(Order.class));
        assertTrue(async.putIfAbsentEntry("1", new Order(1)).join().applied());

        assertEquals(
                new Order(1),
                orders.putIfAbsentEntry("1", new Order(9)).entry().orElseThrow().value());
        final MapResult<Order> updated = orders.updateEntry("1", order -> new Order(order.cents + 1));

        assertEquals(new Order(1), updated.previous().orElseThrow().value());
        assertEquals(
                updated.entry().orElseThrow().version(),
                async.scan(ScanOptions.DEFAULT).join().entries().get(0).version());
    }

    @Test
    void shouldLoseNoConcurrentEditWhenAScanUpdatesEachKey() {
        IntStream.range(0, 200).forEach(i -> orders.put("" + i, new Order(0)));
        final CompletableFuture<Void> edits = CompletableFuture.runAsync(
                () -> IntStream.range(0, 2_000)
                        .forEach(i -> orders.update("" + i % 200, order -> new Order(order.cents + 1))),
                task -> new Thread(task).start());

        orders.keys().forEach(key -> orders.update(key, order -> new Order(order.cents + 1_000)));
        edits.join();

        assertEquals(
                Collections.nCopies(200, new Order(1_010)),
                orders.entries().map(MapEntry::value).toList());
    }

    @Test
    void shouldWalkOverPlainKeysWhenTheMapIsPlain() {
        final QuorateMap<Long> scores = client.map("scores", Codec.LONG);
        scores.putAll(Map.of("ada", 1L, "zoë", 2L));

        assertEquals(
                Map.of("ada", 1L, "zoë", 2L),
                scores.entries().collect(Collectors.toMap(MapEntry::key, MapEntry::value)));
        assertEquals(
                client.get("scores/ada").version(),
                scores.getEntry("ada").orElseThrow().version());
    }
}
