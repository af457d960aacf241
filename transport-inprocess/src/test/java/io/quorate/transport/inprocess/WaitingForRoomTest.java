package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.KeyResult;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.BatchFailedException;
import io.quorate.error.ClientClosedException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Blocking calls of a client that is full. */
@Timeout(120)
class WaitingForRoomTest {

    private static final CallOptions BRIEF = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(50));

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.clientBuilder()
            .maxInFlight(2)
            .policy(KeyValuePolicy.binary(100, 1_000))
            .maxInFlightBytes(1_500)
            .requestTimeout(Duration.ofSeconds(60))
            .attemptTimeout(Duration.ofSeconds(60))
            .connect();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    private void fill() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        assertFalse(client.async().get("a").isDone());
        assertFalse(client.async().get("b").isDone());
    }

    /** Returns once the call waits. */
    private static Thread waiting(final Runnable call, final CompletableFuture<Void> end) {
        final Thread caller = new Thread(() -> {
            try {
                call.run();
                end.complete(null);
            } catch (final RuntimeException e) {
                end.completeExceptionally(e);
            }
        });
        caller.start();
        while (caller.getState() != Thread.State.TIMED_WAITING) {
            assertFalse(end.isDone(), end::toString);
            Thread.onSpinWait();
        }
        return caller;
    }

    private List<Runnable> everyKindOfCall(final String key, final CallOptions options) {
        final String value = "v".repeat(900);
        final List<String> keys =
                IntStream.range(0, 5).mapToObj(i -> key + "-" + i).toList();
        return List.of(
                () -> client.put(key, value, options),
                () -> client.get(key, options),
                () -> client.delete(key, options),
                () -> client.fateOf(key, new Version(1, 1), options),
                () -> client.atomic().with(options).increment(key, 1),
                () -> client.atomic().with(options).get(key),
                () -> client.getAll(keys, options).values().iterator().next().orElseThrow(),
                () -> {
                    try {
                        client.putAll(keys.stream().collect(Collectors.toMap(each -> each, each -> value)), options);
                    } catch (final BatchFailedException failed) {
                        KeyResult.listOf(failed, Object.class).forEach(KeyResult::orElseThrow);
                    }
                });
    }

    @Test
    @Tag("slow")
    void shouldRefuseNothingWhenManyMoreThreadsCallThanFit() throws Exception {
        final FaultPlan slow = FaultPlan.NONE.withDelay(Delay.uniform(Duration.ZERO, Duration.ofNanos(200_000)));
        cluster.nodes().forEach(node -> node.faults().replies(slow));
        final ExecutorService threads = Executors.newFixedThreadPool(24);
        try {
            final List<Future<?>> ends = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                everyKindOfCall("k" + i, CallOptions.DEFAULT).forEach(call -> ends.add(threads.submit(call)));
            }
            for (final Future<?> end : ends) {
                end.get(100, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }

        assertEquals(0, client.metrics().value(Counter.FAILED_OVERLOADED));
        assertEquals(200 * 6, client.metrics().value(Counter.PUTS));
        assertEquals(200, client.metrics().value(Counter.ATOMIC_WRITES));
        assertEquals(0, client.metrics().gauges().inFlight());
        assertEquals(0, client.metrics().gauges().inFlightBytes());
    }

    @Test
    void shouldApplyNothingWhenThereIsNoRoomUntilTheDeadline() {
        fill();
        for (final Runnable call : everyKindOfCall("k", BRIEF)) {
            final long startNs = System.nanoTime();
            final QuorateException error = assertThrows(QuorateException.class, call::run);

            assertTrue(System.nanoTime() - startNs >= BRIEF.timeout().toNanos());
            assertEquals(Outcome.NOT_APPLIED, error.outcome());
            assertTrue(error.retryable());
        }
        assertThrows(OverloadedException.class, () -> client.get("k", BRIEF));
        assertTrue(client.async().get("k").isCompletedExceptionally());
        assertEquals(2, client.metrics().gauges().inFlight());
    }

    @Test
    void shouldLetALeasePassWhenTheClientIsFull() throws Exception {
        final Lease lease = client.atomic()
                .acquire("job", Duration.ofMinutes(5), Duration.ZERO)
                .orElseThrow();
        fill();
        final CompletableFuture<Void> end = new CompletableFuture<>();
        waiting(lease::close, end);

        assertEquals(3, client.metrics().gauges().inFlight());
        cluster.nodes().forEach(EmbeddedNode::resume);
        end.get(60, TimeUnit.SECONDS);
        assertFalse(client.atomic().get("job").found());
    }

    @Test
    void shouldEndAsCancelledWhenAWaitingThreadIsInterrupted() {
        fill();
        for (final Runnable call : everyKindOfCall("k", CallOptions.DEFAULT)) {
            final CompletableFuture<Void> end = new CompletableFuture<>();
            waiting(call, end).interrupt();

            final Throwable error =
                    assertThrows(CompletionException.class, end::join).getCause();
            assertEquals(
                    Outcome.NOT_APPLIED,
                    assertInstanceOf(OperationCancelledException.class, error).outcome());
        }
    }

    @Test
    void shouldEndEveryWaitWhenTheClientIsClosed() {
        fill();
        final List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (final Runnable call : everyKindOfCall("k", CallOptions.DEFAULT)) {
            ends.add(new CompletableFuture<>());
            waiting(call, ends.get(ends.size() - 1));
        }

        client.close(Duration.ZERO);

        ends.forEach(end -> assertInstanceOf(
                ClientClosedException.class,
                assertThrows(CompletionException.class, end::join).getCause()));
    }
}
