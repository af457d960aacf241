package io.quorate.near;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.Codec;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.Lease;
import io.quorate.OperationCallback;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.QuorateMap;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.Gauges;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.Delay;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import io.quorate.transport.inprocess.FaultPlan;
import io.quorate.version.Version;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class NearCacheTest {
    private static final String PREFIX = "p/";
    private static final String KEY = "p/key";
    private static final int BATCH_CONCURRENCY = 4;
    private static final Duration PATIENT = Duration.ofSeconds(30);

    /** No copy ends by age, so that counts are exact on a busy machine. */
    private static final Duration HOUR = Duration.ofHours(1);

    private static final Codec<Integer> NUMBERS = Codec.of(
            number -> bytes(number.toString()), value -> Integer.valueOf(new String(value, StandardCharsets.UTF_8)));

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final List<QuorateClient> clients = new ArrayList<>();
    private final QuorateClient client = connect(cluster.clientBuilder());
    private final QuorateClient writer = connect(cluster.clientBuilder());

    enum Kind {
        PLAIN,
        ATOMIC,
        MAP,
        ATOMIC_MAP;

        NearView<?> build(final NearCacheBuilder builder) {
            return switch (this) {
                case PLAIN -> builder.build();
                case ATOMIC -> builder.buildAtomic();
                case MAP -> builder.buildMap(NUMBERS);
                case ATOMIC_MAP -> builder.buildAtomicMap(NUMBERS);
            };
        }

        String key(final String name) {
            return this == PLAIN || this == ATOMIC ? PREFIX + name : name;
        }

        QuorateMap<Integer> map(final QuorateClient of) {
            return this == PLAIN || this == MAP
                    ? of.map("p", NUMBERS)
                    : of.atomic().map("p", NUMBERS);
        }

        Object byQuorum(final QuorateClient of, final String name) {
            return switch (this) {
                case PLAIN -> of.get(key(name));
                case ATOMIC -> of.atomic().get(key(name));
                case MAP, ATOMIC_MAP -> map(of).get(name);
            };
        }
    }

    @AfterEach
    void stop() {
        clients.forEach(each -> each.close(Duration.ZERO));
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerLikeTheClientAndSendNothingWhenItHasACopy(final Kind kind) {
        kind.map(writer).putAll(Map.of("present", 1, "deleted", 2));
        kind.map(writer).delete("deleted");
        final NearView<?> cache = kind.build(near(client));
        for (final String name : List.of("present", "deleted", "absent")) {
            final Object expected = kind.byQuorum(writer, name);
            final String key = kind.key(name);
            assertEquals(expected, cache.get(key));
            assertEquals(expected, cache.get(bytes(key)));
            final long sends = client.metrics().value(Counter.SENDS);

            assertEquals(expected, cache.get(key));
            assertTrue(cache.async().get(key).isDone());
            assertEquals(expected, cache.async().get(bytes(key)).join());
            assertEquals(Map.of(key, new KeyResult<>(expected, null)), cache.getAll(List.of(key, key)));
            assertEquals(sends, client.metrics().value(Counter.SENDS));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDropItsCopyLongBeforeTheBoundWhenAnotherClientWrites(final Kind kind) {
        final NearView<?> cache = kind.build(near(client));
        Poll.until("the feed runs", () -> client.metrics().value(Counter.FEED_REQUESTS) >= 6);
        cache.get(kind.key("key"));

        kind.map(writer).put("key", 1);
        Poll.until("the put shows", () -> kind.byQuorum(writer, "key").equals(cache.get(kind.key("key"))));
        kind.map(writer).delete("key");
        Poll.until("the delete shows", () -> kind.byQuorum(writer, "key").equals(cache.get(kind.key("key"))));
    }

    @Test
    void shouldEndACopyWhenItsTtlHasPassed() {
        final NearView<AtomicValue> cache = near(client).buildAtomic();
        writer.atomic().set(KEY, "brief", Duration.ofMillis(300));
        cache.get(KEY);

        Poll.until("it expires", () -> !writer.atomic().get(KEY).found());
        Poll.until("the copy ends", () -> !cache.get(KEY).found());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepOrderAndConcurrencyWhenABatchHasManyKeys(final boolean isAsync) {
        final List<String> keys = keys(5_000);
        keys.forEach(key -> writer.put(key, key));
        // A client that does not know the size of its values begins with one key.
        client.getAll(keys.subList(0, 2));
        final NearCache cache = near(client).build();
        pause();
        final CompletableFuture<Map<String, KeyResult<GetResult>>> batch =
                isAsync ? cache.async().getAll(keys) : CompletableFuture.supplyAsync(() -> cache.getAll(keys));
        Poll.until("it has begun", () -> cache.stats().loads() >= BATCH_CONCURRENCY);
        assertEquals(BATCH_CONCURRENCY, cache.stats().loads());
        resume();

        assertEquals(keys, List.copyOf(batch.join().keySet()));
        batch.join()
                .forEach((key, result) -> assertEquals(key, result.orElseThrow().text()));
        assertEquals(batch.join(), cache.getAll(keys));
        assertEquals(Map.of(), cache.getAll(List.of()));
    }

    @Test
    void shouldFailSingleKeysAndRememberNoFailureWhenABatchMeetsErrors() {
        writer.putAll(Map.of("p/good", "1", "p/garbled", "x"));
        final NearView<Optional<Integer>> cache = near(withoutFeed()).buildMap(NUMBERS);
        cache.get("good");
        assertThrows(UndecodableValueException.class, () -> cache.get("garbled"));
        final List<String> keys = new ArrayList<>(List.of("good", "garbled", "k".repeat(100_000), "\ud800"));
        keys.addAll(keys(50));
        cluster.nodes().forEach(node -> node.faults().requests(FaultPlan.NONE.withRefuse(1)));
        final QuorateException refusal = assertThrows(QuorateException.class, () -> writer.get(KEY));

        for (final Map<String, KeyResult<Optional<Integer>>> batch :
                List.of(cache.getAll(keys), cache.async().getAll(keys).join())) {
            final List<KeyResult<Optional<Integer>>> results = List.copyOf(batch.values());
            assertEquals(Optional.of(1), results.get(0).orElseThrow());
            assertInstanceOf(UndecodableValueException.class, results.get(1).error());
            results.subList(2, 4).forEach(result -> assertInstanceOf(ValidationException.class, result.error()));
            results.subList(4, keys.size()).forEach(result -> assertInstanceOf(refusal.getClass(), result.error()));
        }
        assertEquals(2, cache.stats().size());
        cluster.nodes().forEach(node -> node.faults().clear());
        assertTrue(cache.getAll(keys(50)).values().stream().allMatch(KeyResult::isOk));
    }

    @Test
    void shouldShareOneGetWhenMissesAreConcurrentAndTheFirstIsCancelled() {
        writer.put(KEY, "value");
        final NearCache cache = near(client).build();
        pause();
        final CompletableFuture<GetResult> cancelled = cache.async().get(KEY);
        final CompletableFuture<GetResult> future = cache.async().get(KEY);
        final CompletableFuture<GetResult> blocked = CompletableFuture.supplyAsync(() -> cache.get(KEY));
        Poll.until("all have missed", () -> cache.stats().misses() == 3);
        assertTrue(cancelled.cancel(true));
        resume();

        assertEquals("value", future.join().text());
        assertEquals("value", blocked.join().text());
        assertNotSame(future.join().value(), blocked.join().value());
        assertTrue(cancelled.isCancelled());
        assertEquals(1, client.metrics().value(Counter.GETS));
    }

    @Test
    void shouldStartNoFurtherGetsWhenABatchIsCancelled() {
        final NearCache cache = near(withoutFeed()).build();
        pause();
        assertTrue(cache.async().getAll(keys(100)).cancel(true));
        final CompletableFuture<?> sameGets = cache.async().getAll(keys(BATCH_CONCURRENCY));
        resume();
        sameGets.join();

        assertEquals(BATCH_CONCURRENCY, cache.stats().loads());
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailLikeAGetWhenAMissTimesOut(final Kind kind) {
        final NearView<?> cache = kind.build(near(client).timeout(Duration.ofMillis(20)));
        pause();

        assertThrows(QuorumNotMetException.class, () -> cache.get(KEY));
        assertInstanceOf(QuorumNotMetException.class, causeOf(cache.async().get(KEY)));
    }

    @Test
    void shouldReadItsOwnWriteWhenAnyPlainMethodMadeIt() {
        final QuorateClient own = withoutFeed();
        final byte[] key = bytes(KEY);
        final CallOptions options = CallOptions.DEFAULT;
        assertSeesEach(
                Kind.PLAIN,
                own,
                List.of(
                        () -> own.put(KEY, "1"),
                        () -> own.delete(KEY),
                        () -> own.put(key, key),
                        () -> own.delete(key),
                        () -> own.putBytes(KEY, key),
                        () -> own.putAll(Map.of(KEY, "2", "p/other", "2")),
                        () -> own.deleteAll(List.of("p/other", KEY)),
                        () -> own.putAllBytes(List.of(key), List.of(key), options),
                        () -> own.deleteAllBytes(List.of(key), options),
                        () -> own.resume(KEY, "3", own.newVersion(KEY), options),
                        () -> own.resumeDelete(key, own.newVersion(key), options),
                        () -> own.async().put(KEY, "4").join(),
                        () -> own.async().delete(KEY).join(),
                        () -> own.async()
                                .putAll(Map.of(KEY, "5", "p/other", "5"))
                                .join(),
                        () -> own.async().deleteAll(List.of(KEY, "p/other")).join(),
                        () -> await(done ->
                                own.callbacks().put(bytes("--" + KEY), 2, key.length, key, 0, 1, options, done)),
                        () -> await(done -> own.callbacks().delete(key, 0, key.length, options, done))));
    }

    @Test
    void shouldReadItsOwnWriteWhenAnyAtomicMethodMadeIt() {
        final QuorateClient own = withoutFeed();
        final AtomicKeys keys = own.atomic();
        final Supplier<Version> present =
                () -> Objects.requireNonNull(writer.atomic().get(KEY).version());
        final AtomicReference<Lease> lease = new AtomicReference<>();
        assertSeesEach(
                Kind.ATOMIC,
                own,
                List.of(
                        () -> keys.putIfAbsent(KEY, "1"),
                        () -> keys.put(KEY, "2"),
                        () -> keys.set(KEY, "3"),
                        () -> keys.set(KEY, "4", HOUR),
                        () -> keys.replace(KEY, "5", present.get()),
                        () -> keys.increment(KEY, 1),
                        () -> keys.update(KEY, old -> old + "0"),
                        () -> keys.delete(KEY, present.get()),
                        () -> keys.setAll(Map.of(KEY, "7", "p/other", "7")),
                        () -> keys.deleteAll(List.of("p/other", KEY)),
                        () -> keys.asCache().set(KEY, "8", HOUR),
                        () -> keys.delete(KEY),
                        () -> keys.async().increment(KEY, 1).join(),
                        () -> keys.async().set(KEY, "owner").join(),
                        () -> keys.release(KEY, "owner"),
                        () -> lease.set(keys.acquire(KEY, HOUR, PATIENT).orElseThrow()),
                        () -> Objects.requireNonNull(lease.get()).close()));
    }

    @ParameterizedTest
    @EnumSource(names = {"MAP", "ATOMIC_MAP"})
    void shouldReadItsOwnWriteWhenAMapMadeIt(final Kind kind) {
        final QuorateClient own = withoutFeed();
        final QuorateMap<Integer> map = kind.map(own);
        assertSeesEach(
                kind,
                own,
                List.of(
                        () -> map.put("key", 1),
                        () -> map.delete("key"),
                        () -> map.putAll(Map.of("key", 2, "other", 2)),
                        () -> map.deleteAll(List.of("other", "key"))));
    }

    @Test
    void shouldReadItsOwnWriteWhenThatFailedButTookEffect() {
        final QuorateClient own = withoutFeed();
        final CallOptions hasty = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(100));
        assertSeesEach(
                Kind.PLAIN,
                own,
                List.of(
                        unanswered(Kind.PLAIN, () -> own.put(KEY, "1", hasty)),
                        unanswered(Kind.PLAIN, () -> own.putAll(Map.of(KEY, "2", "p/other", "2"), hasty)),
                        unanswered(Kind.PLAIN, () -> own.delete(KEY, hasty))));
        final QuorateClient other = withoutFeed();
        assertSeesEach(
                Kind.ATOMIC,
                other,
                List.of(
                        () -> other.atomic().set(KEY, "1"),
                        unanswered(Kind.ATOMIC, () -> other.atomic().with(hasty).set(KEY, "2"))));
    }

    /** Repeats the write until it has reached the nodes, since a busy machine can use up its timeout before. */
    private Runnable unanswered(final Kind kind, final Runnable write) {
        return () -> {
            final Object before = kind.byQuorum(writer, "key");
            Poll.until("a failed write takes effect", () -> {
                cluster.nodes().forEach(node -> node.faults().replies(FaultPlan.NONE.withDelay(Delay.fixed(PATIENT))));
                assertThrows(QuorateException.class, write::run);
                cluster.nodes().forEach(node -> node.faults().clear());
                return !before.equals(kind.byQuorum(writer, "key"));
            });
        };
    }

    private void assertSeesEach(final Kind kind, final QuorateClient own, final List<Runnable> writes) {
        final NearView<?> cache = kind.build(near(own));
        final String key = kind.key("key");
        for (int i = 0; i < writes.size(); i++) {
            final Object before = cache.get(key);
            assertEquals(before, cache.get(bytes(key)));
            writes.get(i).run();
            final Object after = cache.get(key);
            assertNotEquals(before, after, "write " + i);
            assertEquals(kind.byQuorum(writer, "key"), after, "write " + i);
        }
        assertEquals(0, own.metrics().value(Counter.FEED_REQUESTS), "a notice could hide a fault");
    }

    @Test
    void shouldStayWithinItsBytesWhenValuesAreManyOrLarge() {
        final int bound = 64 << 10;
        final int valueBytes = 4 << 10;
        final NearCache cache = near(client).maxBytes(bound).build();
        for (final String key : keys(100)) {
            writer.putBytes(key, new byte[valueBytes]);
            assertTrue(cache.get(key).found());
        }
        writer.putBytes(KEY, new byte[2 * bound]);
        assertArrayEquals(new byte[2 * bound], cache.get(KEY).value());

        final NearCacheStats stats = cache.stats();
        assertTrue(stats.bytes() <= bound && stats.size() * valueBytes <= stats.bytes(), stats::toString);
        assertEquals(101, stats.size() + stats.evictions());
    }

    @Test
    void shouldKeepItsCopyWhenACallerChangesItsResultOrKey() {
        writer.put(KEY, "value");
        writer.atomic().put(KEY, "value");
        final NearCache plain = near(client).build();
        final NearView<AtomicValue> atomic = near(client).buildAtomic();
        final NearView<Optional<byte[]>> map = near(client).buildMap(Codec.of(value -> value, value -> value));
        for (int i = 0; i < 3; i++) {
            final byte[] key = bytes(KEY);
            for (final byte[] value : List.of(
                    Objects.requireNonNull(plain.get(key).value()),
                    Objects.requireNonNull(atomic.get(key).bytes()),
                    map.get("key").orElseThrow())) {
                assertArrayEquals(bytes("value"), value);
                value[0] = 0;
            }
            key[0] = 0;
        }
        assertEquals(1, plain.stats().size());
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnOneObjectUntilAWriteWhenResultsAreShared(final Kind kind) {
        final QuorateClient own = withoutFeed();
        kind.map(own).put("key", 1);
        final NearView<?> cache = kind.build(near(own).shareResults());
        final String key = kind.key("key");

        assertSame(cache.get(key), cache.async().get(key).join());
        kind.map(own).put("key", 2);
        assertEquals(kind.byQuorum(writer, "key"), cache.get(key));
    }

    @Test
    void shouldRefuseOnlyPlainKeysWhenQuorumsDoNotOverlap() {
        final NearCacheBuilder weak = near(connect(cluster.clientBuilder()
                .consistency(Consistency.EVENTUAL)
                .readQuorum(1)
                .writeQuorum(2)));

        assertThrows(IllegalStateException.class, weak::build);
        assertThrows(IllegalStateException.class, () -> weak.buildMap(NUMBERS));
        assertFalse(weak.buildAtomic().get(KEY).found());
    }

    @Test
    void shouldThrowWhenAnOptionOrAKeyIsInvalid() {
        assertThrows(IllegalArgumentException.class, () -> near(client).maxStaleness(Duration.ofMillis(49)));
        assertThrows(IllegalArgumentException.class, () -> near(client).maxStaleness(Duration.ofHours(25)));
        assertThrows(IllegalArgumentException.class, () -> near(client).maxBytes(1_000));
        assertThrows(IllegalArgumentException.class, () -> near(client).timeout(Duration.ZERO));
        for (final String prefix : List.of("", "/", "users", "a/b/")) {
            assertThrows(IllegalArgumentException.class, () -> NearCache.builder(client, prefix)
                    .buildMap(NUMBERS));
        }
        for (final NearView<?> cache :
                List.of(near(client).build(), near(client).buildAtomic())) {
            assertThrows(IllegalArgumentException.class, () -> cache.get("p"));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> cache.async().get("q/key").join());
            assertThrows(IllegalArgumentException.class, () -> cache.getAll(List.of(KEY, "q/key")));
            assertThrows(ValidationException.class, () -> cache.get(KEY.repeat(20_000)));
            assertInstanceOf(ValidationException.class, causeOf(cache.async().get(KEY.repeat(20_000))));
        }
    }

    @Test
    void shouldFreeItsCopiesAndFinishRunningGetsWhenClosed() {
        final NearCache cache = near(client).build();
        cache.get(KEY);
        pause();
        final CompletableFuture<GetResult> running = cache.async().get("p/running");
        cache.close();
        cache.close();
        resume();

        assertFalse(running.join().found());
        assertEquals(0, cache.stats().bytes());
        assertThrows(IllegalStateException.class, () -> cache.get(KEY));
        assertThrows(IllegalStateException.class, () -> cache.getAll(List.of(KEY)));
        assertFalse(client.get(KEY).found());
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeNoCopyWhenItsClientIsClosed(final Kind kind) {
        final NearView<?> cache = kind.build(near(client));
        cache.get(KEY);
        client.close();

        assertThrows(ClientClosedException.class, () -> cache.get(KEY));
        assertInstanceOf(ClientClosedException.class, causeOf(cache.async().get(KEY)));
    }

    @Test
    void shouldPublishItsCountsWhenBoundToARegistry() {
        final NearCache cache = near(withoutFeed()).maxBytes(4 << 10).build();
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new NearCacheMetrics(cache, "prices", Tags.of("app", "shop")).bindTo(registry);
        List.of(KEY, KEY, KEY).forEach(cache::get);
        keys(20).forEach(cache::get);

        assertEquals(
                2,
                registry.get("cache.gets")
                        .tag("result", "hit")
                        .functionCounter()
                        .count());
        assertEquals(
                21,
                registry.get("cache.gets")
                        .tag("result", "miss")
                        .functionCounter()
                        .count());
        assertEquals(21, registry.get("cache.puts").functionCounter().count());
        assertEquals(21 - cache.stats().size(), (long)
                registry.get("cache.evictions").functionCounter().count());
        assertEquals(
                cache.stats().size(), (long) registry.get("cache.size").gauge().value());
        assertEquals(cache.stats().bytes(), (long) registry.get("cache.weight")
                .tags("cache", "prices", "app", "shop")
                .gauge()
                .value());
        // Only now, since meters hold their cache weakly.
        cache.close();
    }

    @Test
    void shouldBuildWhenTheClusterHasFewerMembersThanReplicas() {
        try (EmbeddedCluster single = EmbeddedCluster.start(1);
                QuorateClient alone =
                        single.clientBuilder().readQuorum(1).writeQuorum(1).connect();
                NearCache cache = NearCache.builder(alone, "").build()) {
            assertFalse(cache.get("k").found());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadByQuorumWhenAKeyIsInvalidatedUnderEitherName(final Kind kind) {
        final NearView<?> cache = kind.build(near(withoutFeed()).refreshAhead());
        final String key = kind.key("key");
        final List<Runnable> ways =
                List.of(() -> cache.invalidate(key), () -> cache.invalidate(bytes(key)), cache::invalidateAll);

        for (final Runnable way : ways) {
            assertEquals(cache.get(key), cache.get(bytes(key)));
            kind.map(writer).put("key", ways.indexOf(way));
            way.run();
            assertEquals(kind.byQuorum(writer, "key"), cache.get(key));
            assertEquals(kind.byQuorum(writer, "key"), cache.get(bytes(key)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ATOMIC"})
    void shouldKeepNoValueAliveWhenItIsClosed(final Kind kind) {
        final NearView<?> cache = kind.build(near(client).shareResults());
        final List<WeakReference<?>> results = new ArrayList<>();
        cache.getAll(keys(20)).values().forEach(result -> results.add(new WeakReference<>(result.orElseThrow())));
        results.add(new WeakReference<>(cache.get(KEY)));

        cache.close();

        Poll.until("they are collected", () -> {
            System.gc();
            return results.stream().allMatch(result -> result.get() == null);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadEachKeyOnceWhenBatchesCompeteForLittleCapacity(final Kind kind) {
        final QuorateClient small = connect(cluster.clientBuilder().maxInFlight(6));
        final NearView<?> cache = kind.build(near(small));

        IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> cache.getAll(keys(2_000)).values().forEach(KeyResult::orElseThrow),
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        assertEquals(
                2_000, small.metrics().value(Counter.GETS) + small.metrics().value(Counter.ATOMIC_GETS));
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ATOMIC"})
    void shouldLetItsClientCloseAtOnceWhenOnlyARefreshHangs(final Kind kind) {
        final QuorateClient reader = cluster.clientBuilder()
                .requestTimeout(HOUR)
                .attemptTimeout(HOUR)
                .connect();
        clients.add(reader);
        final NearView<?> cache = kind.build(near(reader).refreshAhead());
        final Runnable awaitFeed = () -> {
            final String marker = UUID.randomUUID().toString();
            final Object absent = cache.get(kind.key(marker));
            Poll.until("a change has come", () -> {
                kind.map(writer).put(marker, 1);
                return !absent.equals(cache.get(kind.key(marker)));
            });
        };
        awaitFeed.run();
        assertEquals(cache.get(KEY), cache.get(KEY));
        kind.map(writer).put("key", 1);
        awaitFeed.run();
        final Gauges gauges = reader.metrics().gauges();
        Poll.until("all have answered", () -> gauges.inFlight() + gauges.lingering() == 0);
        pause();
        Poll.until("a refresh has begun", () -> cache.get(KEY) != null && gauges.inFlight() > 0);

        assertTimeoutPreemptively(PATIENT, () -> reader.close(HOUR));
    }

    private QuorateClient connect(final QuorateClientBuilder builder) {
        final QuorateClient made = builder.requestTimeout(PATIENT)
                .attemptTimeout(PATIENT)
                .batchConcurrency(BATCH_CONCURRENCY)
                .connect();
        clients.add(made);
        return made;
    }

    /** Only this client's own writes can drop its copies. */
    private QuorateClient withoutFeed() {
        final Transport real = cluster.transport();
        // In clock order, a put takes effect although no reply arrives.
        return connect(cluster.clientBuilder().writeOrder(WriteOrder.CLOCK).transport(new Transport() {
            @Override
            public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
                final ReplicaConnection connection = real.open(node, listener);
                return (ReplicaConnection) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ReplicaConnection.class},
                        (proxy, method, args) -> {
                            if (method.getName().equals("carriesHeld")) {
                                return false;
                            }
                            return method.invoke(connection, args);
                        });
            }

            @Override
            public boolean onTransportThread() {
                return real.onTransportThread();
            }

            @Override
            public void close() {
                real.close();
            }
        }));
    }

    private void pause() {
        cluster.nodes().forEach(EmbeddedNode::pause);
    }

    private void resume() {
        cluster.nodes().forEach(EmbeddedNode::resume);
    }

    private static NearCacheBuilder near(final QuorateClient of) {
        return NearCache.builder(of, PREFIX).maxStaleness(HOUR);
    }

    private static void await(final Consumer<OperationCallback> call) {
        final CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
        call.accept(view -> succeeded.complete(view.error() == null));
        assertTrue(succeeded.join());
    }

    private static @Nullable Throwable causeOf(final CompletableFuture<?> future) {
        return assertThrows(CompletionException.class, future::join).getCause();
    }

    private static List<String> keys(final int count) {
        return IntStream.range(0, count).mapToObj(i -> PREFIX + i).toList();
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
