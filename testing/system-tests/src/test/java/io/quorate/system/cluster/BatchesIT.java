package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Jvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches on real nodes: while one of them is out, and with a million keys. */
@Tag("timed")
@Timeout(240)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
@Tag("full")
class BatchesIT {

    private static final int THREADS = 8;
    private static final int ROUNDS = 300;
    private static final int MILLION = 1_000_000;

    /** The keys and the result take about 155 MB of it. */
    private static final String HEAP = "-Xmx192m";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void shouldFailNoKeyWhenANodeIsOut(final String signal) throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (NodeProcesses nodes = NodeProcesses.start(folder)) {
            nodes.awaitVotes();
            try (QuorateClient client = QuorateClient.connect("quorate://" + nodes.target())) {
                final CountDownLatch underWay = new CountDownLatch(THREADS * ROUNDS / 10);
                final List<Future<?>> callers = IntStream.range(0, THREADS)
                        .<Future<?>>mapToObj(
                                thread -> threads.submit(() -> writeAndRead(client, thread + "/", underWay)))
                        .toList();
                assertTrue(underWay.await(1, TimeUnit.MINUTES));
                nodes.node(1).signal(signal);
                for (final Future<?> caller : callers) {
                    caller.get();
                }
            } finally {
                nodes.kill(1);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void writeAndRead(final QuorateClient client, final String prefix, final CountDownLatch rounds) {
        final Map<String, String> entries = new HashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < 100; i++) {
                entries.put(prefix + i, prefix + i + " in round " + round);
            }
            client.putAll(entries).values().forEach(KeyResult::orElseThrow);
            client.getAll(entries.keySet())
                    .forEach((key, found) ->
                            assertEquals(entries.get(key), found.orElseThrow().text()));
            rounds.countDown();
        }
        client.deleteAll(entries.keySet())
                .forEach((key, deleted) -> assertEquals(
                        entries.get(key), deleted.orElseThrow().previous().text()));
        assertTrue(client.getAll(entries.keySet()).values().stream()
                .noneMatch(found -> found.orElseThrow().found()));
    }

    @Test
    void shouldFitItsHeapAndLetSingleCallsPassWhenABatchHasAMillionKeys() throws Exception {
        try (NodeProcesses nodes = NodeProcesses.start(folder)) {
            nodes.awaitVotes();
            final Jvm.Result result = Jvm.run(
                    new ProcessBuilder(Jvm.command(
                            List.of(HEAP, "-XX:+ExitOnOutOfMemoryError"), MillionKeys.class, nodes.target())),
                    folder,
                    Duration.ofMinutes(3));
            System.out.print(result.out());

            assertEquals(0, result.exitCode(), result.err());
        }
    }

    /** Fails if a key does, or a single get beside the batch. */
    static final class MillionKeys {

        private MillionKeys() {}

        public static void main(final String[] arguments) {
            final List<String> keys =
                    IntStream.range(0, MILLION).mapToObj(i -> "key/" + i).toList();
            try (QuorateClient client = QuorateClient.connect("quorate://" + arguments[0])) {
                client.put("single", "v");
                final CompletableFuture<Map<String, KeyResult<GetResult>>> batch =
                        client.async().getAll(keys, CallOptions.DEFAULT);
                final LongSummaryStatistics singlesUs = new LongSummaryStatistics();
                long mostInFlight = 0;
                while (!batch.isDone()) {
                    final long startNs = System.nanoTime();
                    assertEquals("v", client.get("single").text());
                    singlesUs.accept(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNs));
                    mostInFlight =
                            Math.max(mostInFlight, client.metrics().gauges().inFlight());
                }
                System.out.println("single gets beside the batch, in microseconds: " + singlesUs);

                assertEquals(
                        MILLION,
                        batch.join().values().stream().filter(KeyResult::isOk).count());
                assertTrue(singlesUs.getCount() > 100 && mostInFlight <= 129, mostInFlight + " in flight");
            }
        }
    }
}
