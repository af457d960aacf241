package io.quorate.shedlock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorateLockProviderTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final String KEY = "shedlock/job";

    private final AtomicLong skippedMs = new AtomicLong();
    /** Only one node takes accepts, until the client has counted so many writes in doubt. */
    private final AtomicLong doubts = new AtomicLong();
    /** The same, until it has begun so many phases. */
    private final AtomicLong outageUntilPhase = new AtomicLong();

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().env(clock()).start();
    private final QuorateClient client = cluster.clientBuilder()
            .transport(doubtful(cluster.transport()))
            .env(clock())
            .requestTimeout(Duration.ofMinutes(1))
            .connect();
    private final LockProvider provider = new QuorateLockProvider(client);
    private final LockProvider rival = new QuorateLockProvider(client);

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void shouldHaveOneHolderWhenManyTry() {
        final List<SimpleLock> held = IntStream.range(0, 20)
                .parallel()
                .boxed()
                .flatMap(i -> lock(provider, 0).stream())
                .toList();

        assertEquals(1, held.size());
        assertTrue(client.atomic().get(KEY).text().matches("1 [-0-9a-f]{36} on .+ since [-0-9T:]+Z"));
        held.get(0).unlock();
        assertTrue(lock(rival, 0).isPresent());
        assertThrows(IllegalStateException.class, held.get(0)::unlock);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void shouldLeaveTheNextLockAloneWhenAnUnlockOrExtensionIsLate(final int atLeastMinutes) {
        final SimpleLock first = lock(provider, atLeastMinutes).orElseThrow();
        skip(61);
        final SimpleLock second = lock(provider, atLeastMinutes).orElseThrow();
        skip(61);
        assertTrue(lock(provider, 0).isPresent());
        final AtomicValue third = client.atomic().get(KEY);

        first.unlock();

        assertEquals(Optional.empty(), second.extend(HOUR, HOUR));
        assertEquals(third, client.atomic().get(KEY));
    }

    @Test
    void shouldCountTheMinimumHoldFromTheLockWhenItIsReleased() {
        final SimpleLock early = lock(provider, 30).orElseThrow();
        final Instant atMost = client.atomic().get(KEY).expiresAt();
        skip(20);
        early.unlock();
        assertEquals(
                atMost.minus(Duration.ofMinutes(30)), client.atomic().get(KEY).expiresAt());
        assertFalse(lock(provider, 0).isPresent());

        skip(11);
        final SimpleLock late = lock(provider, 30).orElseThrow();
        skip(40);
        late.unlock();
        assertTrue(lock(rival, 0).isPresent());
    }

    @Test
    void shouldExtendOnlyWhenTheLockHasNotExpired() {
        final SimpleLock lock = lock(provider, 0).orElseThrow();
        skip(50);
        final SimpleLock extended = lock.extend(HOUR, Duration.ZERO).orElseThrow();
        skip(50);
        assertFalse(lock(rival, 0).isPresent());
        skip(11);
        assertFalse(extended.extend(HOUR, Duration.ZERO).isPresent());
    }

    @Test
    void shouldSettleWhenALockAnExtensionAndAnUnlockAreInDoubt() {
        doubts.incrementAndGet();
        final SimpleLock lock = lock(provider, 0).orElseThrow();
        doubts.incrementAndGet();
        final SimpleLock extended = lock.extend(HOUR, Duration.ZERO).orElseThrow();
        assertFalse(lock(rival, 0).isPresent());
        doubts.incrementAndGet();
        extended.unlock();

        assertEquals(3, client.metrics().value(Counter.FAILED_IN_DOUBT));
        assertTrue(lock(rival, 0).isPresent());
    }

    @Test
    void shouldKeepTheLockWhenAnExtensionStaysInDoubtForLong() {
        final SimpleLock lock = lock(provider, 0).orElseThrow();
        skip(50);
        // Several calls fail, and not only the first in doubt.
        outageUntilPhase.set(client.metrics().value(Counter.ATOMIC_PHASES) + 8);

        assertTrue(lock.extend(HOUR, Duration.ZERO).isPresent());
        assertTrue(client.metrics().value(Counter.FAILED_IN_DOUBT) > 0);
        skip(50);
        assertFalse(lock(rival, 0).isPresent());
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldNotWaitForTheExpiryWhenALockOrAnUnlockHasFailed() {
        // Every majority now has the node that takes the write in doubt.
        cluster.node(2).crash();
        doubts.set(Long.MAX_VALUE);
        assertThrows(LockException.class, () -> lock(provider, 0));
        assertEquals(List.of("job"), QuorateLockProvider.awaitUnlocks(client, Duration.ZERO));
        doubts.set(0);
        assertEquals(List.of(), QuorateLockProvider.awaitUnlocks(client, Duration.ofMinutes(1)));
        assertNull(client.atomic().get(KEY).text());
        final SimpleLock lock = lock(provider, 0).orElseThrow();
        assertFalse(lock(provider, 0).isPresent());

        cluster.node(0).faults().requests(FaultPlan.NONE.withRefuse(1));
        assertThrows(LockException.class, lock::unlock);
        assertEquals(List.of("job"), QuorateLockProvider.awaitUnlocks(client, Duration.ZERO));
        cluster.node(0).faults().clear();
        assertEquals(List.of(), QuorateLockProvider.awaitUnlocks(client, Duration.ofMinutes(1)));
        assertTrue(lock(rival, 0).isPresent());
    }

    @Test
    void shouldStopTryingWhenTheLockHasNoTimeLeftOrTheClientIsClosed() {
        final SimpleLock lasting = lock(provider, 0).orElseThrow();
        final SimpleLock brief = provider.lock(
                        new LockConfiguration(Instant.EPOCH, "brief", Duration.ofMillis(300), Duration.ZERO))
                .orElseThrow();
        cluster.nodes().forEach(node -> node.crash());

        assertThrows(LockException.class, () -> brief.extend(HOUR, Duration.ZERO));
        client.close();
        assertThrows(LockException.class, () -> lasting.extend(HOUR, Duration.ZERO));
        assertTrue(
                assertThrows(LockException.class, lasting::unlock).getMessage().contains("ends by its lockAtMostFor"));
    }

    @Test
    void shouldLockWhenValuesAreTooShortForTheHost() {
        try (QuorateClient small = QuorateClient.connect("quorate+embedded://?timeout=30s&max-value-bytes=40")) {
            assertTrue(lock(new QuorateLockProvider(small), 0).isPresent());
        }
    }

    @Test
    void shouldUnlockWhenTheJobWasInterrupted() {
        final SimpleLock lock = lock(provider, 0).orElseThrow();
        Thread.currentThread().interrupt();
        lock.unlock();

        assertTrue(Thread.interrupted());
        assertTrue(lock(rival, 0).isPresent());
    }

    @Test
    void shouldKeepAnExpiryExactlyWhenItIsInRange() {
        final Instant last = Instant.parse("2999-12-31T23:59:59.999Z");

        assertEquals(
                last,
                client.atomic()
                        .async()
                        .withExpiry(last)
                        .increment("n", 1)
                        .join()
                        .value()
                        .expiresAt());
        assertEquals(
                last,
                client.atomic()
                        .withExpiry(last)
                        .update("u", none -> "v")
                        .value()
                        .expiresAt());
        assertThrows(IllegalArgumentException.class, () -> client.atomic().withExpiry(last.plusMillis(1)));
        assertThrows(IllegalArgumentException.class, () -> client.atomic().withExpiry(Instant.MIN));
    }

    /** The caller's time is decades off. */
    private static Optional<SimpleLock> lock(final LockProvider locks, final int atLeastMinutes) {
        return locks.lock(new LockConfiguration(Instant.EPOCH, "job", HOUR, Duration.ofMinutes(atLeastMinutes)));
    }

    private void skip(final int minutes) {
        skippedMs.addAndGet(TimeUnit.MINUTES.toMillis(minutes));
    }

    private Env clock() {
        final Env real = new SystemEnv("lock-test-timer");
        return proxy(Env.class, (self, method, arguments) -> switch (method.getName()) {
            case "wallMs" -> real.wallMs() + skippedMs.get();
            default -> method.invoke(real, arguments);
        });
    }

    private Transport doubtful(final Transport real) {
        return proxy(Transport.class, (self, method, arguments) -> {
            final Object result = method.invoke(real, arguments);
            return result instanceof ReplicaConnection connection ? doubtful(connection) : result;
        });
    }

    private ReplicaConnection doubtful(final ReplicaConnection real) {
        return proxy(ReplicaConnection.class, (self, method, arguments) -> {
            if (method.getName().equals("send")) {
                final boolean fails = ((ReplicaRequest) arguments[1]).kind() == ReplicaRequest.ACCEPT
                        && (client.metrics().value(Counter.FAILED_IN_DOUBT) < doubts.get()
                                || client.metrics().value(Counter.ATOMIC_PHASES) < outageUntilPhase.get());
                cluster.nodes().subList(1, 3).forEach(node -> node.faults()
                        .requests(FaultPlan.NONE.withRefuse(fails ? 1 : 0)));
            }
            return method.invoke(real, arguments);
        });
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
