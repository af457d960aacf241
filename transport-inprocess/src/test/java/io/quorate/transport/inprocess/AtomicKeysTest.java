package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.Codec;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ClockSkewException;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.validation.internal.DefaultPolicy;
import io.quorate.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Atomic keys as an application uses them, on an embedded cluster. */
@Timeout(120)
final class AtomicKeysTest {

    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private final MovableEnv nodeClock = new MovableEnv(new AtomicLong());
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().env(nodeClock).start();
    private final List<QuorateClient> clients = new ArrayList<>();
    private final QuorateClient client = connect(nodeClock.aheadMs());
    private final AtomicKeys keys = client.atomic();

    private QuorateClient connect(final AtomicLong aheadMs) {
        final QuorateClient connected = QuorateClient.builder()
                .target(String.join(",", cluster.addresses()))
                .transport(cluster.transport())
                .env(new MovableEnv(aheadMs))
                .requestTimeout(PATIENT)
                .connect();
        clients.add(connected);
        return connected;
    }

    @AfterEach
    void close() {
        clients.forEach(one -> one.close(Duration.ZERO));
        cluster.close();
    }

    private long phasesOf(final Runnable operation) {
        final long before = client.metrics().value(Counter.ATOMIC_PHASES);
        operation.run();
        return client.metrics().value(Counter.ATOMIC_PHASES) - before;
    }

    @Test
    void shouldNameTheHostAndTheTimeOfTheClaimWhenAWaiterGetsALease() {
        keys.withTtl(HOUR).put("leader", "somebody");
        final AtomicLong aheadMs = nodeClock.aheadMs();
        final QuorateClient waiter = connect(aheadMs);
        final var waiting = CompletableFuture.supplyAsync(
                () -> waiter.atomic().acquire("leader", HOUR, HOUR).orElseThrow());
        Poll.until("it waits", () -> waiter.metrics().value(Counter.ATOMIC_PHASES) >= 5 || waiting.isDone());
        final Instant freed = Instant.now().plusMillis(aheadMs.addAndGet(60_000));
        keys.delete("leader");

        try (Lease lease = waiting.join()) {
            final Matcher value = Pattern.compile("lease of process [0-9]+, on .+ since (.+), [-0-9a-f]{36}")
                    .matcher(keys.get("leader").text());
            assertTrue(lease.isHeld() && value.matches());
            assertTrue(Instant.parse(value.group(1)).getEpochSecond() >= freed.getEpochSecond(), value::group);
        }
        assertNull(keys.get("leader").text());
    }

    @Test
    void shouldGrantALeaseWhenValuesAreTooShortForTheHost() {
        try (QuorateClient small = QuorateClient.connect("quorate+embedded://?timeout=30s&max-value-bytes=64");
                Lease lease =
                        small.atomic().acquire("leader", HOUR, Duration.ZERO).orElseThrow()) {
            assertTrue(lease.isHeld());
        }
    }

    @Test
    void shouldKeepPlainAndAtomicKeysApartWhenTheyHaveOneName() {
        client.put("key", "plain");

        assertTrue(keys.putIfAbsent("key", "atomic").applied());

        assertEquals("plain", client.get("key").text());
        assertEquals("atomic", keys.get("key").text());
    }

    @Test
    void shouldReturnThePresentValueWhenAConditionFails() {
        final AtomicValue first = keys.put("key", "first").value();
        final AtomicValue second =
                keys.replace("key", "second", first.version()).value();
        final AtomicResult unchanged = new AtomicResult(false, second, second);

        assertEquals(unchanged, keys.putIfAbsent("key", "third"));
        assertEquals(unchanged, keys.replace("key", "third", first.version()));
        assertEquals(unchanged, keys.delete("key", first.version()));
        assertEquals(new AtomicResult(true, AtomicValue.ABSENT, second), keys.delete("key", second.version()));
        assertFalse(keys.delete("key").applied());
        assertTrue(keys.put("key", "again").value().version().compareTo(second.version()) > 0);
    }

    @Test
    void shouldTakeOneRoundTripWhenNobodyElseWrites() {
        assertEquals(1, phasesOf(() -> keys.get("key")));
        assertEquals(2, phasesOf(() -> keys.increment("key", 1)));
        assertEquals(1, phasesOf(() -> keys.increment("key", 1)));
        assertEquals(1, phasesOf(() -> keys.putIfAbsent("key", "1")));
        assertEquals(1, phasesOf(() -> keys.get("key")));
    }

    @Test
    void shouldShareARoundAndKeepTheirOrderWhenCallersWaitForOneKey() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final List<CompletableFuture<AtomicResult>> results = new ArrayList<>();

        final long phases = phasesOf(() -> {
            for (int i = 0; i < 100; i++) {
                results.add(keys.async().increment("counter", 1));
            }
            cluster.nodes().forEach(EmbeddedNode::resume);
            results.forEach(CompletableFuture::join);
        });

        assertEquals(2, phases);
        assertEquals(
                LongStream.rangeClosed(1, 100).boxed().toList(),
                results.stream().map(result -> result.join().value().number()).toList());
    }

    @Test
    void shouldCountEveryIncrementAndHaveOneWinnerWhenClientsRace() throws Exception {
        final ExecutorService threads = Executors.newCachedThreadPool();
        final AtomicInteger wins = new AtomicInteger();
        try {
            final List<Future<?>> racers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                final AtomicKeys own = connect(new AtomicLong(500L * i)).atomic();
                racers.add(threads.submit(() -> {
                    for (int round = 0; round < 250; round++) {
                        own.increment("counter", 1);
                        wins.addAndGet(own.putIfAbsent("name-" + round, "mine").applied() ? 1 : 0);
                    }
                }));
            }
            for (final Future<?> racer : racers) {
                racer.get(100, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }

        assertEquals(1_000, keys.get("counter").number());
        assertEquals(250, wins.get());
    }

    @Test
    void shouldChangeNothingWhenAFunctionThrowsOrAValueIsInvalid() {
        keys.put("key", "text");
        keys.put("full", Long.toString(Long.MAX_VALUE));
        final IllegalStateException own = new IllegalStateException();

        assertSame(
                own,
                assertThrows(
                        IllegalStateException.class,
                        () -> keys.update("key", text -> {
                            throw own;
                        })));
        final String tooLong = "v".repeat((1 << 20) + 1);
        assertThrows(ValidationException.class, () -> keys.update("key", text -> tooLong));
        assertThrows(ValidationException.class, () -> keys.put("key", tooLong));
        assertThrows(ValidationException.class, () -> keys.increment("key", 1));
        assertThrows(ValidationException.class, () -> keys.increment("full", 1));
        assertThrows(
                IllegalStateException.class,
                () -> keys.update("key", text -> keys.get("other").text()));
        assertThrows(IllegalArgumentException.class, () -> keys.withTtl(Duration.ZERO));

        assertEquals("text!", keys.update("key", text -> text + "!").value().text());
        assertFalse(keys.update("key", text -> null).value().found());
    }

    @Test
    void shouldKeepTheExpiryWhenAnIncrementOrUpdateHasNoTtl() {
        final Instant expiry = keys.withTtl(HOUR).increment("key", 1).value().expiresAt();

        assertEquals(expiry, keys.increment("key", 1).value().expiresAt());
        assertEquals(expiry, keys.update("key", text -> text + "0").value().expiresAt());
        assertNull(keys.put("key", "1").value().expiresAt());
    }

    @Test
    void shouldNeverShowAValueAgainWhenItWasFoundExpired() {
        keys.withTtl(Duration.ofSeconds(5)).put("session", "Ada");
        assertTrue(keys.get("session").found());

        nodeClock.aheadMs().set(6_000);
        assertFalse(keys.get("session").found());

        nodeClock.aheadMs().set(0);
        assertFalse(connect(new AtomicLong()).atomic().get("session").found());
    }

    @Test
    void shouldExpireNothingEarlyWhenAClientsClockIsWrong() {
        connect(new AtomicLong(-2 * HOUR.toMillis())).atomic().withTtl(HOUR).put("session", "Ada");

        assertTrue(keys.get("session").found());
        assertTrue(connect(new AtomicLong(2 * HOUR.toMillis()))
                .atomic()
                .get("session")
                .found());
    }

    @Test
    void shouldNameTheClocksWhenAClientCannotBeatAPromise() {
        keys.put("key", "now");

        final ClockSkewException behind = assertThrows(
                ClockSkewException.class,
                () -> connect(new AtomicLong(-HOUR.toMillis())).atomic().put("key", "past"));

        assertEquals(Outcome.NOT_APPLIED, behind.outcome());
        assertThrows(
                ClockSkewException.class,
                () -> connect(new AtomicLong(HOUR.toMillis())).atomic().put("key", "future"));
        assertEquals("now", keys.get("key").text());
    }

    @Test
    @Tag("slow")
    void shouldSettleAChangeWhenItWasInDoubtAndTheClientHasChangedTheKeySince() {
        keys.increment("counter", 1);
        cluster.node(1).pause();
        cluster.node(2).pause();
        final AtomicKeys hasty = keys.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(300)));
        final InDoubtException doubt = assertThrows(InDoubtException.class, () -> hasty.increment("counter", 10));
        assertEquals(
                Outcome.NOT_APPLIED,
                assertThrows(QuorumNotMetException.class, () -> hasty.increment("counter", 100))
                        .outcome());
        cluster.node(1).resume();

        assertEquals(12, keys.increment("counter", 1).value().number());

        assertEquals(AtomicFate.APPLIED, connect(new AtomicLong()).atomic().fateOf("counter", doubt.attempts()));
        assertEquals(1, client.metrics().value(Counter.FAILED_IN_DOUBT));
    }

    @Test
    void shouldEndEveryOperationWhenItIsCancelledOrTheClientIsClosed() {
        keys.put("written", "1");
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<AtomicResult> cancelled = keys.async().put("key", "1");
        final CompletableFuture<AtomicValue> get = keys.async().get("key");
        final CompletableFuture<AtomicResult> sent = keys.async().put("written", "2");

        assertTrue(cancelled.cancel(false));
        client.close(Duration.ZERO);

        assertInstanceOf(
                ClientClosedException.class,
                assertThrows(CompletionException.class, get::join).getCause());
        assertInstanceOf(
                InDoubtException.class,
                assertThrows(CompletionException.class, sent::join).getCause());
        assertThrows(ClientClosedException.class, () -> keys.get("key"));
        assertEquals(0, client.metrics().gauges().inFlight());
    }

    @Test
    void shouldKeepValuesAndVersionsWhenEveryStoreIsRebuiltInTurn() {
        final List<AtomicValue> written = IntStream.range(0, 50)
                .mapToObj(i -> keys.increment("key-" + i, i).value())
                .toList();

        for (final EmbeddedNode node : cluster.nodes()) {
            node.crash();
            node.restart();
        }
        // The client dials again after a pause, which may be longer than the retries of a get.
        while (client.nodes().stream().anyMatch(node -> node.lastProblem() != null)) {
            assertFalse(Thread.currentThread().isInterrupted(), "the client has not reconnected");
            Thread.onSpinWait();
        }

        assertEquals(
                written,
                IntStream.range(0, 50).mapToObj(i -> keys.get("key-" + i)).toList());
    }

    @Test
    void shouldGiveTheNextHolderAHigherTokenWhenALeaseIsReleased() throws Exception {
        final AtomicKeys other = connect(new AtomicLong()).atomic();
        final Lease first = keys.acquire("leader", PATIENT, Duration.ZERO).orElseThrow();
        assertEquals(Optional.empty(), other.acquire("leader", PATIENT, Duration.ofMillis(20)));
        final FutureTask<Lease> waiting =
                new FutureTask<>(() -> other.acquire("leader", PATIENT, PATIENT).orElseThrow());
        new Thread(waiting).start();

        first.close();

        try (Lease second = waiting.get(60, TimeUnit.SECONDS)) {
            assertTrue(second.isHeld() && second.token() > first.token());
            assertFalse(first.isHeld() || first.lost().isDone());
        }
        assertFalse(keys.get("leader").found());
    }

    @Test
    @Tag("slow")
    void shouldRenewALeaseAndTellOfItsLossWhenItsKeyIsTaken() throws Exception {
        try (Lease lease =
                keys.acquire("leader", Duration.ofSeconds(3), Duration.ZERO).orElseThrow()) {
            final Version acquired = keys.get("leader").version();
            while (acquired.equals(keys.get("leader").version())) {
                assertThrows(TimeoutException.class, () -> lease.lost().get(50, TimeUnit.MILLISECONDS));
            }
            assertEquals(acquired.timestamp(), lease.token());

            keys.set("leader", "somebody else");

            assertTrue(lease.lost().get(60, TimeUnit.SECONDS).contains("changed by somebody else"));
            assertFalse(lease.isHeld());
        }
        assertEquals("somebody else", keys.get("leader").text());
    }

    @Test
    void shouldLoseALeaseWhenItCannotBeRenewedOrTheClientIsClosed() throws Exception {
        final Lease closed = keys.acquire("other", HOUR, Duration.ZERO).orElseThrow();
        final Lease cutOff =
                keys.acquire("leader", Duration.ofMillis(600), Duration.ZERO).orElseThrow();

        cluster.nodes().forEach(EmbeddedNode::pause);

        assertTrue(cutOff.lost().get(60, TimeUnit.SECONDS).contains("could not be renewed"));
        assertTrue(closed.isHeld());
        client.close(Duration.ZERO);
        assertEquals("the client was closed", closed.lost().get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldOnlyReadWhenAnOperationLeavesAnAbsentKeyAbsent() {
        final Version other = keys.put("other", "1").value().version();

        assertEquals(
                1,
                phasesOf(() -> assertFalse(
                        keys.withTtl(HOUR).update("key", user -> user).applied())));
        assertEquals(
                1, phasesOf(() -> assertFalse(keys.replace("key", "1", other).applied())));
        assertEquals(1, phasesOf(() -> assertFalse(keys.delete("key", other).applied())));
        assertEquals(1, phasesOf(() -> assertFalse(keys.delete("key").applied())));
        assertEquals(
                1, phasesOf(() -> assertThrows(NullPointerException.class, () -> keys.update("key", String::trim))));
        assertEquals(1, phasesOf(() -> assertEquals(AtomicFate.UNKNOWN, keys.fateOf("key", List.of(other)))));
    }

    @Test
    void shouldSaveTheFirstReadWhenItHasSeenTheKeysValue() {
        connect(new AtomicLong(-1_000)).atomic().put("key", "1");
        final Version seen = keys.get("key").version();

        assertEquals(2, phasesOf(() -> keys.replace("key", "2", seen)));
    }

    @Test
    void shouldCountWithinAWindowWhenTheTtlIsInitial() {
        final AtomicKeys window = keys.withInitialTtl(HOUR);
        final Instant end = window.increment("key", 1).value().expiresAt();
        nodeClock.aheadMs().set(HOUR.toMillis() / 2);
        assertEquals(end, window.async().increment("key", 1).join().value().expiresAt());
        assertEquals(end, window.update("key", text -> text).value().expiresAt());
        assertEquals(end, window.put("key", "7").value().expiresAt());

        nodeClock.aheadMs().set(HOUR.toMillis() + PATIENT.toMillis());
        final AtomicValue next = window.increment("key", 1).value();

        assertEquals(1, next.number());
        assertTrue(next.expiresAt().isAfter(end.plus(HOUR)));
    }

    @Test
    void shouldLetBothWriteWhenTheirClocksAreAtOppositeLimits() {
        try (EmbeddedCluster nodes = EmbeddedCluster.builder()
                        .placement(RingConfig.DEFAULT, true)
                        .start();
                QuorateClient ahead = nodes.clientBuilder()
                        .env(new MovableEnv(new AtomicLong(9_900)))
                        .requestTimeout(PATIENT)
                        .connect();
                QuorateClient behind = nodes.clientBuilder()
                        .env(new MovableEnv(new AtomicLong(-9_900)))
                        .requestTimeout(PATIENT)
                        .connect()) {
            for (int i = 0; i < 6; i++) {
                final QuorateClient writer = i % 2 == 0 ? ahead : behind;
                assertEquals(i + 1, writer.atomic().increment("key", 1).value().number());
                writer.put("plain", "value " + i);
                assertEquals("value " + i, ahead.get("plain").text());
            }
        }
    }

    /** An interrupt amid the accept, which only the first node gets in time. */
    @Test
    void shouldSettleTheRightKeyWhenAMapsChangeWasInDoubt() {
        final AtomicMap<Long> stock = keys.map("stock", Codec.LONG);
        stock.put("tea", 10L);
        keys.put("tea", "another key");
        final Thread caller = Thread.currentThread();
        final OperationCancelledException cancelled = assertThrows(
                OperationCancelledException.class,
                () -> stock.update("tea", count -> {
                    cluster.node(1).pause();
                    cluster.node(2).pause();
                    caller.interrupt();
                    return count - 1;
                }));
        assertTrue(Thread.interrupted());
        cluster.node(1).resume();
        final InDoubtException doubt = assertInstanceOf(InDoubtException.class, cancelled.getCause());

        assertTrue(assertThrows(IllegalArgumentException.class, () -> keys.fateOf("tea", doubt.attempts()))
                .getMessage()
                .contains("stock/tea"));
        assertEquals(AtomicFate.APPLIED, keys.fateOf(doubt));
        assertEquals(AtomicFate.APPLIED, keys.fateOf("stock/tea", List.copyOf(doubt.attempts())));
    }

    @Test
    void shouldKeepFewFuturesAndTellEveryListenerWhenLostIsPolled() throws Exception {
        final Lease lease = keys.acquire("leader", HOUR, Duration.ZERO).orElseThrow();
        final Set<CompletableFuture<String>> polled = new HashSet<>();
        IntStream.range(0, 10_000).forEach(i -> polled.add(lease.lost()));
        final CompletableFuture<String> listener = lease.lost().thenApply(reason -> reason);
        lease.lost().cancel(false);
        assertFalse(lease.lost().isDone());

        client.close(Duration.ZERO);

        assertTrue(polled.size() < 100);
        assertEquals("the client was closed", listener.get(60, TimeUnit.SECONDS));
    }

    @Test
    void shouldKeepTheNameTakenWhenALeaseIsClosedBeforeItsMinimumHold() {
        final String longest = "n".repeat(DefaultPolicy.ANY_BYTES.maxKeyBytes());
        keys.acquire(longest, PATIENT, Duration.ZERO, HOUR).orElseThrow().close();
        nodeClock.aheadMs().set(HOUR.toMillis() / 2);
        assertEquals(Optional.empty(), keys.acquire(longest, PATIENT, Duration.ofMillis(50)));

        nodeClock.aheadMs().set(HOUR.toMillis() + PATIENT.toMillis());

        assertTrue(keys.acquire(longest, PATIENT, Duration.ZERO).isPresent());
    }

    /** The machine's environment, with a wall clock that a test sets. */
    private record MovableEnv(SystemEnv real, AtomicLong aheadMs) implements Env {

        MovableEnv(final AtomicLong aheadMs) {
            this(new SystemEnv("test-timer"), aheadMs);
        }

        @Override
        public long nowNs() {
            return real.nowNs();
        }

        @Override
        public long wallMs() {
            return real.wallMs() + aheadMs.get();
        }

        @Override
        public long random() {
            return real.random();
        }

        @Override
        public void wakeAt(final long atNs) {
            real.wakeAt(atNs);
        }

        @Override
        public void start(final Runnable onWake) {
            real.start(onWake);
        }

        @Override
        public void close() {
            real.close();
        }
    }

    @Test
    void shouldNotCallAChangeRetryableWhenItIsCancelledWhileAnotherThreadIsAtWork() throws Exception {
        final CountDownLatch entered = new CountDownLatch(1);
        final Semaphore goOn = new Semaphore(0);
        final CompletableFuture<AtomicResult> other = CompletableFuture.supplyAsync(() -> keys.update("slow", text -> {
            entered.countDown();
            goOn.acquireUninterruptibly();
            goOn.release();
            return "done";
        }));
        assertTrue(entered.await(30, TimeUnit.SECONDS));

        final CompletableFuture<AtomicResult> increment = keys.async().increment("counter", 1);
        assertTrue(increment.cancel(true));
        goOn.release();

        Throwable cause = assertThrows(CancellationException.class, increment::join);
        while (!(cause instanceof OperationCancelledException)) {
            cause = cause.getCause();
        }
        assertEquals(Outcome.INDETERMINATE, ((OperationCancelledException) cause).outcome());
        assertFalse(((OperationCancelledException) cause).retryable());
        assertTrue(other.get(30, TimeUnit.SECONDS).applied());
    }
}
