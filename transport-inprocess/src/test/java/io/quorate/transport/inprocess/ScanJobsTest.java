package io.quorate.transport.inprocess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.Codec;
import io.quorate.KeyEntry;
import io.quorate.MapEntry;
import io.quorate.PrefixDeleteResult;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.ScanPage;
import io.quorate.call.internal.ClientAccess;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ClientClosedException;
import io.quorate.error.IncompleteDeleteException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.WriteOrder;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.PrefixDeletion;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What jobs need of scans: single pages, reports, counts, and the delete of a prefix. */
@Timeout(120)
final class ScanJobsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** A thread that waits must not depend on an executor. */
    private static final CallOptions DEAD_EXECUTOR = CallOptions.DEFAULT.withExecutor(task -> {});

    private final Queue<SlowCall> reports = new ConcurrentLinkedQueue<>();
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.clientBuilder()
            .requestTimeout(PATIENCE)
            .listener(new ClientListener() {
                @Override
                public void onSlowCall(final SlowCall call) {
                    reports.add(call);
                }
            })
            .connect();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldFindEachKeyOnceWhenACallerWaitsForEachPage() {
        client.putAll(entries("plain/", 300, 1_000));
        client.atomic().setAll(entries("atomic/", 200, 1_000));

        assertEquals(300, countPaged(options -> client.scanPage("plain/", options), KeyEntry::key));
        assertEquals(200, countPaged(options -> client.atomic().scanPage("atomic/", options), KeyEntry::key));
        assertEquals(300, countPaged(client.map("plain", Codec.TEXT)::scanPage, MapEntry::key));
        assertEquals(200, countPaged(client.atomic().map("atomic", Codec.TEXT)::scanPage, MapEntry::key));
    }

    @Test
    void shouldNameTheReplicaWhenAPageIsSlow() {
        final FaultPlan late = FaultPlan.NONE.withDelay(Delay.fixed(Duration.ofMillis(150)));
        cluster.nodes().forEach(node -> node.faults().replies(late));

        client.scanPage("order/", ScanOptions.DEFAULT);

        final SlowCall report = awaitReport(false);
        assertEquals("order/", report.key());
        assertTrue(report.toString().matches("scan took .* for .* in its page.*"), report::toString);
    }

    @Test
    void shouldReportAPageWhenItFailsAfterLong() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final ScanOptions brief = ScanOptions.DEFAULT.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(200)));

        assertThrows(QuorumNotMetException.class, () -> client.atomic().scanPage("", brief));

        assertTrue(awaitReport(true).toString().startsWith("atomic scan failed after"), reports::toString);
    }

    @ParameterizedTest
    @CsvSource({"3, 1000, 10000, k/42/", "3, 10000, 1, k/42", "3, 3000, 100, k/", "5, 3000, 100, none"})
    void shouldCountAboutAllKeysWhenAScanWantsOnlySome(
            final int nodeCount, final int keyCount, final int valueBytes, final String prefix) {
        try (EmbeddedCluster nodes = EmbeddedCluster.start(nodeCount);
                QuorateClient reader =
                        nodes.clientBuilder().requestTimeout(PATIENCE).connect()) {
            reader.putAll(entries("k/", keyCount, valueBytes));
            final Walk walk = Walk.start(
                    ClientAccess.callsOf(reader),
                    new ScanQuery(prefix.getBytes(UTF_8), PageTerms.PLAIN, PATIENCE.toNanos()),
                    TokenSpan.ALL);
            long count = 0;
            Walk.Step step;
            do {
                step = walk.next().join();
                count += step.keys().size() + step.passedOver();
            } while (!step.isLast());

            assertEquals(keyCount, (double) count, keyCount * (nodeCount == 3 ? 0.05 : 0.2));
        }
    }

    @Test
    void shouldTellTheSameCountWhenARangeMovesPastForeignKeys() {
        try (EmbeddedCluster single = EmbeddedCluster.start(1)) {
            single.client().putAll(entries("secret/", 50, 1));
            final Scans scans =
                    ClientAccess.callsOf(single.client()).engine().parts().scans();
            final Topology ring = Objects.requireNonNull(scans.topology());

            for (long part = 0; part < 8; part++) {
                final PageTerms terms = new PageTerms(0, part << 61, PageTerms.PLAIN, PageTerms.USUAL_BYTES);
                final CompletableFuture<PageAnswer> answer = new CompletableFuture<>();
                scans.pages()
                        .read(ring, ring.node(0), "own/".getBytes(UTF_8), terms, PATIENCE.toNanos(), answer::complete);

                assertEquals(
                        50,
                        assertInstanceOf(PageAnswer.Page.class, answer.join()).storedKeys());
            }
        }
    }

    @Test
    void shouldDeleteOnlyItsKindAndPrefixWhenAPrefixIsDeleted() {
        client.putAll(entries("junk/", 200, 10));
        client.put("junket", "kept");
        client.atomic().setAll(entries("junk/", 100, 10));

        assertEquals(new PrefixDeleteResult(200, 0), client.deletePrefix("junk/"));
        assertEquals(new PrefixDeleteResult(0, 0), client.deletePrefix("junk/"));

        assertEquals(List.of("junket"), client.scan("").map(KeyEntry::key).toList());
        assertEquals(100, client.atomic().scan("").count());
    }

    @Test
    void shouldKeepALeaseWhenItsPrefixIsDeleted() {
        client.atomic().setAll(entries("junk/", 100, 10));

        client.atomic().withLease("junk/job", Duration.ofHours(1), Duration.ZERO, lease -> {
            assertEquals(
                    new PrefixDeleteResult(100, 0),
                    client.atomic().with(DEAD_EXECUTOR).deletePrefix("junk/"));
            assertTrue(client.atomic().get("junk/job").found());
            return null;
        });
    }

    @Test
    void shouldDeleteNothingWhenThePrefixIsEmpty() {
        client.put("k", "v");
        client.atomic().put("k", "v");

        assertThrows(ValidationException.class, () -> client.deletePrefix(""));
        assertThrows(ValidationException.class, () -> client.atomic().deletePrefix(new byte[0]));

        assertTrue(client.get("k").found() && client.atomic().get("k").found());
    }

    @Test
    void shouldKeepAnAtomicKeyWhenItChangesAfterTheScan() {
        final Version found = client.atomic().set("junk/1", "old");
        client.atomic().set("junk/1", "new");

        final PrefixDeletion deletion = atomicDeletion();

        deletion.deleteAll(() -> Stream.of(foundKey(found)));

        assertEquals(1, deletion.keptCount());
        assertEquals("new", client.atomic().get("junk/1").text());
    }

    @Test
    void shouldNotClaimThatNothingWasAppliedWhenItStopsAfterADelete() {
        final Version found = client.atomic().set("junk/1", "old");

        final IncompleteDeleteException error = assertThrows(IncompleteDeleteException.class, () -> atomicDeletion()
                .deleteAll(() -> Stream.of(true, false).map(isFirst -> {
                    if (!isFirst) {
                        client.close();
                    }
                    return foundKey(found);
                })));

        assertEquals(Outcome.INDETERMINATE, error.outcome());
        assertInstanceOf(ClientClosedException.class, error.getCause());
    }

    @Test
    void shouldDeleteTheOtherKeysAndFailWhenAClockThatIsAheadKeepsOne() {
        client.putAll(entries("junk/", 10, 10));
        try (QuorateClient byClock =
                cluster.clientBuilder().writeOrder(WriteOrder.CLOCK).connect()) {
            final Version ahead = new Version(HybridLogicalClock.of(System.currentTimeMillis() + 9_000, 0), 1 << 16);
            client.resume("junk/ahead".getBytes(UTF_8), new byte[1], ahead, CallOptions.DEFAULT);

            final IncompleteDeleteException error =
                    assertThrows(IncompleteDeleteException.class, () -> byClock.deletePrefix("junk/"));

            assertEquals(10, error.deletedCount());
            assertFalse(client.get("junk/1").found());
        }
    }

    private PrefixDeletion atomicDeletion() {
        return PrefixDeletion.of(client.atomic(), "junk/".getBytes(UTF_8), () -> {});
    }

    private static FoundKey foundKey(final Version version) {
        return new FoundKey(true, "junk/1".getBytes(UTF_8), null, 3, version, AtomicStates.NEVER);
    }

    private SlowCall awaitReport(final boolean hasFailed) {
        Poll.until("the page is reported", () -> reports.stream()
                .anyMatch(call -> call.operation().equals("scan")));
        final SlowCall report = reports.stream()
                .filter(call -> call.operation().equals("scan"))
                .findFirst()
                .orElseThrow();
        assertEquals(hasFailed, report.hasFailed());
        return report;
    }

    private static <E> int countPaged(final Function<ScanOptions, ScanPage<E>> pages, final Function<E, String> key) {
        final List<String> keys = new ArrayList<>();
        String cursor = null;
        do {
            final ScanPage<E> page =
                    pages.apply(ScanOptions.DEFAULT.with(DEAD_EXECUTOR).after(cursor));
            page.entries().stream().map(key).forEach(keys::add);
            cursor = page.cursor();
        } while (cursor != null);
        assertEquals(keys.size(), keys.stream().distinct().count());
        return keys.size();
    }

    private static Map<String, String> entries(final String prefix, final int count, final int valueBytes) {
        final String value = "v".repeat(valueBytes);
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> prefix + i, i -> value));
    }
}
