package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.CallOptions;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.LeaseNotAcquiredException;
import io.quorate.metrics.ClientListener;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease is released when nobody can use it any more, and never before. */
@Timeout(120)
final class LeaseOwnershipTest {

    private static final String NAME = "order";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Executor FULL = task -> {
        throw new RejectedExecutionException();
    };

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.clientBuilder()
            .requestTimeout(Duration.ofSeconds(30))
            .listener(new ClientListener() {
                @Override
                public void onConfigurationWarning(final String warning) {
                    warnings.add(warning);
                }
            })
            .connect();
    private final AtomicKeys keys = client.atomic();
    private final Queue<Runnable> busy = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    private boolean isTaken(final String name) {
        return keys.holderOf(name).isPresent();
    }

    private CompletableFuture<Optional<Lease>> acquire(final String name) {
        return keys.async().acquire(name, HOUR, HOUR);
    }

    private static Throwable failureOf(final CompletableFuture<?> future) {
        return assertThrows(CompletionException.class, future::join).getCause();
    }

    @Test
    void shouldReleaseWhenBlockingWorkReturnsOrThrows() {
        assertEquals("true", keys.withLease(NAME, HOUR, HOUR, lease -> String.valueOf(isTaken(NAME))));
        assertFalse(isTaken(NAME));

        assertThrows(
                IOException.class,
                () -> keys.withLease(NAME, HOUR, HOUR, lease -> {
                    Thread.currentThread().interrupt();
                    throw new IOException();
                }));
        assertTrue(Thread.interrupted());
        assertFalse(isTaken(NAME));
    }

    @Test
    void shouldNotRunTheWorkWhenOthersHoldTheLease() {
        assertTrue(keys.acquire(NAME, HOUR, HOUR).isPresent());
        final AtomicInteger runs = new AtomicInteger();

        assertThrows(
                LeaseNotAcquiredException.class,
                () -> keys.withLease(NAME, HOUR, Duration.ZERO, lease -> runs.incrementAndGet()));
        assertInstanceOf(
                LeaseNotAcquiredException.class,
                failureOf(keys.async()
                        .withLease(
                                NAME,
                                HOUR,
                                Duration.ofMillis(30),
                                lease -> CompletableFuture.completedFuture(runs.incrementAndGet()))));
        assertEquals(0, runs.get());
    }

    @Test
    void shouldReleaseBeforeTheFutureEndsWhenWorkEndsInAnyWay() {
        assertNull(keys.async()
                .withLease(NAME, HOUR, HOUR, lease -> CompletableFuture.completedFuture(null))
                .join());
        assertFalse(isTaken(NAME));

        final Map<Class<?>, Function<Lease, CompletionStage<String>>> failing = Map.of(
                IOException.class, lease -> CompletableFuture.failedFuture(new IOException()),
                NullPointerException.class, lease -> null,
                RejectedExecutionException.class, lease -> CompletableFuture.supplyAsync(lease::name, FULL));
        failing.forEach((type, work) -> {
            assertInstanceOf(type, failureOf(keys.async().withLease(NAME, HOUR, HOUR, work)));
            assertFalse(isTaken(NAME));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldUntilTheWorkEndsWhenItsCallerGivesUp(final boolean isLaterStage) {
        final CompletableFuture<Lease> begun = new CompletableFuture<>();
        final CompletableFuture<String> work = new CompletableFuture<>();
        final var whole = keys.async().withLease(NAME, HOUR, HOUR, lease -> {
            begun.complete(lease);
            return work;
        });
        final Lease lease = begun.join();

        assertTrue((isLaterStage ? whole.thenApply(String::strip) : whole).cancel(true));
        assertTrue(isTaken(NAME) && lease.isHeld() && !work.isDone());

        work.complete("");
        Poll.until("it is free", () -> !isTaken(NAME));
    }

    @Test
    void shouldReleaseAndFailWhenThePoolRefusesTheWork() {
        assertInstanceOf(
                RejectedExecutionException.class,
                failureOf(keys.async()
                        .with(CallOptions.DEFAULT.withExecutor(FULL))
                        .withLease(NAME, HOUR, HOUR, CompletableFuture::completedFuture)));
        assertFalse(isTaken(NAME));
    }

    @Test
    void shouldReleaseAndSkipTheWorkWhenItTimesOutInABusyPool() {
        final AtomicInteger runs = new AtomicInteger();
        final var whole = keys.async()
                .with(CallOptions.DEFAULT.withExecutor(busy::add))
                .withLease(NAME, HOUR, HOUR, lease -> CompletableFuture.completedFuture(runs.incrementAndGet()));
        Poll.until("it has won", () -> !busy.isEmpty());

        assertInstanceOf(TimeoutException.class, failureOf(whole.orTimeout(1, TimeUnit.MILLISECONDS)));
        Poll.until("it is free", () -> !isTaken(NAME));
        busy.forEach(Runnable::run);
        assertEquals(0, runs.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("FutureReturnValueIgnored") // as in the programs that it imitates
    void shouldReleaseOnlyWhatNoCodeCanHaveReceivedWhenStagesAreSkipped(final boolean isWonLater) {
        final Consumer<Optional<?>> use = won -> assertTrue(isWonLater || ((Lease) won.orElseThrow()).isHeld());
        final Map<String, Consumer<CompletableFuture<Optional<Lease>>>> otherUses = Map.of(
                "accepted",
                won -> won.thenAccept(lease -> {}),
                "queued",
                won -> won.thenAcceptAsync(lease -> {}, task -> {}),
                "copied",
                CompletableFuture::copy,
                "any",
                won -> CompletableFuture.anyOf(won, new CompletableFuture<>())
                        .thenAccept(lease -> use.accept((Optional<?>) lease)),
                "combined",
                won -> new CompletableFuture<>().thenAcceptBoth(won, (none, lease) -> {}),
                "asked",
                won -> won.getNow(Optional.empty()));
        if (isWonLater) {
            cluster.nodes().forEach(EmbeddedNode::pause);
        }
        acquire("dropped");
        otherUses.forEach((name, other) -> {
            final var won = acquire(name);
            other.accept(won);
            won.thenAcceptAsync(lease -> {}, FULL);
        });
        final var refused = acquire("refused").orTimeout(1, TimeUnit.HOURS);
        final var ofRefused = refused.thenComposeAsync(won -> won.orElseThrow().closeAsync(), FULL);
        final var late = acquire("late").handleAsync((won, error) -> won, busy::add);
        cluster.nodes().forEach(EmbeddedNode::resume);

        assertInstanceOf(RejectedExecutionException.class, failureOf(ofRefused));
        Poll.until(
                "all have won",
                () -> !busy.isEmpty() && otherUses.keySet().stream().allMatch(this::isTaken));
        late.orTimeout(1, TimeUnit.MILLISECONDS);

        Poll.until("the skipped ones are free", () -> {
            System.gc();
            return !isTaken("refused") && !isTaken("late");
        });
        assertThrows(CancellationException.class, refused::join);
        otherUses.keySet().forEach(name -> assertTrue(isTaken(name), name));
        assertTrue(isTaken("dropped"));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepALeaseThatItsFutureHasDroppedWhenOtherCodeHasIt() {
        final Lease unused = skippedAfterAnyOf("unused");
        final Lease used = skippedAfterAnyOf("used");
        final Instant unusedUntil = keys.get("unused").expiresAt();
        final Instant usedUntil = keys.get("used").expiresAt();
        System.gc();

        assertTrue(used.isHeld());
        Poll.until("the unused one has expired", () -> !isTaken("unused"));

        assertFalse(Instant.now().isBefore(unusedUntil));
        assertFalse(unused.isHeld());
        assertTrue(used.isHeld() && keys.get("used").expiresAt().isAfter(usedUntil));
    }

    /** Returns once the future of the acquire has dropped its lease. */
    @SuppressWarnings("FutureReturnValueIgnored") // as in the program that it imitates
    private Lease skippedAfterAnyOf(final String name) {
        final var won = keys.async().acquire(name, Duration.ofSeconds(12), HOUR);
        Poll.until("it has won", won::isDone);
        final Optional<?> taken = (Optional<?>)
                CompletableFuture.anyOf(won, new CompletableFuture<>()).join();
        won.thenAcceptAsync(lease -> {}, FULL);
        Poll.until("the future has dropped it", won::isCancelled);
        return (Lease) taken.orElseThrow();
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // it is dropped on purpose
    void shouldWarnButRenewWhenALeaseIsUnreachable() {
        final Lease kept = acquire("kept").join().orElseThrow();
        CompletableFuture.completedFuture(NAME).thenCompose(this::acquire);

        Poll.until("it warns", () -> {
            System.gc();
            return !warnings.isEmpty();
        });

        assertTrue(
                warnings.size() == 1 && warnings.get(0).startsWith("lease \"order\" is unreachable"),
                warnings::toString);
        assertTrue(isTaken(NAME) && kept.isHeld());
    }

    @Test
    void shouldTellEveryListenerWhenALeaseIsLost() {
        final Lease lease = keys.acquire(NAME, HOUR, HOUR).orElseThrow();
        final AtomicInteger told = new AtomicInteger();
        lease.onLost(reason -> {
            throw new IllegalStateException(reason);
        });
        IntStream.range(0, 100).forEach(i -> lease.onLost(reason -> told.incrementAndGet()));

        client.close();

        Poll.until("all are told", () -> told.get() == 100);
    }
}
