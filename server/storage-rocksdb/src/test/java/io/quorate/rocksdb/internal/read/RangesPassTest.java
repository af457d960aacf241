package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.Reserve;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.CleanupReader;
import io.quorate.node.internal.store.DueIndex;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RangesPassTest {
    private static final int KEYS = 2_000;

    /** Few ranges make it seek, and many make it step. */
    @ParameterizedTest
    @ValueSource(ints = {4, 50, 5_000})
    void shouldVisitWhatSingleScansDoWhenItsVisitorKeepsStoppingIt(final int rangeCount, @TempDir final Path temp)
            throws Exception {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        try (Stores store = Stores.open(temp.resolve("data"), SyncMode.NONE)) {
            for (int key = 0; key < KEYS; key++) {
                if (key % 5 == 0) {
                    store.ask(TestRequest.store(Stores.bytes("k" + key), new byte[0], new Version(Long.MAX_VALUE, 1))
                            .withFlags(ReplicaRequest.FLAG_PURGE));
                } else {
                    store.store("k" + key, "v" + key, 1);
                }
                if (key == KEYS / 2) {
                    store.database().flush();
                }
            }
            assertEquals(KEYS, store.engine.entryCount());
            final List<Range> ranges = randomRanges(random, rangeCount);
            final List<String> expected = new ArrayList<>();
            ranges.forEach(range -> store.engine.scan(range.start(), range.end(), KEYS, true, into(expected)));

            final List<String> visited = new ArrayList<>();

            visitWithStops(store, ranges, random, visited);

            assertFalse(expected.isEmpty());
            assertEquals(expected, visited, "seed " + seed);
        }
    }

    /** Some records are cached, some are too large for that, and some keys share their token. */
    @Test
    void shouldVisitAllRecordsOfDueKeysWhenTheCacheHasOnlySome(@TempDir final Path temp) throws Exception {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final NodeConfig config = Stores.CONFIG.withPlacement(RingConfig.DEFAULT.withHash(KeyHash.MURMUR3_32), false);
        final List<byte[]> keys = keysWithSharedTokens();
        final DueIndex index = new DueIndex(1 << 20);
        keys.forEach(key -> index.add(KeyHash.MURMUR3_32.hash(key, 0, key.length), 0));
        try (Stores store = Stores.open(temp.resolve("data"), config)) {
            writeSome(store, keys, 1, random);
        }
        try (Stores store = Stores.open(temp.resolve("data"), config)) {
            Poll.until("the store has read its keys", () -> store.engine.hashTree() != null);
            writeSome(store, keys, 2, random);
            final List<String> expected = new ArrayList<>();
            store.engine.scan(new byte[0], new byte[0], Integer.MAX_VALUE, true, into(expected));

            final List<String> visited = new ArrayList<>();
            for (int shard = 0; shard < DueIndex.SHARDS; shard++) {
                visitWithStops(store, index.take(shard, 0), random, visited);
            }

            assertEquals(new TreeSet<>(expected), new TreeSet<>(visited), "seed " + seed);
        }
    }

    private static List<byte[]> keysWithSharedTokens() {
        final List<byte[]> keys = new ArrayList<>();
        final Map<Long, byte[]> byToken = new HashMap<>();
        for (int number = 0; number < 500_000; number++) {
            final byte[] key = Stores.bytes("key/" + number);
            final byte[] other = byToken.put(KeyHash.MURMUR3_32.hash(key, 0, key.length), key);
            if (other != null) {
                keys.addAll(List.of(key, other));
            } else if (number < 300) {
                keys.add(key);
            }
        }
        assertTrue(keys.size() > 310);
        return keys;
    }

    private static void writeSome(final Stores store, final List<byte[]> keys, final int round, final Random random)
            throws Exception {
        for (final byte[] key : keys) {
            if (random.nextBoolean()) {
                store.put(new PeerEntry(AtomicNames.promiseOf(key), true, round, 1, new byte[0]), Reserve.NONE);
            }
            if (random.nextBoolean()) {
                final String value =
                        Integer.toString(round).repeat(random.nextInt(10) == 0 ? RecordCache.MAX_ENTRY_BYTES : 1);
                store.put(new PeerEntry(AtomicNames.stateOf(key), false, round, 1, Stores.bytes(value)), Reserve.NONE);
            }
        }
    }

    private static void visitWithStops(
            final Stores store, final List<Range> ranges, final Random random, final List<String> visited) {
        for (List<Range> left = ranges; !left.isEmpty(); ) {
            final byte[] next = ((CleanupReader) store.engine)
                    .scan(
                            left,
                            true,
                            (key, entry) ->
                                    random.nextInt(50) != 0 && into(visited).visit(key, entry));
            left = left.stream()
                    .map(range -> next == null ? null : range.overlap(new Range(next, new byte[0])))
                    .filter(Objects::nonNull)
                    .toList();
        }
    }

    /** The first begins with the ring, and the last ends with it. */
    private static List<Range> randomRanges(final Random random, final int count) {
        final List<Long> bounds =
                new ArrayList<>(random.longs(2L * count - 2).boxed().toList());
        bounds.addAll(List.of(0L, -1L));
        bounds.sort(Long::compareUnsigned);
        final List<Range> ranges = new ArrayList<>();
        for (int i = 0; i < bounds.size(); i += 2) {
            ranges.add(Range.of(bounds.get(i), bounds.get(i + 1)));
        }
        return ranges;
    }

    private static StorageEngine.Visitor into(final List<String> texts) {
        return (key, entry) -> texts.add(new String(key, StandardCharsets.UTF_8) + " "
                + StandardCharsets.UTF_8.decode(entry.bytes().slice(entry.valueOffset(), entry.valueLength())));
    }
}
