package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.StorageNode;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Records for the tests of restores. */
final class TestRecords {
    static final long NOW_MS = System.currentTimeMillis();

    private TestRecords() {}

    static long msOf(final int daysAgo) {
        return NOW_MS - Duration.ofDays(daysAgo).toMillis();
    }

    static PeerEntry value(final String key, final int daysAgo) {
        return new PeerEntry(
                bytes(key), false, HybridLogicalClock.of(msOf(daysAgo), 0), 7, bytes(key + " of day " + daysAgo));
    }

    static PeerEntry tombstone(final String key, final int daysAgo) {
        return new PeerEntry(bytes(key), true, HybridLogicalClock.of(msOf(daysAgo), 0), 7, new byte[0]);
    }

    /** Values and some tombstones, so old that no node would take them from a client. */
    static List<PeerEntry> many(final String prefix, final int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> i % 10 == 0 ? tombstone(prefix + i, 100) : value(prefix + i, 100 + i % 7))
                .toList();
    }

    static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Everything of each record, in a form that can be compared. */
    static SortedSet<String> texts(final Collection<PeerEntry> records) {
        final SortedSet<String> texts = new TreeSet<>();
        for (final PeerEntry record : records) {
            texts.add(new String(record.key(), StandardCharsets.UTF_8) + " " + record.timestamp() + "/"
                    + record.writerId() + " "
                    + (record.tombstone() ? "deleted" : "= " + new String(record.value(), StandardCharsets.UTF_8)));
        }
        return texts;
    }

    static boolean isOwned(final RingSnapshot ring, final String member, final PeerEntry record) {
        return ring.rankOf(ring.slotOf(ring.hash(record.key(), 0, record.key().length)), ring.indexOf(member)) >= 0;
    }

    static List<PeerEntry> ownedBy(final RingSnapshot ring, final String member, final Collection<PeerEntry> records) {
        return records.stream().filter(record -> isOwned(ring, member, record)).toList();
    }

    /** Makes a node hold records, whether or not it owns them. */
    static void plant(final StorageNode node, final List<PeerEntry> records) throws Exception {
        final RingState ring = node.ringState();
        final CompletableFuture<Optional<RecordImport.Refusal>> end = new CompletableFuture<>();
        new RecordImport(node)
                .take(
                        ring.epoch(),
                        String.valueOf(ring.fingerprintText()),
                        new ArrayList<>(records),
                        refusal -> end.complete(Optional.ofNullable(refusal)));
        assertEquals(Optional.empty(), end.get(60, TimeUnit.SECONDS));
    }
}
