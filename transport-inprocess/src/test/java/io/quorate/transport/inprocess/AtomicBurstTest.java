package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicResult;
import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** More futures of atomic keys than may have a round under way. */
class AtomicBurstTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);

    /** The paused nodes stand for slow ones, so they must not become sick. */
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(LONG).attemptTimeout(LONG).connect();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    private List<CompletableFuture<AtomicResult>> burst() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        return IntStream.range(0, 600)
                .mapToObj(i -> client.atomic().async().put("k" + i, "v"))
                .toList();
    }

    private static QuorateException failureOf(final CompletableFuture<?> call) {
        return (QuorateException)
                assertThrows(ExecutionException.class, call::get).getCause();
    }

    @Test
    void shouldApplyTheOthersWhenOneWaiterIsCancelledAndOneRunsOutOfTime() throws Exception {
        final List<CompletableFuture<AtomicResult>> puts = burst();
        client.atomic().async().put("cancelled", "v").cancel(false);
        final CallOptions brief = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(40));
        final QuorateException late =
                failureOf(client.atomic().async().with(brief).put("late", "v"));

        cluster.nodes().forEach(EmbeddedNode::resume);

        for (final CompletableFuture<AtomicResult> put : puts) {
            assertTrue(put.get().applied());
        }
        assertEquals(Outcome.NOT_APPLIED, late.outcome());
        final String waitedMs = late.getMessage().replaceFirst(".* was not sent within (\\d+) ms.*", "$1");
        assertTrue(Long.parseLong(waitedMs) >= 30, late.getMessage());
        assertTrue(client.atomic().putIfAbsent("late", "w").applied());
        assertTrue(client.atomic().putIfAbsent("cancelled", "w").applied());
    }

    @Test
    void shouldNotOvertakeFuturesWhenACallBlocks() {
        burst();
        final CallOptions brief = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(40));

        final QuorateException late = assertThrows(
                QuorateException.class, () -> client.atomic().with(brief).put("k599", "w"));

        assertTrue(late.getMessage().contains("was not sent"), late.getMessage());
    }

    @Test
    void shouldEndEveryWaiterWhenTheClientCloses() {
        final List<CompletableFuture<AtomicResult>> puts = burst();

        client.close(Duration.ZERO);

        puts.forEach(put -> assertEquals(Outcome.NOT_APPLIED, failureOf(put).outcome()));
    }
}
