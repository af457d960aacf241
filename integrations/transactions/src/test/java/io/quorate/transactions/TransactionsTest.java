package io.quorate.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Codec;
import io.quorate.KeyEntry;
import io.quorate.MapEntry;
import io.quorate.QuorateClient;
import io.quorate.error.ClientClosedException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.jackson.JacksonCodec;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.SlowCall;
import io.quorate.ring.internal.CellNames;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class TransactionsTest {
    private static final List<String> BOTH = List.of("ada", "bob");

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.client();
    private final Transactions store = Transactions.on(client);
    private final TransactionalMap<Long> coins = store.map("coins", Codec.LONG);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    record Old(long coins) {}

    record Newer(long coins, String rank) {}

    @BeforeEach
    void fill() {
        store.execute(tx -> BOTH.forEach(key -> tx.put(coins, key, 100L)));
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    private static void transfer(final Transaction tx, final TransactionalMap<Long> map) {
        final Map<String, Long> both = tx.getAll(map, BOTH);
        tx.put(map, "ada", both.get("ada") - 1);
        tx.put(map, "bob", both.get("bob") + 1);
    }

    @Test
    void shouldKeepTheValueWhenAnAtomicWriteNamesItsCell() {
        final byte[] cell = CellNames.cellOf("coins/ada".getBytes(StandardCharsets.UTF_8));
        assertTrue(client.atomic().get(cell).found());

        assertThrows(ValidationException.class, () -> client.atomic().set(cell, new byte[] {1}));
        assertThrows(ValidationException.class, () -> client.atomic().delete(cell));

        assertEquals(Optional.of(100L), coins.get("ada"));
    }

    /** A function may not begin a transaction on its own thread. */
    private void transferAside() {
        CompletableFuture.runAsync(() -> store.execute(tx -> transfer(tx, coins)), threads)
                .join();
    }

    private <V> Map<String, V> entriesOf(final TransactionalMap<V> map) {
        try (Stream<MapEntry<V>> entries = map.entries()) {
            return entries.collect(Collectors.toMap(MapEntry::key, MapEntry::value));
        }
    }

    @Test
    void shouldSeeItsOwnWritesAndCommitThemWhenItUsesSeveralMaps() {
        final TransactionalMap<String> names = store.map("names", Codec.TEXT);

        final String result = store.run(tx -> {
            tx.put(names, "zoë", "");
            tx.delete(coins, "ada");
            tx.delete(coins, "nobody");
            transferTo(tx, "eve");
            return tx.get(names, "zoë") + " " + tx.getAll(coins, List.of("eve", "ada", "bob", "eve"));
        });

        assertEquals("Optional[] {eve=100}", result);
        assertEquals(Map.of("eve", 100L), entriesOf(coins));
        assertEquals(Optional.of(""), names.get("zoë"));
        assertEquals(Optional.empty(), coins.get("ada"));
        assertNull(store.run(tx -> null));
    }

    private void transferTo(final Transaction tx, final String key) {
        tx.put(coins, key, tx.get(coins, "bob").orElseThrow());
        tx.delete(coins, "bob");
    }

    @Test
    void shouldWriteNothingWhenTheFunctionThrows() {
        final IOException thrown = new IOException("no");

        assertSame(
                thrown,
                assertThrows(
                        IOException.class,
                        () -> store.run(tx -> {
                            transfer(tx, coins);
                            throw thrown;
                        })));

        assertEquals(Map.of("ada", 100L, "bob", 100L), entriesOf(coins));
        assertEquals(1, client.metrics().value(Counter.TRANSACTION_ABORTS));
        assertEquals(1, client.metrics().value(Counter.TRANSACTION_COMMITS));
    }

    @Test
    void shouldRunAgainWhenItsExceptionComesOfValuesThatNeverStoodTogether() {
        final AtomicInteger runs = new AtomicInteger();

        store.execute(tx -> {
            final long ada = tx.get(coins, "ada").orElseThrow();
            if (runs.incrementAndGet() == 1) {
                transferAside();
            }
            assertEquals(200, ada + tx.get(coins, "bob").orElseThrow());
        });

        assertEquals(2, runs.get());
        assertEquals(1, client.metrics().value(Counter.TRANSACTION_RETRIES));
    }

    @Test
    void shouldLetEachClientCommitWhenSixteenShareTwoAccountsAndANodeIsKilled() throws Exception {
        final List<Callable<Boolean>> rivals = Collections.nCopies(16, () -> {
            try (QuorateClient own = cluster.client()) {
                final Transactions rival = Transactions.on(own);
                final TransactionalMap<Long> map = rival.map("coins", Codec.LONG);
                for (int i = 0; i < 10; i++) {
                    rival.execute(tx -> transfer(tx, map));
                }
            }
            return true;
        });
        final Future<List<Future<Boolean>>> ends = threads.submit(() -> threads.invokeAll(rivals));
        Poll.until("a transfer", () -> coins.get("bob").orElseThrow() > 120);
        cluster.node(1).crash();

        for (final Future<Boolean> end : ends.get()) {
            assertTrue(end.get());
        }
        assertEquals(Map.of("ada", -60L, "bob", 260L), entriesOf(coins));
    }

    @Test
    void shouldKeepUnknownPropertiesOnlyWhenTheValueWasRead() {
        final TransactionalMap<Newer> newer = store.map("players", JacksonCodec.of(Newer.class));
        final TransactionalMap<Old> old = store.map("players", JacksonCodec.of(Old.class));
        store.execute(tx -> BOTH.forEach(key -> tx.put(newer, key, new Newer(1, "gold"))));

        store.execute(tx -> {
            for (int i = 0; i < 2; i++) {
                tx.put(old, "ada", new Old(tx.get(old, "ada").orElseThrow().coins() + 1));
            }
            tx.put(old, "bob", new Old(7));
        });

        assertEquals(Map.of("ada", new Newer(3, "gold"), "bob", new Newer(7, null)), entriesOf(newer));
    }

    @Test
    void shouldLeaveItsKeysAloneWhenOtherKindsAreScannedOrDeleted() {
        client.atomic().put("coins/ada", "1");

        try (Stream<KeyEntry> all = client.atomic().scan("")) {
            assertEquals(List.of("coins/ada"), all.map(KeyEntry::key).toList());
        }
        assertEquals(Map.of("ada", 100L, "bob", 100L), entriesOf(coins));
        assertEquals(1, client.atomic().deletePrefix("coins/").deletedCount());
        assertEquals(0, client.deletePrefix("coins/").deletedCount());
        assertEquals(Map.of("ada", 100L, "bob", 100L), entriesOf(coins));
    }

    @Test
    void shouldTakeAllUpToItsLimitsAndWriteNothingWhenOneIsPassed() {
        final TransactionalMap<byte[]> blobs = store.map("blobs", Codec.BYTES);
        final Map<String, BiConsumer<Transaction, Integer>> limits = Map.of(
                "100 keys",
                        (tx, more) -> IntStream.range(0, 98 + more).forEach(i -> tx.put(blobs, "k" + i, new byte[1])),
                "may have 393216", (tx, more) -> tx.put(blobs, "large", new byte[(384 << 10) + more]),
                "4194304 bytes",
                        (tx, more) ->
                                IntStream.range(0, 15 + more).forEach(i -> tx.put(blobs, "k" + i, new byte[256 << 10])),
                "may have 244",
                        (tx, more) -> IntStream.range(100, 198)
                                .forEach(i -> tx.put(blobs, "k".repeat(235 + more) + i, new byte[1])));

        limits.forEach((message, writes) -> {
            final long writeCount = settledWriteCount();
            final ValidationException refusal = assertThrows(
                    ValidationException.class,
                    () -> store.execute(tx -> {
                        transfer(tx, coins);
                        writes.accept(tx, 1);
                    }));
            assertTrue(refusal.getMessage().contains(message), refusal::getMessage);
            assertEquals(writeCount, settledWriteCount(), message);
            // The second time, a cell holds both the old and the new value.
            for (int i = 0; i < 2; i++) {
                store.execute(tx -> {
                    transfer(tx, coins);
                    writes.accept(tx, 0);
                });
            }
        });

        assertEquals(Optional.of(108L), coins.get("bob"));
    }

    @Test
    void shouldRefuseKeysWhenTheirNamesWouldNotFitIntoACell() {
        try (QuorateClient small = cluster.clientBuilder()
                .policy(KeyValuePolicy.binary(256, 4_096))
                .connect()) {
            final Transactions narrow = Transactions.on(small);
            final TransactionalMap<Long> map = narrow.map("m".repeat(60), Codec.LONG);

            narrow.execute(tx -> tx.put(map, "k".repeat(100), 1L));
            final ValidationException refusal =
                    assertThrows(ValidationException.class, () -> narrow.run(tx -> tx.getAll(map, BOTH)));

            assertTrue(refusal.getMessage().contains("128 bytes together"), refusal::getMessage);
        }
    }

    private long settledWriteCount() {
        final long[] count = {-1};
        Poll.until("the end of all calls", () -> {
            final long before = count[0];
            count[0] = client.metrics().value(Counter.ATOMIC_WRITES);
            return client.metrics().gauges().inFlight() == 0 && count[0] == before;
        });
        return count[0];
    }

    @Test
    void shouldRefuseACallWhenItWouldBeNoPartOfTheTransaction() {
        final Transaction ended = store.run(tx -> tx);

        assertThrows(IllegalStateException.class, () -> ended.put(coins, "ada", 1L));
        assertThrows(IllegalStateException.class, () -> store.run(tx -> coins.get("ada")));
        assertThrows(IllegalStateException.class, () -> store.run(tx -> store.run(inner -> 1)));
        try (QuorateClient other = cluster.client()) {
            assertThrows(
                    IllegalArgumentException.class, () -> Transactions.on(other).run(tx -> tx.get(coins, "ada")));
        }
        assertEquals(Optional.of(100L), Transactions.on(client).run(tx -> tx.get(coins, "ada")));
    }

    @Test
    void shouldFailAsNotAppliedWhenAReadFailsEvenIfTheFunctionCatchesThat() {
        cluster.node(0).crash();
        cluster.node(1).crash();

        final QuorateException error =
                assertThrows(QuorateException.class, () -> store.withTimeout(Duration.ofMillis(200))
                        .run(tx -> assertThrows(QuorateException.class, () -> tx.get(coins, "ada"))));

        assertEquals(Outcome.NOT_APPLIED, error.outcome());
        assertTrue(error.retryable());
        assertEquals("coins/ada", error.key());
        assertTrue(error.getMessage().contains("\"coins/ada\""), error::getMessage);
    }

    @Test
    void shouldWriteNothingWhenItsThreadIsInterruptedBeforeTheCommit() {
        final QuorateException error = assertThrows(
                OperationCancelledException.class,
                () -> store.execute(tx -> {
                    transfer(tx, coins);
                    Thread.currentThread().interrupt();
                }));

        assertTrue(Thread.interrupted());
        assertEquals(Outcome.NOT_APPLIED, error.outcome());
        assertEquals(Map.of("ada", 100L, "bob", 100L), entriesOf(coins));
    }

    @Test
    void shouldFailAtOnceWhenTheClientIsClosed() {
        client.close();

        assertThrows(ClientClosedException.class, () -> store.execute(tx -> transfer(tx, coins)));
        assertThrows(ClientClosedException.class, () -> coins.get("ada"));
    }

    @Test
    void shouldTellWhereTheTimeWentWhenATransactionIsSlow() {
        final List<SlowCall> calls = new CopyOnWriteArrayList<>();
        final ClientListener listener = new ClientListener() {
            @Override
            public void onSlowCall(final SlowCall call) {
                calls.add(call);
            }
        };
        try (QuorateClient watched = cluster.clientBuilder()
                .slowCallThreshold(Duration.ofMillis(20))
                .listener(listener)
                .connect()) {
            final Transactions slow = Transactions.on(watched);
            final TransactionalMap<Long> map = slow.map("coins", Codec.LONG);

            slow.execute(tx -> {
                transfer(tx, map);
                final long beganNs = System.nanoTime();
                Poll.until("a slow function", () -> System.nanoTime() - beganNs > 30_000_000);
            });
        }

        final SlowCall call = calls.stream()
                .filter(each -> each.operation().equals("transaction"))
                .findAny()
                .orElseThrow();
        assertTrue(
                call.nsOf(SlowCall.Cause.FUNCTION) >= 30_000_000 && call.nsOf(SlowCall.Cause.REPLICA) > 0,
                call::toString);
        assertTrue(call.toString().matches("atomic transaction of 2 keys.* ms in its function.*"), call::toString);
    }
}
