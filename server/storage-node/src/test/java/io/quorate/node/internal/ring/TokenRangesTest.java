package io.quorate.node.internal.ring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.message.RangeQuery;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenRangesTest {
    private static final int TOKENS = 8;

    private static TokenRanges of(final long... bounds) {
        return TokenRanges.of(new RangeQuery(bounds, 0, false, 0));
    }

    private static void assertBounds(final TokenRanges ranges, final long... bounds) {
        assertArrayEquals(
                bounds,
                IntStream.range(0, ranges.count())
                        .boxed()
                        .flatMapToLong(i -> LongStream.of(ranges.first(i), ranges.last(i)))
                        .toArray());
    }

    /** The ranges of the tokens from {@code base} on whose bits are set. */
    private static TokenRanges ofBits(final long base, final int bits) {
        final TokenRanges.Builder ranges = new TokenRanges.Builder();
        IntStream.range(0, TOKENS).filter(i -> (bits >> i & 1) != 0).forEach(i -> ranges.join(base + i, base + i));
        return ranges.build();
    }

    private static int bitsOf(final long base, final TokenRanges ranges) {
        return IntStream.range(0, TOKENS)
                .filter(i -> ranges.contains(base + i))
                .map(i -> 1 << i)
                .sum();
    }

    /** All sets of eight tokens: at the start of the ring, where the sign changes, and at its end. */
    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE - 3, -TOKENS})
    void shouldHaveTheTokensOfASetWhenItIsCutInAnyWay(final long base) {
        for (int bits = 0; bits < 1 << TOKENS; bits++) {
            final TokenRanges ranges = ofBits(base, bits);
            assertEquals(bits, bitsOf(base, ranges));
            assertEquals(Integer.bitCount(bits & ~(bits << 1)), ranges.count());
            for (int last = 0; last < TOKENS; last++) {
                final int upToLast = (2 << last) - 1;
                assertEquals(bits & ~upToLast, bitsOf(base, ranges.after(base + last)));
                assertEquals(bits, bitsOf(base, ranges.parts(last, TOKENS)));
                for (int first = 0; first <= last; first++) {
                    assertEquals(
                            bits & upToLast & -(1 << first), bitsOf(base, ranges.within(base + first, base + last)));
                }
            }
        }
    }

    @Test
    void shouldCutAtMultiplesAndStopAtTheLimitWhenItMakesParts() {
        assertBounds(of(3, 9, 11, 12).parts(2, 9), 3, 3, 4, 7, 8, 9, 11, 11, 12, 12);
        assertBounds(of(3, 9, 11, 12).parts(2, 2), 3, 3, 4, 7);
    }

    @Test
    void shouldNotWrapAroundWhenItCoversTheWholeRing() {
        final TokenRanges all = TokenRanges.of(List.of(Range.ALL));

        assertBounds(all.parts(Long.SIZE - 1, 9), 0, Long.MAX_VALUE, Long.MIN_VALUE, -1);
        assertTrue(all.after(-1).isEmpty());
        assertTrue(all.span().isWholeRing());
    }

    @Test
    void shouldCountWholeRangesWhenItIsAskedForAPosition() {
        final TokenRanges ranges = of(3, 9, 11, 12, -5, -2);

        assertArrayEquals(
                new int[] {0, 0, 1, 2, 3},
                LongStream.of(0, 9, 10, -2, -1).mapToInt(ranges::countBefore).toArray());
        assertEquals(12, ranges.lastOfFirst(2));
        assertEquals(-2, ranges.lastOfFirst(9));
    }
}
