package io.quorate.cli.internal.top;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Draws one of a million keys; the one of rank k has a chance in proportion to 1/k. */
final class Zipf {
    private static final double[] SUMS =
            IntStream.rangeClosed(1, 1_000_000).mapToDouble(rank -> 1.0 / rank).toArray();

    static {
        Arrays.parallelPrefix(SUMS, Double::sum);
    }

    private Zipf() {}

    static int drawRank(final SplittableRandom random) {
        final int found = Arrays.binarySearch(SUMS, random.nextDouble(SUMS[SUMS.length - 1]));
        return (found < 0 ? -found - 1 : found) + 1;
    }

    static double shareOf(final int rank) {
        return 1.0 / rank / SUMS[SUMS.length - 1];
    }

    static String keyOf(final int rank) {
        return "user/" + rank + "/cart";
    }
}
