package io.quorate.engine.internal.window;

import static io.quorate.engine.internal.window.SizeClass.LARGE;
import static io.quorate.engine.internal.window.SizeClass.SMALL;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class KeySizesTest {
    private static final long UNKNOWN_KEY = 999;

    private final KeySizes sizes = new KeySizes();

    @Test
    void shouldJudgeByItsOwnBytesWhenAnOperationWrites() {
        sizes.onRead(1, LARGE);

        assertEquals(SMALL, sizes.guess(1, 32_768));
        assertEquals(LARGE, sizes.guess(2, 32_769));
    }

    @Test
    void shouldFollowTheLatestValueWhenAKeyChangesItsSize() {
        sizes.onWritten(1, LARGE);
        assertEquals(LARGE, sizes.guess(1, 0));

        sizes.onWritten(1, SMALL);
        assertEquals(SMALL, sizes.guess(1, 0));
    }

    @Test
    void shouldTakeUnknownKeysForLargeWhenTheClientHasReadOnlyLargeValues() {
        sizes.onRead(1, LARGE);

        assertEquals(LARGE, sizes.guess(UNKNOWN_KEY, 0));
    }

    @Test
    void shouldTakeUnknownKeysForSmallWhenTheClientHasOnlyWrittenLargeValues() {
        sizes.onWritten(1, LARGE);

        assertEquals(SMALL, sizes.guess(UNKNOWN_KEY, 0));
    }

    @Test
    void shouldTakeUnknownKeysForLargeOnlyWhenSixteenInARowWere() {
        sizes.onRead(100, SMALL);
        for (long key = 1; key <= 16; key++) {
            assertEquals(SMALL, sizes.guess(UNKNOWN_KEY, 0));
            sizes.onRead(key, LARGE);
        }
        assertEquals(LARGE, sizes.guess(UNKNOWN_KEY, 0));

        sizes.onRead(101, SMALL);
        assertEquals(SMALL, sizes.guess(UNKNOWN_KEY, 0));
    }
}
