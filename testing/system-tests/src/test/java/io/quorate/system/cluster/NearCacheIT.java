package io.quorate.system.cluster;

import static io.quorate.system.RelayedCluster.Machine.CLIENT_A;
import static io.quorate.system.RelayedCluster.Machine.CLIENT_B;
import static io.quorate.system.RelayedCluster.Machine.NODE_0;
import static io.quorate.system.RelayedCluster.Machine.NODE_1;
import static io.quorate.system.RelayedCluster.Machine.NODE_2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.QuorumNotMetException;
import io.quorate.near.NearCache;
import io.quorate.near.NearCacheBuilder;
import io.quorate.near.NearView;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.system.RelayedCluster;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Near caches of plain and atomic keys, on both transports at once, amid partitions of real node processes. Each fault
 * meets copies that only the feed keeps. A slow machine cannot make a read count as stale.
 */
@Tag("timed")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
final class NearCacheIT {
    private static final Duration STALENESS = Duration.ofMillis(500);
    private static final String PREFIX = "near/";

    /** Several, so that their copies have different witnesses. */
    private static final List<String> KEYS =
            IntStream.range(0, 6).mapToObj(i -> PREFIX + i).toList();

    private static final List<QuorateClient> CLIENTS = new ArrayList<>();
    private static final List<Reader<?>> READERS = new ArrayList<>();
    private static final AtomicLong LAST_VALUE = new AtomicLong();
    private static RelayedCluster cluster;
    private static QuorateClient writer;

    private record Reader<R>(String name, NearView<R> cache, Function<R, @Nullable String> text) {
        Read read(final String key) {
            final long beganNs = System.nanoTime();
            return new Read(
                    name + " " + key,
                    beganNs,
                    cache.async().get(key).thenApply(result -> String.valueOf(text.apply(result))));
        }
    }

    private record Read(String name, long beganNs, CompletableFuture<String> value) {
        boolean isBoundBy(final long eventNs) {
            return beganNs - eventNs > STALENESS.toNanos();
        }
    }

    @BeforeAll
    static void start(@TempDir final Path temp) throws Exception {
        cluster = RelayedCluster.start(temp);
        writer = connect(cluster.client(CLIENT_A));
        for (final NodeTransport transport : NodeTransport.values()) {
            final NearCacheBuilder near = NearCache.builder(connect(cluster.client(CLIENT_B, transport)), PREFIX)
                    .maxStaleness(STALENESS);
            READERS.add(new Reader<>(transport + " plain", near.build(), GetResult::text));
            READERS.add(new Reader<>(transport + " atomic", near.buildAtomic(), AtomicValue::text));
        }
    }

    @AfterAll
    static void stop() {
        CLIENTS.forEach(client -> client.close(Duration.ZERO));
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void heal() {
        cluster.heal();
        for (final QuorateClient client : CLIENTS) {
            Poll.until(
                    () -> "all nodes answer: " + client.nodes(),
                    () -> client.nodes().stream()
                                    .filter(node -> node.connected() && !node.sick() && node.noVote() == null)
                                    .count()
                            == NodeProcesses.COUNT);
        }
        write();
        awaitCopiesKeptByTheFeed();
    }

    @Test
    @Tag("full")
    void shouldMissNoWriteWhenReaderAndWriterShareOneNode() {
        cluster.cut(CLIENT_A, NODE_0);
        cluster.cut(CLIENT_B, NODE_1);
        assertAllSucceedAndSee(write());
    }

    @Test
    @Tag("full")
    void shouldMissNoWriteWhenTheReaderHearsOnlyANodeThatMissesIt() {
        cluster.isolate(CLIENT_B, NODE_0);
        assertNoCopyOutlasts(write());
    }

    @Test
    @Tag("full")
    void shouldMissNoWriteWhenAnswersFromBeforeItArriveLate() {
        cluster.cut(CLIENT_A, NODE_0);
        cluster.cutOneWay(NODE_1, CLIENT_B);
        cluster.cutOneWay(NODE_2, CLIENT_B);
        // Meanwhile the nodes answer that nothing has changed. Nobody reads, so that the copies stay.
        letPass(STALENESS.dividedBy(3));
        cluster.cutOneWay(CLIENT_B, NODE_1);
        cluster.cutOneWay(CLIENT_B, NODE_2);
        final long acknowledgedNs = write();
        letPass(STALENESS);
        cluster.healOneWay(NODE_1, CLIENT_B);
        cluster.healOneWay(NODE_2, CLIENT_B);
        letPass(STALENESS.dividedBy(10));
        assertNoCopyOutlasts(acknowledgedNs);
    }

    @Test
    void shouldStopServingCopiesInTimeWhenTheClientIsCutOff() {
        cluster.isolate(CLIENT_B);
        assertNoCopyOutlasts(System.nanoTime());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("full")
    void shouldFailNoReadAndKeepCopiesAgainWhenANodeIsKilled() throws InterruptedException {
        cluster.kill(NODE_2);
        assertAllSucceedAndSee(System.nanoTime());
        awaitCopiesKeptByTheFeed();
        assertAllSucceedAndSee(write());
    }

    private static void assertAllSucceedAndSee(final long acknowledgedNs) {
        for (final Read read : readPast(acknowledgedNs)) {
            final String value = read.value().join();
            if (read.isBoundBy(acknowledgedNs)) {
                assertEquals(LAST_VALUE.toString(), value, read.name());
            }
        }
    }

    /** For readers without a quorum. Their gets may fail, or end after the healing. */
    private static void assertNoCopyOutlasts(final long eventNs) {
        final List<Read> late = readPast(eventNs).stream()
                .filter(read -> read.isBoundBy(eventNs))
                .toList();
        late.forEach(
                read -> assertTrue(!read.value().isDone() || read.value().isCompletedExceptionally(), read::toString));
        cluster.heal();
        for (final Read read : late) {
            try {
                assertEquals(LAST_VALUE.toString(), read.value().join(), read.name());
            } catch (final CompletionException e) {
                assertInstanceOf(QuorumNotMetException.class, e.getCause());
            }
        }
    }

    /** Reads again and again, at least once well after the bound. */
    private static List<Read> readPast(final long eventNs) {
        final List<Read> reads = new ArrayList<>();
        Poll.until("the bound has passed", () -> {
            final boolean isLast = System.nanoTime() - eventNs > STALENESS.toNanos() * 3 / 2;
            READERS.forEach(reader -> KEYS.forEach(key -> reads.add(reader.read(key))));
            return isLast;
        });
        return reads;
    }

    private static void awaitCopiesKeptByTheFeed() {
        Poll.until("all copies outlast the bound without a get", () -> {
            READERS.forEach(reader -> reader.cache().getAll(KEYS));
            final long before = loads();
            readPast(System.nanoTime());
            return loads() == before;
        });
        READERS.forEach(reader -> KEYS.forEach(key ->
                assertEquals(LAST_VALUE.toString(), reader.read(key).value().join())));
    }

    /** The length of a fault, not a wait for an event. */
    private static void letPass(final Duration time) {
        Poll.within(time, () -> false);
    }

    private static long loads() {
        return READERS.stream()
                .mapToLong(reader -> reader.cache().stats().loads())
                .sum();
    }

    /** Returns a time by which all keys were acknowledged. */
    private static long write() {
        final String value = Long.toString(LAST_VALUE.incrementAndGet());
        KEYS.stream()
                .<CompletableFuture<?>>flatMap(key -> Stream.of(
                        writer.async().put(key, value), writer.atomic().async().put(key, value)))
                .toList()
                .forEach(CompletableFuture::join);
        return System.nanoTime();
    }

    private static QuorateClient connect(final QuorateClientBuilder builder) {
        final QuorateClient client = builder.requestTimeout(Duration.ofSeconds(20))
                .connectInBackground(true)
                .connect();
        CLIENTS.add(client);
        return client;
    }
}
