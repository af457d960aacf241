package io.quorate.load.workload;

import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * About how many bytes of keys and values the operations of a load carry.
 *
 * @param usual a generous mean for one of many keys in flight
 * @param longest of one key, but for very rare ones
 * @param largestRead of all keys of one of the load's first operations
 * @param largestWrite among the same operations; 0 if none writes
 */
public record OperationSizes(
        double usual, double longest, double largestRead, double largestWrite, int keysAtOnce, boolean writes) {
    private static final int OPERATIONS = 1_000;
    private static final int LENGTHS = 100_000;

    /** Draws the first of so many operations. {@code found} has the lengths of stored values that the load may read, but has not written. */
    public static OperationSizes of(final Workload workload, final long operations, final IntSummaryStatistics found) {
        final ValueSizes sizes = workload.valueSizes();
        final Mix mix = workload.mix();
        final int key = workload.keySize();
        if (!mix.hasPlainKeys()) {
            return new OperationSizes(key, key, key, key, 1, true);
        }
        final double mean = Math.max(Footprint.meanValueBytes(workload), found.getAverage());
        if (workload.replay() != null) {
            final double most = (double) key + Math.max(sizes.max(), found.getMax());
            return new OperationSizes(
                    most, most, key + mean, mix.writes() ? key + mean : 0, mix.maxKeysAtOnce(), mix.writes());
        }
        final double longest = IntStream.rangeClosed(1, LENGTHS)
                .map(i -> sizes.of(Draws.mix(i)))
                .reduce(found.getMax(), Math::max);
        final PlannedOperation drawn = workload.newOutline();
        final Map<Integer, Integer> uses = new HashMap<>();
        for (int i = 0; i < OPERATIONS; i++) {
            workload.outline(i, drawn);
            uses.merge(drawn.keyIndex(), 1, Integer::sum);
        }
        final Map<Integer, Integer> written = new HashMap<>();
        double largest = mix.maxKeysAtOnce() * found.getAverage();
        double largestWrite = 0;
        for (int i = 0; i < Math.min(operations, LENGTHS / mix.maxKeysAtOnce()); i++) {
            workload.outline(i, drawn);
            double bytes = 0;
            for (int part = 0; drawn.type() != OperationType.PUT && part < Math.max(1, drawn.parts()); part++) {
                final int index = (drawn.parts() == 0 ? drawn : drawn.part(part)).keyIndex();
                bytes += key + written.getOrDefault(index, workload.preloadLength(index));
            }
            largest = Math.max(largest, bytes);
            if (drawn.valueLength() > 0) {
                written.put(drawn.keyIndex(), drawn.valueLength());
                largestWrite = Math.max(largestWrite, key + drawn.valueLength());
            }
        }
        // One long value of a popular key can be in many replies at once, so the mean would not do.
        final double ofPopularKey = longest * Collections.max(uses.values()) / OPERATIONS;
        return new OperationSizes(
                key + Math.min(longest, 2 * (mean + ofPopularKey)),
                key + longest,
                largest,
                largestWrite,
                mix.maxKeysAtOnce(),
                mix.writes());
    }
}
