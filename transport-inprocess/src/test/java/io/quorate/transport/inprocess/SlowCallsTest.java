package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each cause of a slow call, for each kind of call. */
class SlowCallsTest {
    private static final long FAULT_MS = 600;
    private static final String KEY = "user/42";
    private static final String VALUE = "a secret value";
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(i -> "key/" + i).toList();

    private enum Call {
        GET("get"),
        PUT("put"),
        GET_ALL("getAll"),
        PUT_ALL("putAll"),
        ATOMIC_GET("get"),
        INCREMENT("increment"),
        ATOMIC_GET_ALL("getAll");

        final String operation;

        Call(final String operation) {
            this.operation = operation;
        }

        CompletableFuture<?> start(final QuorateClient client, final String key) {
            return switch (this) {
                case GET -> client.async().get(key);
                case PUT -> client.async().put(key, VALUE);
                case GET_ALL -> client.async().getAll(KEYS);
                case PUT_ALL ->
                    client.async().putAll(KEYS.stream().collect(Collectors.toMap(name -> name, name -> VALUE)));
                case ATOMIC_GET -> client.atomic().async().get(key);
                case INCREMENT -> client.atomic().async().increment(key, 1);
                case ATOMIC_GET_ALL -> client.atomic().async().getAll(KEYS);
            };
        }
    }

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final List<QuorateClient> clients = new ArrayList<>();
    private final Queue<SlowCall> heard = new ConcurrentLinkedQueue<>();

    private final Semaphore reports = new Semaphore(0);

    @AfterEach
    void close() {
        clients.forEach(QuorateClient::close);
        cluster.close();
    }

    private QuorateClient client(final UnaryOperator<QuorateClientBuilder> options) {
        final QuorateClientBuilder builder = cluster.clientBuilder()
                .requestTimeout(Duration.ofSeconds(60))
                .listener(new ClientListener() {
                    @Override
                    public void onSlowCall(final SlowCall call) {
                        heard.add(call);
                        reports.release();
                    }
                });
        final QuorateClient client = options.apply(builder).connect();
        clients.add(client);
        return client;
    }

    /** The first call loads classes, which would be a cause of its own. */
    private QuorateClient warmClient(final Call call, final UnaryOperator<QuorateClientBuilder> options) {
        client(unchanged -> unchanged.listener(ClientListener.NONE));
        call.start(clients.get(clients.size() - 1), KEY).join();
        return client(options);
    }

    private static void afterTheFault(final Runnable end) {
        CompletableFuture.delayedExecutor(FAULT_MS, TimeUnit.MILLISECONDS).execute(end);
    }

    private void delayReplies(final long ms) {
        cluster.nodes()
                .forEach(node -> node.faults().replies(FaultPlan.NONE.withDelay(Delay.fixed(Duration.ofMillis(ms)))));
    }

    /** A batch is reported just after its end. */
    private void awaitReportOf(final String operation) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (heard.stream().noneMatch(call -> call.operation().equals(operation))) {
            assertTrue(
                    assertDoesNotThrow(() -> reports.tryAcquire(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)),
                    operation);
        }
    }

    private SlowCall assertSlowest(final String operation, final Cause cause) {
        awaitReportOf(operation);
        final SlowCall call = Collections.max(heard, Comparator.comparingLong(SlowCall::latencyNs));
        assertEquals(operation + " " + cause, call.operation() + " " + call.cause(), call::toString);
        assertEquals(
                call.latencyNs(),
                call.parts().stream().mapToLong(SlowCall.Part::ns).sum(),
                call::toString);
        assertFalse(call.hasFailed());
        assertFalse(call.toString().contains(VALUE) || call.toString().contains("/"), call::toString);
        return call;
    }

    @ParameterizedTest
    @EnumSource(Call.class)
    void shouldNameTheReplicasWhenTwoHavePaused(final Call call) {
        final QuorateClient client = warmClient(call, options -> options);
        final List<EmbeddedNode> paused = cluster.nodes().subList(1, 3);
        paused.forEach(EmbeddedNode::pause);
        afterTheFault(() -> paused.forEach(EmbeddedNode::resume));

        call.start(client, KEY).join();

        final String longest =
                assertSlowest(call.operation, Cause.REPLICA).parts().get(0).detail();
        assertEquals(1, heard.size(), heard::toString);
        assertTrue(
                paused.stream()
                        .anyMatch(node ->
                                longest.startsWith("for " + node.descriptor().name())),
                longest);
        assertFalse(longest.contains(cluster.nodes().get(0).descriptor().name()), longest);
    }

    @ParameterizedTest
    @EnumSource(Call.class)
    void shouldNameRetriesWhenReplicasHaveRefusedForAWhile(final Call call) {
        final QuorateClient client = warmClient(
                call, options -> options.maxRetries(100).retryBackoff(Duration.ofMillis(200), Duration.ofMillis(200)));
        final List<EmbeddedNode> full = cluster.nodes().subList(1, 3);
        full.forEach(node -> node.faults().requests(FaultPlan.NONE.withOverload(1)));
        afterTheFault(() -> full.forEach(node -> node.faults().clear()));

        call.start(client, KEY).join();

        assertTrue(assertSlowest(call.operation, Cause.RETRIES).toString().contains("(overloaded)"), heard::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"GET", "PUT", "INCREMENT", "GET_ALL"})
    @Tag("slow")
    @Tag("full")
    void shouldNameTheSendWindowWhenABurstIsAhead(final Call call) {
        final QuorateClient client = warmClient(call, options -> options);
        delayReplies(150);
        final Call ofBurst = call == Call.INCREMENT ? call : Call.PUT;
        final List<CompletableFuture<?>> burst = new ArrayList<>();
        IntStream.range(0, call == Call.INCREMENT ? 2_000 : 8_000)
                .forEach(i -> burst.add(ofBurst.start(client, "burst/" + i)));

        call.start(client, KEY).join();
        burst.forEach(CompletableFuture::join);

        heard.removeIf(slow -> String.valueOf(slow.key()).startsWith("burst/"));
        assertSlowest(call.operation, Cause.SEND_WINDOW);
    }

    @Test
    void shouldNameTheSendWindowWhenABlockingCallHasWaitedForCapacity() {
        final QuorateClient client = warmClient(Call.GET, options -> options.maxInFlight(1));
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<?> ahead = client.async().put("ahead", VALUE);
        afterTheFault(() -> cluster.nodes().forEach(EmbeddedNode::resume));

        client.get(KEY);
        ahead.join();

        heard.removeIf(slow -> !KEY.equals(slow.key()));
        assertSlowest("get", Cause.SEND_WINDOW);
    }

    @Test
    void shouldNameTheSendWindowWhenABlockingBatchHasWaitedForCapacity() {
        final QuorateClient client = warmClient(Call.GET_ALL, options -> options.maxInFlight(1));
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<?> ahead = client.async().put("ahead", VALUE);
        afterTheFault(() -> cluster.nodes().forEach(EmbeddedNode::resume));

        client.getAll(KEYS);
        ahead.join();

        heard.removeIf(slow -> "ahead".equals(slow.key()));
        assertSlowest("getAll", Cause.SEND_WINDOW);
    }

    @ParameterizedTest
    @EnumSource(names = {"GET", "INCREMENT", "GET_ALL", "ATOMIC_GET_ALL"})
    void shouldAnswerWhenTheLogBlocks(final Call call) throws Exception {
        final Logger log = Logger.getLogger("io.quorate.slow");
        final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
        log.setLevel(Level.INFO);
        log.setFilter(line -> unblocked.join());
        try {
            final QuorateClient client =
                    client(options -> options.listener(ClientListener.NONE).slowCallThreshold(Duration.ofMillis(1)));
            delayReplies(20);

            assertNotNull(call.start(client, KEY).get(30, TimeUnit.SECONDS));
        } finally {
            unblocked.complete(false);
            log.setFilter(null);
            log.setLevel(null);
        }
    }

    @Test
    void shouldNameRivalsWhenManyClientsChangeOneKey() {
        final List<QuorateClient> rivals = Stream.generate(() -> warmClient(Call.INCREMENT, options -> options))
                .limit(16)
                .toList();
        delayReplies(20);

        rivals.stream()
                .map(client -> Call.INCREMENT.start(client, KEY))
                .toList()
                .forEach(CompletableFuture::join);

        assertSlowest("increment", Cause.RIVALS);
    }

    @Test
    void shouldNameTheFunctionWhenAnUpdateIsSlow() {
        final QuorateClient client = warmClient(Call.INCREMENT, options -> options);

        client.atomic().update(KEY, before -> {
            final CompletableFuture<String> slowResult = new CompletableFuture<>();
            afterTheFault(() -> slowResult.complete(VALUE));
            return slowResult.join();
        });

        final SlowCall call = assertSlowest("update", Cause.FUNCTION);
        assertEquals(KEY, call.key());
        assertTrue(call.nsOf(Cause.FUNCTION) >= TimeUnit.MILLISECONDS.toNanos(FAULT_MS), call::toString);
    }

    @Test
    void shouldGiveEachAtomicCallItsOwnNameWhenItIsReported() {
        final AtomicKeys keys = client(options -> options.slowCallThreshold(Duration.ofNanos(1)))
                .atomic();

        keys.set(KEY, "1");
        keys.put(KEY, "1");
        keys.putIfAbsent(KEY, "1");
        final Version version = Objects.requireNonNull(keys.get(KEY).version());
        keys.replace(KEY, "2", version);
        keys.delete(KEY, version);
        keys.update(KEY, before -> "3");
        keys.delete(KEY);
        keys.setAll(Map.of("a", "1", "b", "2"));
        awaitReportOf("setAll");

        assertEquals(
                List.of("set", "put", "putIfAbsent", "get", "replace", "delete", "update", "delete", "setAll"),
                heard.stream().map(SlowCall::operation).toList());
    }

    @Test
    void shouldTellOfAFailureWhenItHasTakenLong() {
        final QuorateClient client =
                warmClient(Call.GET, options -> options.requestTimeout(Duration.ofMillis(FAULT_MS)));
        cluster.nodes().forEach(EmbeddedNode::pause);

        assertThrows(QuorumNotMetException.class, () -> client.get(KEY));

        assertTrue(
                heard.element().toString().matches("get failed after \\d+ ms: \\d+ ms for replicas in its read.*"),
                heard::toString);
        cluster.nodes().forEach(EmbeddedNode::resume);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLogAFewAccountsWhenManyCallsAreSlow(final boolean showsKeys) {
        final Logger log = Logger.getLogger("io.quorate.slow");
        final List<String> lines = new CopyOnWriteArrayList<>();
        log.setLevel(Level.INFO);
        log.setFilter(line -> !lines.add(line.getMessage()));
        try {
            final QuorateClient client = client(
                    options -> options.slowCallThreshold(Duration.ofNanos(1)).slowCallKeys(showsKeys));
            delayReplies(1);
            IntStream.range(0, 50).forEach(i -> client.put(KEY, VALUE));
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }

        assertEquals(50, heard.size());
        assertTrue(lines.size() >= 10 && lines.size() < 20, lines::toString);
        assertEquals("slow call: " + heard.element(), lines.get(0));
        assertEquals(showsKeys, lines.get(0).contains(KEY), lines.get(0));
    }
}
