package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.LeaseLostException;
import io.quorate.error.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code withLease} tells of a loss that its work has not seen. */
@Timeout(120)
final class LeaseLossTest {
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration HOUR = Duration.ofHours(1);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.clientBuilder().connect();
    private final AtomicKeys keys = client.atomic();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldThrowWithTheResultWhenARivalHasTakenTheKey() {
        final LeaseLostException loss = assertThrows(
                LeaseLostException.class,
                () -> keys.withLease("job", SHORT, HOUR, lease -> lose(lease).join()));

        assertEquals("done", loss.result());
        assertEquals(Outcome.INDETERMINATE, loss.outcome());
        assertFalse(loss.retryable());
    }

    @Test
    void shouldThrowWhenTheLeaseCouldNotBeRenewed() {
        assertThrows(
                LeaseLostException.class,
                () -> keys.withLease("job", SHORT, HOUR, lease -> {
                    cluster.close();
                    return lease.lost().join();
                }));
    }

    @Test
    void shouldFailTheFutureWhenTheLeaseIsLostBeforeTheStageEnds() {
        final CompletableFuture<String> job = keys.async().withLease("job", SHORT, HOUR, this::lose);

        final Throwable error =
                assertThrows(CompletionException.class, job::join).getCause();

        assertEquals("done", assertInstanceOf(LeaseLostException.class, error).result());
    }

    @Test
    void shouldThrowWhenOnlyTheReleaseFindsTheKeyChanged() {
        final LeaseLostException loss = assertThrows(
                LeaseLostException.class, () -> keys.withLease("job", HOUR, HOUR, lease -> keys.set("job", "rival")));
        assertEquals(keys.get("job").version(), loss.result());

        try (QuorateClient other = cluster.clientBuilder().connect()) {
            final CompletableFuture<?> job = keys.async()
                    .withLease(
                            "other", HOUR, HOUR, lease -> other.atomic().async().set("other", "rival"));
            assertInstanceOf(
                    LeaseLostException.class,
                    assertThrows(CompletionException.class, job::join).getCause());
        }
        assertEquals("rival", keys.get("other").text());
    }

    @Test
    void shouldReturnWhenTheWorkHasSeenTheLoss() {
        assertFalse(keys.<Boolean, RuntimeException>withLease("job", SHORT, HOUR, lease -> {
            lose(lease).join();
            return lease.isHeld();
        }));
        assertFalse(keys.async()
                .withLease("other", SHORT, HOUR, lease -> lose(lease).thenApply(done -> lease.isHeld()))
                .join());
    }

    @Test
    void shouldThrowWhatTheWorkThrowsWhenTheLeaseIsLostToo() {
        assertThrows(
                IllegalStateException.class,
                () -> keys.withLease("job", SHORT, HOUR, lease -> {
                    throw new IllegalStateException(lose(lease).join());
                }));
    }

    @Test
    void shouldReturnWhenTheWorkClosesTheLeaseOrOnlyTheReleaseFails() {
        assertEquals("closed", keys.withLease("job", HOUR, HOUR, lease -> {
            lease.close();
            return "closed";
        }));
        assertEquals("done", keys.withLease("job", HOUR, HOUR, lease -> {
            cluster.close();
            return "done";
        }));
    }

    private CompletableFuture<String> lose(final Lease lease) {
        return keys.async().set(lease.name(), "rival").thenCombine(lease.lost(), (put, reason) -> "done");
    }
}
