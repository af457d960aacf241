package io.quorate.engine.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ValueSizesTest {

    private static final int LARGE = 100;

    private final ValueSizes sizes = new ValueSizes(LARGE);

    @Test
    void shouldTellKeysApartWhenFewValuesAreLarge() {
        for (int key = 0; key < 100_000; key++) {
            sizes.saw(key, key % 100 == 0 ? LARGE : LARGE - 1);
        }
        final long[] large = LongStream.range(0, 100_000).filter(sizes::isLarge).toArray();
        assertTrue(large.length > 900, large.length + " of 1,000");
        assertEquals(0, LongStream.of(large).filter(key -> key % 100 != 0).count());
    }

    @Test
    void shouldTakeUnknownKeysForLargeOnlyWhileAllValuesAre() {
        for (int key = 1; key <= ValueSizes.STREAK; key++) {
            assertFalse(sizes.isLarge(-1));
            sizes.saw(key, LARGE);
            sizes.sawNone(-key);
        }
        assertTrue(sizes.isLarge(-1));
        sizes.readWholeNext(-1);
        assertFalse(sizes.isLarge(-1));
        assertTrue(sizes.isLarge(-2));
        sizes.saw(0, 1);
        assertFalse(sizes.isLarge(-2));
        assertTrue(sizes.isLarge(1));
    }
}
