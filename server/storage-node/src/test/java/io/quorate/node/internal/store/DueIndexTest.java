package io.quorate.node.internal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.ring.Range;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueIndexTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 100_000, 100_000_000})
    void shouldFindEveryDueTokenWhenItsMemoryIsAnySize(final long maxBytes) {
        final long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        final DueIndex index = new DueIndex(maxBytes);
        final NavigableMap<Long, Long> model = new TreeMap<>(Long::compareUnsigned);
        model.putAll(Map.of(0L, 5_000L, -1L, 7_000L));
        random.longs(20_000).forEach(token -> model.put(token, random.nextLong(20) * 1_000));
        model.forEach(index::add);

        for (long second = 0; second < 20; second++) {
            final long nowMs = second * 1_000;
            assertTrue(index.hasDue(nowMs));
            for (int shard = 0; shard < DueIndex.SHARDS; shard++) {
                for (final Range range : index.take(shard, nowMs)) {
                    final Map<Long, Long> visited = model.subMap(range.firstToken(), true, range.lastToken(), true);
                    visited.values().removeIf(dueMs -> dueMs <= nowMs);
                    visited.forEach(index::add);
                }
            }
            assertEquals(
                    0, model.values().stream().filter(dueMs -> dueMs <= nowMs).count());
            assertFalse(index.hasDue(nowMs));
        }
        assertFalse(index.hasDue(Long.MAX_VALUE));
    }
}
