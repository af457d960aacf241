package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.system.NodeProcesses;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A site whose keys are born and die, on a cluster in memory and one on disk, with default options. Each second it has 100
 * new sessions of 1 kB, 100 requests that count against a rate limit, and 20 locks with unique names.
 * {@code testing/long-suite turnover} runs it.
 */
@Tag("idle")
@Timeout(18_000)
class TurnoverIT {
    private static final int SECONDS = Integer.getInteger("quorate.turnover.seconds", 1_800);
    private static final int SAMPLE_SECONDS = 10;
    private static final int THREADS = 20;
    private static final long VISIT_EVERY_MS = 200;
    private static final Duration SESSION_TTL = Duration.ofSeconds(SECONDS / 10);

    @TempDir
    private Path temp;

    private final ScheduledExecutorService visitors = Executors.newScheduledThreadPool(2 * THREADS);
    private final CompletableFuture<Boolean> failure = new CompletableFuture<>();

    @Test
    void shouldLevelOutAndRefuseNothingWhenKeysKeepDying() throws Exception {
        try (Site memory = new Site("memory");
                Site disk = new Site("disk", "--data=" + temp.resolve("data-" + NodeProcesses.NUMBER))) {
            for (int second = 0; second < SECONDS; second += SAMPLE_SECONDS) {
                // The run lasts by the clock, and ends at the first failure.
                failure.copy()
                        .completeOnTimeout(false, SAMPLE_SECONDS, TimeUnit.SECONDS)
                        .get();
                memory.step(second);
                disk.step(second);
            }
            assertAll(memory::assertLevel, disk::assertLevel);
        } finally {
            visitors.shutdownNow();
        }
    }

    private final class Site implements AutoCloseable {
        private final String name;
        private final NodeProcesses nodes;
        private final QuorateClient client;
        private final AtomicLong visitCount = new AtomicLong();

        /** Of all nodes together, in the last third of the run. */
        private final List<Double> records = new ArrayList<>();

        @SuppressWarnings("FutureReturnValueIgnored") // a visit reports its failure itself
        Site(final String name, final String... options) throws Exception {
            this.name = name;
            this.nodes = NodeProcesses.start(
                    Files.createDirectory(temp.resolve(name)),
                    Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4"),
                    Stream.concat(Stream.of("--metrics-listen=127.0.0.1:0"), Stream.of(options))
                            .toArray(String[]::new));
            nodes.awaitVotes();
            this.client = QuorateClient.connect("quorate://" + nodes.target() + "?timeout=30s&dial-timeout=30s");
            for (int i = 0; i < THREADS; i++) {
                visitors.scheduleAtFixedRate(
                        this::visit, i * VISIT_EVERY_MS / THREADS, VISIT_EVERY_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void visit() {
            final long number = visitCount.getAndIncrement();
            final byte[] session = new byte[1_000];
            new SplittableRandom(number).nextBytes(session);
            try {
                client.atomic()
                        .withTtl(SESSION_TTL)
                        .put(("session/" + number).getBytes(StandardCharsets.US_ASCII), session);
                client.atomic().withInitialTtl(Duration.ofMinutes(1)).increment("rate/" + number / 2, 1);
                if (number % 5 == 0) {
                    client.atomic()
                            .acquire("order/" + number, Duration.ofMinutes(1), Duration.ZERO)
                            .orElseThrow()
                            .close();
                    client.atomic().delete("session/" + (number - 1_000));
                }
            } catch (final RuntimeException e) {
                failure.completeExceptionally(e);
            }
        }

        void step(final int second) throws Exception {
            if (second == 6 * SAMPLE_SECONDS) {
                nodes.kill(2);
            } else if (second == 12 * SAMPLE_SECONDS) {
                nodes.restart(2);
            }
            if (second >= SECONDS * 2 / 3) {
                records.add(IntStream.range(0, NodeProcesses.COUNT)
                        .mapToDouble(number -> nodes.node(number).metric("quorate_node_keys"))
                        .sum());
            }
            if (second % 60 == 0) {
                System.out.printf(
                        Locale.ROOT,
                        "%s, minute %d: %d sessions so far; a node has %.0f records in %.1f MB%n",
                        name,
                        second / 60,
                        visitCount.get(),
                        nodes.node(0).metric("quorate_node_keys"),
                        nodes.node(0).metric("quorate_node_used_bytes") / 1e6);
            }
        }

        /** If nothing were purged, the second half would have a fifth more. */
        void assertLevel() {
            final double before = meanOf(records.subList(0, records.size() / 2));
            final double after = meanOf(records.subList(records.size() / 2, records.size()));
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.0f records per node, then %.0f%n",
                    name,
                    before / NodeProcesses.COUNT,
                    after / NodeProcesses.COUNT);
            assertTrue(visitCount.get() > 95L * SECONDS, name + " has fallen behind");
            assertTrue(after < 1.02 * before, name + " still grows");
        }

        private static double meanOf(final List<Double> samples) {
            return samples.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
        }

        @Override
        public void close() {
            client.close();
            nodes.close();
        }
    }
}
