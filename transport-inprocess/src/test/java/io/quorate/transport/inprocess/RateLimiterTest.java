package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.RateLimitResult;
import io.quorate.RateLimiter;
import io.quorate.engine.internal.limit.Allowance;
import io.quorate.engine.internal.limit.Allowances;
import io.quorate.engine.internal.limit.WindowLimit;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.Poll;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rate limiter's API, on an embedded cluster. */
final class RateLimiterTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().storeLimits(1_000_000, 32 << 20).start();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final QuorateClient client = connect();
    private final RateLimiter limiter = client.atomic().rateLimiter("calls", 10, HOUR);

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void shouldCountOnlyUsedPermitsWhenTheClientHasClosed() {
        final List<String> keys = List.of("ada", "long".repeat(30));
        try (QuorateClient leaving = connect()) {
            final RateLimiter quota = leaving.atomic().rateLimiter("quota", 10_000, HOUR);
            for (final String key : keys) {
                IntStream.range(0, 300).forEach(call -> quota.tryAcquire(key));
                assertTrue(client.atomic().get("quota/3600000ms/" + key).number() > 300);
            }
        }

        keys.forEach(key ->
                assertEquals(300, client.atomic().get("quota/3600000ms/" + key).number()));
    }

    @Test
    void shouldTakeAllOrNothingWhenACallNeedsSeveralPermits() {
        assertEquals(3, limiter.tryAcquire("ada", 7).remaining());

        final RateLimitResult refused = limiter.tryAcquire("ada", 4);

        assertFalse(refused.allowed());
        assertEquals(3, refused.remaining());
        assertEquals(3_600, (int) refused.retryAfterSeconds(), 60);
        assertEquals(0, limiter.async().tryAcquire("ada", 3).join().retryAfterSeconds());
        assertTrue(limiter.tryAcquire("bob").allowed());
        assertTrue(client.atomic()
                .rateLimiter("calls", 10, Duration.ofDays(1))
                .tryAcquire("ada")
                .allowed());
        assertEquals(10, client.atomic().get("calls/3600000ms/ada").number());
    }

    @Test
    void shouldSendNothingWhenAnEqualLimiterKnowsThatTheWindowIsUsedUp() {
        final String key = "k".repeat(100);
        limiter.tryAcquire(key + 1, 10);
        final long phases = client.metrics().value(Counter.ATOMIC_PHASES);

        assertFalse(client.atomic()
                .async()
                .rateLimiter("calls", 10, HOUR)
                .tryAcquire(key + 1)
                .join()
                .allowed());

        assertEquals(phases, client.metrics().value(Counter.ATOMIC_PHASES));
        assertTrue(limiter.tryAcquire(key + 2).allowed());
    }

    @Test
    void shouldGiveACounterItsTtlWhenItHasNone() {
        client.atomic().put("calls/3600000ms/ada", "99");

        assertEquals(3_600, (int) limiter.tryAcquire("ada").retryAfterSeconds(), 60);
        assertEquals(99, client.atomic().get("calls/3600000ms/ada").number());
    }

    @Test
    void shouldTakeNothingAheadWhenBlocksAreOff() {
        final RateLimiter large = client.atomic().rateLimiter("large", Long.MAX_VALUE, HOUR);
        for (int call = 0; call < 1_500; call++) {
            assertTrue(large.tryAcquire("with").allowed());
            assertTrue(large.withoutBlocks().tryAcquire("without").allowed());
        }

        assertTrue(client.atomic().get("large/3600000ms/with").number() > 1_500);
        assertEquals(1_500, client.atomic().get("large/3600000ms/without").number());
    }

    @Test
    void shouldAllowExactlyTheLimitWhenThreadsOfSeveralClientsUseItUp() throws Exception {
        final List<QuorateClient> clients =
                Stream.generate(this::connect).limit(4).toList();
        final ExecutorService threads = Executors.newCachedThreadPool();
        try {
            final List<CompletableFuture<Long>> counts = IntStream.range(0, 12)
                    .mapToObj(thread -> clients.get(thread % 4).atomic().rateLimiter("shared", 5_000, HOUR))
                    .map(shared -> CompletableFuture.supplyAsync(
                            () -> IntStream.range(0, 6_000)
                                    .filter(call -> shared.tryAcquire("k").allowed())
                                    .count(),
                            threads))
                    .toList();

            assertEquals(
                    5_000, counts.stream().mapToLong(CompletableFuture::join).sum());
        } finally {
            threads.shutdown();
            clients.forEach(QuorateClient::close);
        }
    }

    @Test
    void shouldFollowItsFallbackWhenThereIsNoQuorum() {
        final RateLimiter hasty = client.atomic()
                .with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(100)))
                .rateLimiter("calls", 10, HOUR);
        final RateLimiter open = hasty.withFallback(RateLimiter.Fallback.ALLOW);
        limiter.tryAcquire("flood", 10);
        cluster.node(0).crash();
        cluster.node(1).pause();

        assertThrows(QuorumNotMetException.class, () -> hasty.tryAcquire("ada"));
        assertTrue(open.tryAcquire("ada").allowed());
        assertNotNull(open.async().tryAcquire("ada").join().failure());
        assertEquals(
                1,
                hasty.withFallback(RateLimiter.Fallback.REFUSE)
                        .tryAcquire("ada")
                        .retryAfterSeconds());
        assertFalse(open.tryAcquire("flood").allowed());
        assertNotNull(open.peek("flood").failure());
        assertThrows(QuorateException.class, () -> open.reset("flood"));
        assertEquals(
                List.of(1L, 1L, 3L),
                Stream.of(Counter.LIMITER_ALLOWED, Counter.LIMITER_REFUSED, Counter.LIMITER_FALLBACKS)
                        .map(client.metrics()::value)
                        .toList());
    }

    @Test
    void shouldCloseAtOnceWhenOnlyTheCheckOfARefusalHangs() {
        final RateLimiter patient =
                client.atomic().with(CallOptions.DEFAULT.withTimeout(HOUR)).rateLimiter("calls", 10, HOUR);
        patient.tryAcquire("flood", 10);
        Poll.until("all have answered", () -> client.metrics().gauges().lingering() == 0);
        cluster.node(0).pause();
        cluster.node(1).pause();
        Poll.until(
                "a check has begun",
                () -> !patient.tryAcquire("flood").allowed() && client.metrics().value(Counter.ATOMIC_GETS) > 0);

        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> client.close(HOUR));
    }

    @Test
    void shouldThrowDespiteItsFallbackWhenTheCallIsWrong() {
        final RateLimiter open = limiter.withFallback(RateLimiter.Fallback.ALLOW);
        client.atomic().put("calls/3600000ms/text", "no number");
        open.tryAcquire("ada", 10);

        assertThrows(ValidationException.class, () -> open.tryAcquire("text"));
        assertThrows(ValidationException.class, () -> open.peek("text"));
        assertThrows(ValidationException.class, () -> open.tryAcquire("k".repeat(100_000)));
        assertThrows(IllegalArgumentException.class, () -> open.tryAcquire("ada", 0));
        assertThrows(IllegalArgumentException.class, () -> open.tryAcquire("ada", 11));
        assertThrows(IllegalArgumentException.class, () -> client.atomic().rateLimiter("a/b", 1, HOUR));
        assertThrows(IllegalArgumentException.class, () -> client.atomic().rateLimiter("a", 0, HOUR));
        assertThrows(IllegalArgumentException.class, () -> client.atomic().rateLimiter("a", 1, Duration.ZERO));
        client.close();
        assertThrows(ClientClosedException.class, () -> open.tryAcquire("ada"));
    }

    @Test
    void shouldOutlastCachesAndLeaveSpaceForOthersWhenNodesFill() {
        final String row = "v".repeat(10_000);
        assertThrows(QuorateException.class, () -> IntStream.range(0, 10_000)
                .forEach(i -> client.atomic().asCache().set("row/" + i, row)));
        final RateLimiter closed = limiter.withFallback(RateLimiter.Fallback.REFUSE);
        assertTrue(closed.tryAcquire("ada").allowed());

        final RateLimitResult refused = IntStream.range(0, 200_000)
                .mapToObj(i -> closed.tryAcquire("k".repeat(200) + i))
                .filter(result -> !result.allowed())
                .findFirst()
                .orElseThrow();

        assertTrue(refused.failure().getMessage().contains("rate limits only up to 75%"), refused::toString);
        assertEquals(8, closed.tryAcquire("ada").remaining(), "a window that has begun goes on");
        assertTrue(client.atomic().put("session", row).applied());
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepABusyKeyAndBoundedMemoryWhenAMillionOthersPass() {
        final FakeEnv env = new FakeEnv();
        final Allowances table = new Allowances(env);
        final WindowLimit limit = new WindowLimit("calls", 10, 1_000, true);
        final Allowance busy = table.of(limit, "busy");
        final List<Allowance> sample = new ArrayList<>();
        for (int key = 0; key < 1_000_000; key++) {
            env.advanceNs(1);
            final Allowance other = table.of(limit, "key-" + key);
            if (key % 100 == 0) {
                sample.add(other);
                busy.tryLocally(1);
            }
        }

        assertSame(busy, table.of(limit, "busy"));
        assertTrue(IntStream.range(0, sample.size())
                        .filter(i -> table.of(limit, "key-" + i * 100) == sample.get(i))
                        .count()
                < 700);
    }

    @Test
    void shouldLetAUserInAtOnceWhenAnyLimiterOfItsClientResetsTheWindow() {
        limiter.tryAcquire("ada", 10);
        limiter.tryAcquire("bob", 10);

        assertTrue(client.atomic().rateLimiter("calls", 3, HOUR).withoutBlocks().reset("ada"));

        assertFalse(limiter.async().reset("ada").join());
        assertEquals(9, limiter.tryAcquire("ada").remaining());
        assertFalse(limiter.tryAcquire("bob").allowed());
    }

    @Test
    void shouldRememberAndResetEveryRefusalWhenManyLimitsShareACounter() {
        final List<RateLimiter> levels = IntStream.rangeClosed(1, 200)
                .mapToObj(level -> client.atomic().rateLimiter("calls", 10L * level, HOUR))
                .toList();
        assertTrue(levels.get(199).tryAcquire("ada", 2_000).allowed());
        levels.forEach(level -> assertFalse(level.tryAcquire("ada").allowed()));

        cluster.nodes().forEach(EmbeddedNode::pause);
        levels.forEach(level -> assertFalse(level.tryAcquire("ada").allowed()));
        cluster.nodes().forEach(EmbeddedNode::resume);

        limiter.reset("ada");
        levels.forEach(level -> assertTrue(level.tryAcquire("ada").allowed()));
    }

    @Test
    void shouldTakeNothingAndSeeAResetAtOnceWhenItPeeks() {
        assertEquals(new RateLimitResult(true, 10, 10, Duration.ZERO, null), limiter.peek("ada"));
        limiter.tryAcquire("ada", 9);
        assertEquals(1, limiter.async().peek("ada").join().remaining());
        assertTrue(limiter.tryAcquire("ada").allowed());
        try (QuorateClient other = connect()) {
            final RateLimiter support = other.atomic().rateLimiter("calls", 10, HOUR);
            assertEquals(3_600, (int) support.peek("ada").retryAfterSeconds(), 60);
            support.reset("ada");
        }

        assertTrue(limiter.peek("ada").allowed());
        assertTrue(limiter.tryAcquire("ada").allowed());
    }

    @Test
    void shouldLimitEachMonthWithoutAWarningWhenTheMonthIsInTheKey() {
        for (final YearMonth month : List.of(YearMonth.of(2030, 1), YearMonth.of(2030, 2))) {
            final RateLimiter quota = client.atomic().rateLimiter("calls", 20, Duration.ofDays(32));
            assertEquals(
                    20,
                    IntStream.range(0, 30)
                            .filter(call -> quota.tryAcquire(month + "/ada").allowed())
                            .count());
        }

        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldWarnOnceWhenAWindowChangesOrHasAnExpiry() {
        for (int call = 0; call < 20; call++) {
            client.atomic().rateLimiter("shrinking", 10, Duration.ofDays(9).minusSeconds(call));
            client.atomic().withExpiry(Instant.parse("2100-01-01T00:00:00Z")).rateLimiter("dated", 10, HOUR);
        }

        assertEquals(2, warnings.size(), warnings::toString);
        assertTrue(
                warnings.get(0).contains("ignores withExpiry")
                        && warnings.get(1).contains("limits nothing"),
                warnings::toString);
    }

    private QuorateClient connect() {
        return cluster.clientBuilder()
                .requestTimeout(Duration.ofSeconds(30))
                .listener(new ClientListener() {
                    @Override
                    public void onConfigurationWarning(final String warning) {
                        warnings.add(warning);
                    }
                })
                .connect();
    }
}
