package io.quorate.near;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.QuorateMap;
import io.quorate.engine.NodeStatus;
import io.quorate.error.BatchFailedException;
import io.quorate.error.ClientClosedException;
import io.quorate.error.NoNodesException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.TracingListener;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every batch method is one call from its first key to its last, and does to each key what a single call would. It is in this module since that
 * sees all of them: the client's, and those of near caches.
 */
@Timeout(180)
final class BatchContractTest {

    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final int CONCURRENCY = 16;
    private static final int LARGEST = 32 << 10;
    private static final String METHODS = "io.quorate.near.BatchMethod#all";

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().nodes(5).limits(128, LARGEST).start();
    private final List<QuorateClient> clients = new CopyOnWriteArrayList<>();
    private final QuorateClient singles = connect(builder -> builder);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        threads.shutdownNow();
        clients.forEach(client -> client.close(Duration.ZERO));
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource(METHODS)
    void shouldTripNoLimitWhenValuesAreSmallOrLarge(final BatchMethod method) {
        final QuorateClient client =
                connect(builder -> builder.maxInFlight(CONCURRENCY).maxInFlightBytes(LARGEST + 128));
        for (final int size : List.of(1, 1_900, LARGEST - 100)) {
            final Keys keys = new Keys(method, "size-" + size + "/", 40, size);
            final var batch = startWhilePaused(client, () -> method.call(client, keys.entries));
            resume();

            keys.check(batch.join(), Set.of());
        }
        assertEquals(0, client.metrics().value(Counter.OVERLOADED));
    }

    @ParameterizedTest
    @MethodSource(METHODS)
    void shouldReachItsLastKeyWhenTheClientDrains(final BatchMethod method) {
        final QuorateClient client = connect(builder -> builder);
        final Keys keys = new Keys(method, "", 100, 1);
        final var batch = startWhilePaused(client, () -> method.call(client, keys.entries));
        final var closing = CompletableFuture.runAsync(() -> client.close(PATIENT), threads);
        Poll.until(
                "it refuses new batches",
                () -> client.async().getAll(List.of("other")).isDone());
        assertInstanceOf(
                ClientClosedException.class,
                method.call(client, Map.of("late", "")).failures().get("late"));
        resume();
        closing.join();

        keys.check(batch.join(), Set.of());
    }

    @ParameterizedTest
    @MethodSource(METHODS)
    void shouldFailEachKeyWhenTheDrainEndsFirst(final BatchMethod method) {
        final QuorateClient client = connect(builder -> builder);
        final Keys keys = new Keys(method, "", 40, 1);
        final var batch = startWhilePaused(client, () -> method.call(client, keys.entries));
        client.close(Duration.ZERO);

        assertEquals(keys.entries.keySet(), batch.join().failures().keySet());
        assertEquals(
                Outcome.NOT_APPLIED,
                assertInstanceOf(
                                ClientClosedException.class,
                                batch.join().failures().get("39"))
                        .outcome());
    }

    @ParameterizedTest
    @MethodSource(METHODS)
    void shouldGiveEachKeyTheCallersContextWhenItIsTraced(final BatchMethod method) {
        for (final Traces traces : List.of(new Traces(), new CapturedTraces())) {
            final QuorateClient client = connect(builder -> builder.listener(traces));
            final Keys keys = new Keys(method, traces.getClass().getSimpleName(), 40, 1);
            final String tooLong = "k".repeat(200);
            keys.entries.put(tooLong, "");
            final var batch = startWhilePaused(client, () -> {
                traces.caller = Thread.currentThread();
                return method.call(client, keys.entries);
            });
            resume();

            keys.check(batch.join(), Set.of(tooLong));
            Poll.until("all traces have ended", () -> traces.ended.get() == 41);
            assertEquals(Collections.nCopies(41, true), traces.inContext);
        }
    }

    /** All methods run at once, since each waits for a timeout. */
    @Test
    @Tag("slow")
    @Tag("full")
    void shouldServeTheKeysThatSingleCallsServeWhenTwoOfFiveNodesHang() {
        final Map<Keys, QuorateClient> runs = new LinkedHashMap<>();
        BatchMethod.all()
                .forEach(method -> runs.put(
                        new Keys(method, method + "/", 100, 1),
                        connect(builder -> builder.requestTimeout(Duration.ofSeconds(8)))));
        cluster.node(1).pause();
        cluster.node(3).pause();

        final List<CompletableFuture<Void>> checks = new ArrayList<>();
        runs.forEach((keys, client) -> checks.add(CompletableFuture.runAsync(
                () -> {
                    final Set<String> hung = keys.entries.keySet().stream()
                            .filter(this::lacksQuorum)
                            .collect(Collectors.toSet());
                    assertFalse(hung.isEmpty());
                    keys.check(keys.method.call(client, keys.entries), hung);
                },
                threads)));
        checks.forEach(CompletableFuture::join);
    }

    @Test
    void shouldNameTheCauseWhenAnAtomicGetAllWaitsInVainForTheStart() {
        cluster.nodes().forEach(EmbeddedNode::crash);
        final QuorateClient client =
                connect(builder -> builder.connectInBackground(true).requestTimeout(Duration.ofMillis(500)));

        client.atomic()
                .getAll(List.of("a", "b"))
                .values()
                .forEach(result -> assertInstanceOf(NoNodesException.class, result.error()));
    }

    @Test
    void shouldTellThatSomeKeysAreWrittenWhenABatchOfAMapThrows() {
        final QuorateMap<String> map = singles.map("m", Codec.TEXT);
        final String tooLarge = "x".repeat(LARGEST + 1);

        assertEquals(
                Outcome.INDETERMINATE,
                assertThrows(BatchFailedException.class, () -> map.putAll(Map.of("a", "1", "b", tooLarge)))
                        .outcome());
        assertEquals(
                Outcome.NOT_APPLIED,
                assertThrows(BatchFailedException.class, () -> map.putAll(Map.of("b", tooLarge)))
                        .outcome());
    }

    private boolean lacksQuorum(final String key) {
        return singles.explain(BatchMethod.PREFIX + key).replicas().stream()
                .map(NodeStatus::name)
                .toList()
                .containsAll(List.of(
                        cluster.node(1).descriptor().name(),
                        cluster.node(3).descriptor().name()));
    }

    private QuorateClient connect(final UnaryOperator<QuorateClientBuilder> options) {
        final QuorateClient client = options.apply(
                        cluster.clientBuilder().requestTimeout(PATIENT).batchConcurrency(CONCURRENCY))
                .connect();
        clients.add(client);
        return client;
    }

    /** Otherwise the nodes would answer each key on the caller's thread, before the next one starts. */
    private CompletableFuture<BatchMethod.Result> startWhilePaused(
            final QuorateClient client, final Supplier<BatchMethod.Result> call) {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final var batch = CompletableFuture.supplyAsync(call, threads);
        Poll.until("it has started", () -> client.metrics().gauges().inFlight() > 0 || batch.isDone());
        return batch;
    }

    private void resume() {
        cluster.nodes().forEach(EmbeddedNode::resume);
    }

    /** Keys of which single calls have written two thirds. */
    private final class Keys {
        final BatchMethod method;
        final Map<String, String> before = new HashMap<>();
        final Map<String, String> entries = new LinkedHashMap<>();

        Keys(final BatchMethod method, final String prefix, final int count, final int size) {
            this.method = method;
            for (int i = 0; i < count; i++) {
                // A small value before a large one takes a batch to the limit of bytes.
                entries.put(prefix + i, i + "n".repeat(i % 4 == 0 ? size / 8 : size));
                if (i % 3 != 0) {
                    before.put(prefix + i, i + "o".repeat(size));
                }
            }
            before.forEach((key, value) -> method.putOne(singles, key, value));
        }

        void check(final BatchMethod.Result result, final Set<String> failing) {
            assertEquals(failing, result.failures().keySet(), () -> method + ": " + result.failures());
            entries.keySet().stream()
                    .filter(key -> !failing.contains(key))
                    .forEach(key -> checkKey(key, result, failing.isEmpty()));
        }

        private void checkKey(final String key, final BatchMethod.Result result, final boolean isWhole) {
            final String expected = method.reads() ? before.get(key) : method.deletes() ? null : entries.get(key);
            assertEquals(expected, method.getOne(singles, key).join(), key);
            // A map that throws returns no values.
            if (method.reads() && (isWhole || !result.values().isEmpty())) {
                assertEquals(expected, result.values().get(key), key);
            }
            assertEquals(
                    method.hasTtl(),
                    singles.atomic().get(BatchMethod.PREFIX + key).expiresAt() != null,
                    key);
        }
    }

    /** Its context is the caller's thread. It knows nothing of batches, like the listeners of release 6. */
    private static class Traces implements TracingListener, TracingListener.OperationTrace {
        final List<Boolean> inContext = new CopyOnWriteArrayList<>();
        final AtomicInteger ended = new AtomicInteger();
        volatile Thread caller;

        @Override
        public OperationTrace onStart(final OperationKind operation) {
            return begin(Thread.currentThread());
        }

        OperationTrace begin(final Thread context) {
            inContext.add(context == caller);
            return this;
        }

        @Override
        public long requestId() {
            return 0;
        }

        @Override
        public void onReply(final String node, final byte request, final long latencyNs) {}

        @Override
        public void onNoReply(final String node, final byte request, final long latencyNs, final int code) {}

        @Override
        public void onEnd(final QuorateException error) {
            ended.incrementAndGet();
        }
    }

    private static final class CapturedTraces extends Traces {
        @Override
        public Supplier<OperationTrace> onBatchStart(final OperationKind operation, final int keyCount) {
            final Thread context = Thread.currentThread();
            return () -> begin(context);
        }
    }
}
