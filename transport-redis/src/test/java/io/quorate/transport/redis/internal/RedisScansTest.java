package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.engine.Replication;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.error.RingMismatchException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A scan of Redis holds nothing while nobody reads it, and goes on over new connections. */
@Timeout(120)
@Tag("slow")
class RedisScansTest {
    private static final Map<String, String> ORDERS =
            IntStream.range(0, 2_000).boxed().collect(Collectors.toMap(i -> "order/" + i, i -> "paid"));

    private final Deployment cluster = new Deployment(3);

    /** Collects the names, and goes on while the condition holds for the number of pages. */
    static final class Pages implements NameLister.Visitor {
        private final Set<String> names = new HashSet<>();
        private IntPredicate goesOn = count -> true;
        private int count;
        private int visitCount;

        @Override
        public void visit(final byte[] name, final boolean mayHaveValue) {
            names.add(new String(name, StandardCharsets.UTF_8));
            visitCount++;
        }

        @Override
        public boolean endPage(final String member) {
            return goesOn.test(++count);
        }
    }

    @BeforeEach
    void fill() throws Exception {
        cluster.init(USUAL, 0, 1, 2);
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            client.putAll(ORDERS);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Tag("full")
    void shouldHoldNoThreadAndNoConnectionWhenNobodyReadsOn() {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            client.getAll(ORDERS.keySet());
            final long usualConnections = connectionCount();
            // The test keeps the scans, so that no collector can be what ends them.
            final List<Iterator<KeyEntry>> scans = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                scans.add(client.scan("order/").iterator());
                scans.get(i).next();
            }

            Poll.until("the threads have ended", () -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().matches("quorate-(scan|operator).*")));
            Poll.until("the connections are closed", () -> connectionCount() <= usualConnections);

            final List<String> rest = new ArrayList<>();
            scans.get(0).forEachRemaining(entry -> rest.add(entry.key()));
            assertEquals(ORDERS.size() - 1, rest.size());
            assertEquals(rest.size(), Set.copyOf(rest).size());
        }
    }

    @Test
    void shouldGoOnFromItsPlaceWhenEveryConnectionIsLostAfterOnePage() throws Exception {
        final Pages pages = new Pages();
        pages.goesOn = count -> {
            IntStream.range(0, 3).forEach(server -> cluster.run(server, "CLIENT", "KILL", "TYPE", "normal"));
            return true;
        };

        assertTrue(names().resume(cluster.nodes(0, 1, 2), pages));

        assertEquals(ORDERS.keySet(), pages.names);
        assertTrue(pages.visitCount < 2.5 * ORDERS.size(), "it has started over: " + pages.visitCount);
    }

    @Test
    void shouldTrustNoCursorWhenAllServersRestartDuringAPause() throws Exception {
        final RedisNames names = names();
        final Pages pages = pausedAfterFourPages(names);

        IntStream.range(0, 3).forEach(cluster::restart);
        pages.visitCount = 0;

        assertTrue(names.resume(cluster.nodes(0, 1, 2), pages));
        assertEquals(ORDERS.keySet(), pages.names);
        assertTrue(pages.visitCount > 1.9 * ORDERS.size(), "it has not started over: " + pages.visitCount);
    }

    @Test
    void shouldFailWhenTheServersFormAnotherClusterDuringAPause() throws Exception {
        final RedisNames names = names();
        final Pages pages = pausedAfterFourPages(names);

        cluster.runOnAll("FLUSHALL");
        cluster.init(USUAL, 0, 1, 2);

        assertThrows(RingMismatchException.class, () -> names.resume(cluster.nodes(0, 1, 2), pages));
    }

    @Test
    void shouldAdviseNoNewClusterWhenTheClientHasNoServerLeft() {
        final String message = assertThrows(IOException.class, () -> names().resume(List.of(), new Pages()))
                .getMessage();

        assertTrue(message.contains("restart the client if they have become another cluster"), message);
    }

    @Test
    void shouldReportAPageWhenItTakesLongerThanTheThreshold() {
        final Queue<SlowCall> reports = new ConcurrentLinkedQueue<>();
        final ClientListener listener = new ClientListener() {
            @Override
            public void onSlowCall(final SlowCall call) {
                reports.add(call);
            }
        };
        try (QuorateClient client = cluster.client(USUAL)
                .slowCallThreshold(Duration.ofMillis(1))
                .listener(listener)
                .connect()) {
            cluster.runOnAll("CLIENT PAUSE 300");

            assertEquals(
                    List.of(), client.scanPage("none/", ScanOptions.DEFAULT).entries());

            Poll.until(reports::toString, () -> reports.stream()
                    .anyMatch(call -> call.toString().matches("scan took .* for .* to list its keys")));
        }
    }

    @Test
    void shouldDeleteAllKeysWhenTheirPrefixIsDeleted() {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            assertEquals(1_111, client.deletePrefix("order/1").deletedCount());

            assertEquals(889, client.scanPage("", ScanOptions.DEFAULT).entries().size());
        }
    }

    private Pages pausedAfterFourPages(final RedisNames names) throws Exception {
        final Pages pages = new Pages();
        pages.goesOn = count -> count != 4;
        assertFalse(names.resume(cluster.nodes(0, 1, 2), pages));
        return pages;
    }

    private RedisNames names() {
        return new RedisNames(new Replication(RingConfig.DEFAULT, 2, 2, Consistency.LINEARIZABLE), USUAL, cluster.env);
    }

    private long connectionCount() {
        return IntStream.range(0, 3)
                .mapToLong(
                        server -> cluster.run(server, "CLIENT", "LIST").lines().count())
                .sum();
    }
}
