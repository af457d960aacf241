package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.BatchFailedException;
import io.quorate.error.ClientClosedException;
import io.quorate.testkit.internal.Poll;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A closing client waits for work under {@code withLease}. */
@Timeout(120)
final class CloseUnderLeaseTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofSeconds(30)).connect();
    private final QuorateClient next =
            cluster.clientBuilder().requestTimeout(Duration.ofSeconds(30)).connect();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close(Duration.ZERO);
        next.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldServeAndRenewForTheWorkWhenTheClientCloses() throws Exception {
        final Future<?> closing = client.atomic().withLease("job", Duration.ofSeconds(3), HOUR, lease -> {
            final Future<?> begun = beginClose();
            final Version claimed = next.atomic().get("job").version();
            Poll.until(
                    "it is renewed",
                    () -> !claimed.equals(next.atomic().get("job").version()));
            client.atomic().withLease("inner", HOUR, HOUR, inner -> client.putAll(Map.of("a", "1", "b", "2")));
            assertTrue(lease.isHeld() && !begun.isDone());
            return begun;
        });

        closing.get();
        assertEquals("2", next.get("b").text());
        assertTrue(isFree("job") && isFree("inner"));
    }

    @Test
    void shouldRefuseOtherLeasesAndReleaseAfterTheStageWhenTheWorkHasAFuture() throws Exception {
        final CompletableFuture<String> work = new CompletableFuture<>();
        final CompletableFuture<String> job = begin(work);
        final Future<?> closing = beginClose();

        assertThrows(ClientClosedException.class, () -> client.atomic().withLease("late", HOUR, HOUR, lease -> 1));
        assertFalse(closing.isDone() || isFree("job"));
        work.complete("done");

        closing.get();
        assertEquals("done", job.join());
        assertTrue(isFree("job"));
    }

    @Test
    void shouldLeaveTheLeaseToItsTtlWhenTheWorkOutlastsTheClose() {
        final CompletableFuture<String> job = begin(new CompletableFuture<>());

        client.close(Duration.ofMillis(100));

        assertFalse(job.isDone() || isFree("job"));
    }

    @Test
    void shouldNotWaitForTheWorkWhenThatClosesItsClient() {
        client.atomic().withLease("job", HOUR, HOUR, lease -> {
            client.close(HOUR);
            return null;
        });
        next.atomic()
                .async()
                .with(CallOptions.DEFAULT.withExecutor(threads))
                .withLease("other", HOUR, HOUR, lease -> {
                    next.close(HOUR);
                    return CompletableFuture.completedFuture(1);
                })
                .join();

        assertThrows(ClientClosedException.class, () -> client.get("a"));
        assertThrows(ClientClosedException.class, () -> next.get("a"));
    }

    @Test
    void shouldTakeNoMoreCallsWhenASecondCloseHasReturned() throws Exception {
        final CompletableFuture<String> job = begin(new CompletableFuture<>());
        final Future<?> first = beginClose();

        client.close(Duration.ofMillis(100));

        assertThrows(ClientClosedException.class, () -> client.put("a", "1"));
        assertInstanceOf(
                ClientClosedException.class,
                assertThrows(BatchFailedException.class, () -> client.putAll(Map.of("a", "1")))
                        .getCause());
        first.get();
        assertFalse(job.isDone() || isFree("job"));
    }

    private CompletableFuture<String> begin(final CompletableFuture<String> work) {
        final CompletableFuture<String> job = client.atomic().async().withLease("job", HOUR, HOUR, lease -> work);
        Poll.until("the work has begun", () -> work.getNumberOfDependents() > 0);
        return job;
    }

    /** A wait outside the work fails as soon as the close has begun. */
    private Future<?> beginClose() {
        final Future<?> wait = threads.submit(() -> client.atomic().withLease("job", HOUR, HOUR, lease -> 1));
        final Future<?> closing = threads.submit(() -> client.close(HOUR));
        assertInstanceOf(
                ClientClosedException.class,
                assertThrows(ExecutionException.class, wait::get).getCause());
        return closing;
    }

    private boolean isFree(final String name) {
        return next.atomic().holderOf(name).isEmpty();
    }
}
