package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.Lease;
import io.quorate.LeaseInfo;
import io.quorate.QuorateClient;
import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.error.ClientClosedException;
import io.quorate.testkit.internal.Poll;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Leases as asynchronous code and a deploy use them. */
@Timeout(120)
final class AsyncLeaseTest {

    private static final String NAME = "leader";
    private static final Duration HOUR = Duration.ofHours(1);

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().limits(256, 1 << 20).start();
    private final QuorateClient client = connect();
    private final QuorateClient other = connect();
    private final AtomicKeys keys = client.atomic();

    private QuorateClient connect() {
        return cluster.clientBuilder().requestTimeout(Duration.ofSeconds(30)).connect();
    }

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        other.close(Duration.ZERO);
        cluster.close();
    }

    private static Lease take(final AtomicKeys from) {
        return from.acquire(NAME, HOUR, Duration.ofMinutes(1)).orElseThrow();
    }

    private long waiters() {
        final AtomicValue queue = other.atomic().get(LeaseQueue.keyOf(NAME.getBytes(StandardCharsets.UTF_8)));
        return queue.found() ? LeaseQueue.waiterCount(queue.bytes(), 0) : 0;
    }

    @Test
    void shouldReleaseWhenAContinuationClosesTheLease() throws Exception {
        for (final boolean isAtomic : List.of(false, true)) {
            final Lease lease = take(keys);
            cluster.nodes().forEach(EmbeddedNode::pause);
            final CompletableFuture<?> put = isAtomic
                    ? keys.async().put("order", "paid")
                    : client.async().put("order", "paid");
            final CompletableFuture<?> work = put.whenComplete((result, error) -> lease.close());
            cluster.nodes().forEach(EmbeddedNode::resume);

            work.get();
            assertFalse(lease.isHeld());
            take(other.atomic()).close();
        }
    }

    @Test
    void shouldReleaseWhenTheClientClosesRightAfterTheLease() throws Exception {
        final CompletableFuture<Void> closed = take(keys).closeAsync();
        client.close();

        closed.get();
        assertEquals(Optional.empty(), other.atomic().holderOf(NAME));
    }

    static Stream<Consumer<CompletableFuture<Optional<Lease>>>> waysToGiveUp() {
        return Stream.of(
                wait -> wait.cancel(true),
                wait -> wait.thenApply(Optional::orElseThrow).cancel(true),
                wait -> {
                    final var work = wait.thenApply(Optional::orElseThrow)
                            .thenCompose(Lease::closeAsync)
                            .orTimeout(1, TimeUnit.MILLISECONDS);
                    assertInstanceOf(
                            TimeoutException.class,
                            assertThrows(CompletionException.class, work::join).getCause());
                },
                wait -> wait.completeExceptionally(new TimeoutException()),
                wait -> wait.complete(Optional.empty()));
    }

    @ParameterizedTest
    @MethodSource("waysToGiveUp")
    void shouldReleaseWhenAWaitHasWonBeforeItsCallerGivesUp(final Consumer<CompletableFuture<Optional<Lease>>> giveUp)
            throws Exception {
        final BlockingQueue<Runnable> completions = new LinkedBlockingQueue<>();
        final var wait = keys.async()
                .with(CallOptions.DEFAULT.withExecutor(completions::add))
                .acquire(NAME, HOUR, HOUR);
        final Runnable completion = completions.take();
        assertTrue(keys.holderOf(NAME).isPresent());

        giveUp.accept(wait);
        completion.run();

        assertTrue(take(other.atomic()).isHeld());
    }

    @ParameterizedTest
    @MethodSource("waysToGiveUp")
    void shouldLeaveTheQueueWhenItsCallerGivesUp(final Consumer<CompletableFuture<Optional<Lease>>> giveUp) {
        final Lease held = take(other.atomic());
        final var wait = keys.async().acquire(NAME, HOUR, HOUR);
        Poll.until("it waits", () -> waiters() == 1);

        giveUp.accept(wait);

        Poll.until("it has left", () -> waiters() == 0);
        assertTrue(held.isHeld());
    }

    @Test
    void shouldHaveLeftItsQueuesWhenAClientHasClosed() {
        take(other.atomic());
        final var waits = List.of(
                keys.async().acquire(NAME, HOUR, HOUR),
                CompletableFuture.supplyAsync(() -> keys.acquire(NAME, HOUR, HOUR)));
        Poll.until("both wait", () -> waiters() == 2);

        client.close();

        assertEquals(0, waiters());
        waits.forEach(wait -> assertInstanceOf(
                ClientClosedException.class,
                assertThrows(CompletionException.class, wait::join).getCause()));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldServeAllWithoutAThreadEachWhenAThousandFuturesWait() throws Exception {
        final Lease first = take(other.atomic());
        final int threads = Thread.activeCount();
        final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        final List<CompletableFuture<Void>> turns = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            turns.add(keys.async().acquire(NAME, HOUR, HOUR).thenCompose(won -> {
                tokens.add(won.orElseThrow().token());
                return won.orElseThrow().closeAsync();
            }));
        }
        Poll.until("all wait", () -> waiters() == 1_000);
        assertTrue(Thread.activeCount() < threads + 50);

        first.close();

        for (final CompletableFuture<Void> turn : turns) {
            turn.get();
        }
        assertEquals(tokens.stream().distinct().sorted().toList(), List.copyOf(tokens));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRefuseFuturesButGrantLeasesWhenResultsPileUpBehindBlockedContinuations() {
        final Thread test = Thread.currentThread();
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        final CompletableFuture<Throwable> refusal = new CompletableFuture<>();
        try {
            for (int round = 0; round < 200 && !refusal.isDone(); round++) {
                cluster.nodes().forEach(EmbeddedNode::pause);
                for (int i = 0; i < 1_000; i++) {
                    final var unused = keys.async().increment("count", 1).whenComplete((result, error) -> {
                        if (error != null) {
                            refusal.complete(error);
                        } else if (Thread.currentThread() != test) {
                            mayReturn.join();
                        }
                    });
                }
                final List<Thread> resuming = cluster.nodes().stream()
                        .map(node -> new Thread(node::resume))
                        .toList();
                resuming.forEach(Thread::start);
                Poll.until("all have ended", () -> client.metrics().gauges().inFlight() == 0);
            }

            assertTrue(
                    String.valueOf(refusal.getNow(null)).contains("results wait behind continuations"),
                    refusal::toString);
            take(keys).close();
        } finally {
            mayReturn.complete(null);
        }
    }

    @Test
    void shouldTellTextAndTokenWhenTheLeaseHasBeenRenewed() throws Exception {
        final String text = "Zoë, token 7, text 10.0.0.4:8080";
        try (Lease lease = keys.withLeaseText(text)
                .acquire(NAME, Duration.ofSeconds(4), HOUR)
                .orElseThrow()) {
            final Optional<LeaseInfo> expected = Optional.of(new LeaseInfo(text, OptionalLong.of(lease.token())));
            assertEquals(expected, other.atomic().holderOf(NAME));
            Poll.until("it is renewed", () -> keys.get(NAME).version().timestamp() > lease.token());
            assertEquals(expected, other.atomic().async().holderOf(NAME).get());
        }
        assertEquals(Optional.empty(), keys.holderOf(NAME));
        take(keys);
        assertEquals(Optional.of(new LeaseInfo("", OptionalLong.empty())), keys.holderOf(NAME));
    }

    @Test
    void shouldFitTheReserveOrRefuseWhenATextIsLong() {
        take(keys.withLeaseText("é".repeat(128)));
        assertTrue(keys.get(NAME).bytes().length <= 512);

        for (final String text : List.of("é".repeat(129), "two\nlines", Character.toString(0xD800))) {
            assertThrows(IllegalArgumentException.class, () -> keys.withLeaseText(text));
        }
    }
}
