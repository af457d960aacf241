package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.Counter;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.transport.FakeReply;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time that an error names, in calls that spend some of it outside the operation that fails. */
@Timeout(60)
class ErrorTimeTest {

    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");
    private static final CallOptions EARLIER = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(1_400));
    private static final CallOptions WHOLE = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(2));

    /** How many blocking calls run at once. */
    private static final int PACED_CALLS = 1_024;

    private final ManualEnv env = new ManualEnv();
    private final FakeTransport transport = new FakeTransport();
    private final List<QuorateClient> clients = new ArrayList<>();

    @SuppressWarnings("ImmutableEnumChecker") // the calls have no state
    enum BlockingCall {
        GET(client -> client.get(KEY)),
        PUT(client -> client.put(KEY, "v")),
        FATE(client -> client.fateOf(KEY, new Version(1, 1), WHOLE)),
        ATOMIC_GET(client -> client.atomic().get(KEY)),
        INCREMENT(client -> client.atomic().increment(KEY, 1)),
        BATCH(client -> client.getAll(List.of(KEY)).get(KEY).orElseThrow());

        private final Consumer<QuorateClient> call;

        BlockingCall(final Consumer<QuorateClient> call) {
            this.call = call;
        }
    }

    @AfterEach
    void close() {
        clients.forEach(client -> client.close(Duration.ZERO));
    }

    @ParameterizedTest
    @EnumSource
    void shouldCountTheWaitWhenABlockingCallHasFoundTheClientFull(final BlockingCall kind) {
        final QuorateClient client = connect(builder -> builder.maxInFlight(1));
        assertFalse(client.async().get("earlier", EARLIER).isDone());

        assertWaitCounts(client, () -> kind.call.accept(client));
    }

    @Test
    void shouldCountTheWaitWhenABlockingCallHasQueuedBehindOthers() {
        final QuorateClient client = connect(builder -> {});
        IntStream.range(0, PACED_CALLS)
                .mapToObj(i -> start(new FutureTask<>(() -> client.get("earlier", EARLIER))))
                .toList()
                .forEach(thread -> await(() -> isParked(thread)));
        await(() -> begunBy(client) == PACED_CALLS);

        assertWaitCounts(client, () -> client.get(KEY));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void shouldCountFromTheStartOfABatchWhenItsTimeoutIsForTheWholeCall(final int concurrency) throws Exception {
        assertLateKeysName(2_000, concurrency, WHOLE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void shouldCountFromTheStartOfAKeyWhenEachKeyHasItsOwnTimeout(final int concurrency) throws Exception {
        assertLateKeysName(1_900, concurrency, CallOptions.DEFAULT.withTimeoutPerKey(Duration.ofMillis(1_900)));
    }

    @Test
    void shouldCountForEachCallWhenAtomicWritesShareOrFollowARound() {
        final QuorateClient client = connect(builder -> {});
        final Future<?> first = client.atomic().with(EARLIER).async().increment(KEY, 1);
        env.advance(100 * MS);
        final Future<?> second = client.atomic().async().increment(KEY, 1);

        env.advance(3_000 * MS);

        assertNames(1_400, first);
        assertNames(2_000, second);
    }

    @Test
    void shouldCountTheWholeWaitWhenTheLastOperationOfALeaseFails() {
        final QuorateClient client = connect(builder -> {});
        final long calledNs = env.nowNs();
        final CompletableFuture<?> lease =
                client.atomic().async().acquire(KEY, Duration.ofMinutes(1), Duration.ofSeconds(5));
        final CompletableFuture<Long> endNs = lease.handle((none, error) -> env.nowNs());

        env.advance(30_000 * MS);

        assertNames((endNs.join() - calledNs) / MS, lease);
    }

    /** Capacity for the call becomes free after 1.4 s, and its operation fails 0.6 s later. */
    private void assertWaitCounts(final QuorateClient client, final Runnable call) {
        final long before = begunBy(client);
        final FutureTask<Boolean> end = new FutureTask<>(call, true);
        final Thread caller = start(end);
        await(() -> isParked(caller));

        env.advance(1_400 * MS);
        await(() -> begunBy(client) > before && isParked(caller));
        env.advance(600 * MS);

        assertNames(2_000, end);
    }

    /** The first keys are answered after 50 ms. Those that follow them are not. */
    private void assertLateKeysName(final long ms, final int concurrency, final CallOptions options) throws Exception {
        final QuorateClient client = connect(builder -> builder.batchConcurrency(concurrency));
        final List<String> keys =
                IntStream.range(0, 2 * concurrency).mapToObj(i -> "k" + i).toList();
        final Future<? extends Map<String, ? extends KeyResult<?>>> batch =
                client.async().getAll(keys, options);
        env.advance(50 * MS);
        transport.opened.stream()
                .flatMap(peer -> peer.pending.stream())
                .toList()
                .forEach(request -> request.reply(FakeReply.absent()));

        env.advance(3_000 * MS);

        for (final String key : keys.subList(concurrency, keys.size())) {
            assertNames(
                    ms, assertThrows(QuorumNotMetException.class, batch.get().get(key)::orElseThrow));
        }
    }

    private QuorateClient connect(final Consumer<QuorateClientBuilder> settings) {
        final RingState ring = Rig.state(1, null, RingConfig.DEFAULT, MEMBERS);
        transport.setUp = peer -> {
            peer.ring = ring;
            peer.isReliable = true;
        };
        final QuorateClientBuilder builder = QuorateClient.builder()
                .seeds(MEMBERS)
                .transport(transport)
                .env(env)
                .adaptiveWindow(false);
        settings.accept(builder);
        final QuorateClient client = builder.connect();
        clients.add(client);
        return client;
    }

    private static long begunBy(final QuorateClient client) {
        return List.of(Counter.GETS, Counter.PUTS, Counter.ATOMIC_GETS, Counter.ATOMIC_WRITES).stream()
                .mapToLong(client.metrics()::value)
                .sum();
    }

    private static Thread start(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static boolean isParked(final Thread thread) {
        return thread.getState() == Thread.State.TIMED_WAITING;
    }

    /** The timeout of the test ends this wait by an interrupt. */
    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.currentThread().isInterrupted(), "it does not happen");
            Thread.onSpinWait();
        }
    }

    private static void assertNames(final long ms, final Future<?> call) {
        assertNames(ms, assertThrows(ExecutionException.class, call::get).getCause());
    }

    private static void assertNames(final long ms, final Throwable error) {
        assertEquals(
                QuorumNotMetException.Reason.DEADLINE,
                assertInstanceOf(QuorumNotMetException.class, error).reason());
        assertTrue(error.getMessage().matches(".* (after|within) " + ms + " ms.*"), error.getMessage());
    }
}
