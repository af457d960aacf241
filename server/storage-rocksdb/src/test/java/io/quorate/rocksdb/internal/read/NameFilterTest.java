package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NameFilterTest {
    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final AtomicBoolean isDamaged = new AtomicBoolean();

    @BeforeEach
    void printSeed() {
        System.out.println("seed " + seed);
    }

    /** Names share fingerprints, buckets overflow, and names from before the start are dropped before the scan has reached them. */
    @ParameterizedTest
    @ValueSource(ints = {50, 3_000, 20_000})
    void shouldCallNoStoredNameAbsentWhenNamesComeAndGo(final int nameCount) {
        final NameFilter filter = new NameFilter(8 << 10, isDamaged::get);
        final List<Long> stored = new ArrayList<>();
        for (int i = 0; i < nameCount; i++) {
            stored.add(hashWithFewFingerprints(nameCount));
        }
        for (final long ofSnapshot : List.copyOf(stored)) {
            createOrDrop(filter, stored, nameCount);
            filter.add(ofSnapshot);
        }
        filter.complete();
        for (int step = 0; step < 4 * nameCount; step++) {
            createOrDrop(filter, stored, nameCount);
        }

        while (!stored.isEmpty()) {
            assertFalse(filter.isAbsent(stored.get(random.nextInt(stored.size()))), "seed " + seed);
            assertFalse(filter.isAbsent(stored.get(stored.size() - 1)), "seed " + seed);
            filter.remove(stored.remove(stored.size() - 1));
        }
    }

    private void createOrDrop(final NameFilter filter, final List<Long> stored, final int nameCount) {
        if (stored.isEmpty() || random.nextBoolean()) {
            stored.add(hashWithFewFingerprints(nameCount));
            filter.add(stored.get(stored.size() - 1));
        } else {
            Collections.swap(stored, random.nextInt(stored.size()), stored.size() - 1);
            filter.remove(stored.remove(stored.size() - 1));
        }
    }

    private long hashWithFewFingerprints(final int count) {
        return random.nextLong() << Character.SIZE | random.nextInt(count);
    }

    @Test
    void shouldKnowMostAbsentNamesWhenItHasAlmostAllThatFit() {
        final NameFilter filter = completeFilter(2 << 20);
        randomHashes(950_000).forEach(filter::add);

        assertTrue(randomHashes(10_000).stream().filter(filter::isAbsent).count() > 9_500, "seed " + seed);
    }

    @Test
    void shouldKnowAllAgainWhenFarTooManyNamesWereDropped() {
        final NameFilter filter = completeFilter(16 << 10);
        final List<Long> names = randomHashes(50_000);
        names.forEach(filter::add);
        assertEquals(0, randomHashes(100).stream().filter(filter::isAbsent).count());

        names.forEach(filter::remove);

        assertTrue(names.stream().allMatch(filter::isAbsent), "seed " + seed);
    }

    @Test
    void shouldKnowNothingWhenItIsIncompleteOrTheStoreIsDamaged() {
        final NameFilter filter = new NameFilter(8 << 10, isDamaged::get);
        assertFalse(filter.isAbsent(1));
        filter.complete();
        assertTrue(filter.isAbsent(1));
        isDamaged.set(true);
        assertFalse(filter.isAbsent(1));
    }

    private NameFilter completeFilter(final long maxBytes) {
        final NameFilter filter = new NameFilter(maxBytes, isDamaged::get);
        filter.complete();
        return filter;
    }

    private List<Long> randomHashes(final int count) {
        return random.longs(count)
                .mapToObj(token -> RecordCache.hashOf(token, (byte) 's'))
                .toList();
    }
}
