package io.quorate.load.internal.trace;

import java.util.Arrays;

/**
 * How many operations each second of a trace has, if all its times are whole seconds. A replay spreads them over their
 * second, which was not one burst when it was recorded.
 */
final class SecondCounts {

    /** 48 days. */
    private static final int MAX_SECONDS = 1 << 22;

    private int[] counts = new int[1];
    private boolean isWhole = true;

    void add(final long timeNs) {
        if (!isWhole) {
            return;
        }
        final long second = timeNs / TimeText.SECOND_NS;
        if (second * TimeText.SECOND_NS != timeNs || second >= MAX_SECONDS) {
            isWhole = false;
            return;
        }
        if (second >= counts.length) {
            counts = Arrays.copyOf(counts, 2 * Integer.highestOneBit((int) second));
        }
        counts[(int) second] += counts[(int) second] < Integer.MAX_VALUE ? 1 : 0;
    }

    /** The replay time of an operation; {@code before} counts the earlier operations with the same timestamp. */
    long spread(final long timeNs, final long before) {
        if (!isWhole) {
            return timeNs;
        }
        final int count = counts[(int) Math.min(counts.length - 1, timeNs / TimeText.SECOND_NS)];
        return timeNs + (before < count ? before * TimeText.SECOND_NS / count : TimeText.SECOND_NS - 1);
    }

    /** When a trace ends whose last operation has this time. */
    long end(final long lastNs) {
        return lastNs + (isWhole ? TimeText.SECOND_NS : 1);
    }
}
