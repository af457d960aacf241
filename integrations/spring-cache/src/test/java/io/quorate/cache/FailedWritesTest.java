package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.QuorateException;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.cache.CacheManager;
import org.springframework.context.support.GenericApplicationContext;

class FailedWritesTest {
    private final QuorateException outage = new NoNodesException("outage", ErrorDetails.TRANSIENT);

    private final Queue<Runnable> workers = new ConcurrentLinkedQueue<>();
    private final AtomicLong clockNs = new AtomicLong();
    private final AtomicInteger tries = new AtomicInteger();
    private final PendingRemovals removals = new PendingRemovals(workers::add, clockNs::get);

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRemoveTheOlderValueWhenTheClusterIsBack() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = cluster.clientBuilder().connect();
                QuorateClient patient = cluster.clientBuilder()
                        .requestTimeout(Duration.ofMinutes(1))
                        .connect()) {
            final CacheManager own = new QuorateCacheManager(client, new GenericApplicationContext());
            final CacheManager other = new QuorateCacheManager(patient, new GenericApplicationContext());
            List.of("put", "evict", "clear", "rival", "read")
                    .forEach(name -> other.getCache(name).put("k", "old"));

            cluster.nodes().forEach(node -> node.faults().requests(FaultPlan.NONE.withDrop(1)));
            Stream.<Executable>of(
                            () -> own.getCache("rival").putIfAbsent("k", "new"),
                            () -> {
                                assertThrows(QuorateException.class, () -> own.getCache("read")
                                        .get("k"));
                                own.getCache("read").put("k", "old");
                            },
                            () -> own.getCache("put").put("k", "new"),
                            () -> own.getCache("evict").evict("k"),
                            () -> own.getCache("clear").clear())
                    .map(write -> CompletableFuture.runAsync(
                            () -> assertThrows(QuorateException.class, write), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
            cluster.nodes().forEach(node -> node.faults().clear());

            for (final String name : List.of("put", "evict", "clear")) {
                Poll.until(
                        "the " + name + " has its effect",
                        () -> other.getCache(name).get("k") == null);
            }
            assertEquals("old", other.getCache("read").get("k", String.class));
            assertEquals("old", other.getCache("rival").get("k", String.class));
        }
    }

    @Test
    void shouldMissWhenTheRemovalOfAKeyOrOfAllIsPending() {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://?timeout=60s")) {
            final Entries entries = new Entries(
                    client,
                    new CacheWrites(client.atomic()),
                    removals,
                    "",
                    "c",
                    "",
                    QuorateCacheConfiguration.defaultCacheConfig());
            final Entries.Address address = entries.addressOf("k");
            entries.put(address, new Entries.Content(new byte[1], Duration.ofHours(1)));

            for (final String name : List.of(address.name(), entries.generationName())) {
                assertEquals(1, entries.get(address).value().length);
                failToWrite(name);
                assertNull(entries.get(address).value());
                assertNull(entries.getLater(address, Runnable::run).join().value());
                removals.writeOrRemoveLater(name, () -> true, this::failToRemove);
            }
        }
    }

    @Test
    void shouldCancelTheRemovalOnlyWhenAWriteHasBegunAfterTheFailure() {
        removals.writeOrRemoveLater("k", () -> failToWrite("k"), this::failToRemove);
        assertTrue(removals.contains("k"));

        removals.writeOrRemoveLater("k", () -> true, this::failToRemove);
        runWorker();

        assertFalse(removals.contains("k"));
        assertEquals(0, tries.get());
    }

    @Test
    void shouldGiveUpWhenTheOutageOutlastsItsLimit() {
        failToWrite("k");
        runWorker();
        runWorker();
        assertTrue(removals.contains("k"));

        clockNs.set(PendingRemovals.RETRY_TIME.toNanos() + 1);
        runWorker();

        assertFalse(removals.contains("k"));
        assertEquals(2, tries.get());
    }

    @Test
    void shouldKeepNoMoreWhenItsCapacityIsReached() {
        assertEquals(
                PendingRemovals.CAPACITY,
                IntStream.rangeClosed(0, PendingRemovals.CAPACITY)
                        .filter(i -> failToWrite("k" + i))
                        .count());
    }

    /** Returns whether a removal is pending. */
    private boolean failToWrite(final String name) {
        assertThrows(
                QuorateException.class,
                () -> removals.writeOrRemoveLater(
                        name,
                        () -> {
                            throw outage;
                        },
                        this::failToRemove));
        return removals.contains(name);
    }

    private void failToRemove() {
        tries.incrementAndGet();
        throw outage;
    }

    private void runWorker() {
        Poll.until("a worker is due", () -> !workers.isEmpty());
        workers.remove().run();
    }
}
