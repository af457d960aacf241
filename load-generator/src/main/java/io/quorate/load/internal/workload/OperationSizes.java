package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceVolume;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * About how many bytes of keys and values the operations of a load carry.
 *
 * @param longest of one key, but for very rare ones
 * @param largestRead of all keys of one of the load's first operations
 * @param largestWrite among the same operations; 0 if none writes
 * @param read the values that are read
 * @param written the values that are written; null if there are none
 */
public record OperationSizes(
        double longest,
        double largestRead,
        double largestWrite,
        Amount keys,
        Values read,
        @Nullable Values written) {

    private static final int OPERATIONS = 1_000;
    private static final int LENGTHS = 100_000;

    /** The reads of a key between two of its puts rarely exceed their mean by more than this factor. */
    private static final int MOST_READS_PER_MEAN = 4;

    /**
     * The values that go in one direction.
     *
     * @param usual a generous mean for one of many keys in flight
     * @param longBytes the bytes of long values that {@code usual} leaves out
     */
    public record Values(double usual, Amount longBytes) {}

    /** Draws the first of so many operations. {@code found} has the lengths of stored values that the load may read, but has not written. */
    public static OperationSizes of(final Workload workload, final long operations, final IntSummaryStatistics found) {
        final int key = workload.keySize();
        if (!workload.mix().hasPlainKeys() && !workload.mix().hasDocuments()) {
            final Values small = new Values(key, Amount.NONE);
            return new OperationSizes(key, key, key, Amount.ofDrawn(1, 1), small, small);
        }
        final double mean = Math.max(Footprint.meanValueBytes(workload), found.getAverage());
        final Replay replay = workload.replay();
        return replay == null
                ? ofDrawn(workload, operations, mean, found)
                : ofReplayed(workload, replay, mean, found.getMax());
    }

    private static OperationSizes ofReplayed(
            final Workload workload, final Replay replay, final double mean, final int longestFound) {
        final Trace trace = replay.trace();
        final TraceVolume volume = trace.volume();
        final Mix mix = workload.mix();
        final double key = workload.keySize();
        final int longest = Math.max(workload.valueSizes().max(), longestFound);
        // The trace does not tell which keys have these values, so any key may.
        final boolean drawsLengths = replay.valueLengths().stream().anyMatch(lengths -> lengths.unknown() > 0);
        final int unplaced =
                Math.max(longestFound, drawsLengths ? replay.otherSizes().max() : 0);
        final Values values = new Values(
                key + Math.min(longest, Math.max(volume.shortBytes(), unplaced)),
                Amount.ofRecorded(volume.longBytes()).plus(volume.longestOfMisses(), volume.bytesOfMisses()));
        return new OperationSizes(
                key + longest,
                key + mean,
                mix.writes() ? key + mean : 0,
                Amount.ofRecorded(volume.keys()),
                values,
                mix.writes() ? values : null);
    }

    private static OperationSizes ofDrawn(
            final Workload workload, final long operations, final double mean, final IntSummaryStatistics found) {
        final ValueSizes sizes = workload.valueSizes();
        final Mix mix = workload.mix();
        final int key = workload.keySize();
        final double longest = IntStream.rangeClosed(1, LENGTHS)
                .map(i -> sizes.of(Draws.mix(i)))
                .reduce(found.getMax(), Math::max);
        final PlannedOperation drawn = workload.newOutline();
        final Map<Integer, Integer> uses = new HashMap<>();
        double keys = 0;
        double puts = 0;
        for (int i = 0; i < OPERATIONS; i++) {
            workload.outline(i, drawn);
            uses.merge(drawn.keyIndex(), 1, Integer::sum);
            keys += Math.max(1, drawn.parts());
            puts += drawn.valueLength() > 0 ? 1 : 0;
        }
        final Map<Integer, Integer> written = new HashMap<>();
        double largest = mix.maxKeysAtOnce() * found.getAverage();
        double largestWrite = 0;
        final DoubleSummaryStatistics bytesPerKey = new DoubleSummaryStatistics();
        for (int i = 0; i < Math.min(operations, LENGTHS / mix.maxKeysAtOnce()); i++) {
            workload.outline(i, drawn);
            double bytes = 0;
            for (int part = 0; drawn.type() != OperationType.PUT && part < Math.max(1, drawn.parts()); part++) {
                final int index = (drawn.parts() == 0 ? drawn : drawn.part(part)).keyIndex();
                final int length = written.getOrDefault(index, workload.preloadLength(index));
                bytes += key + length;
                bytesPerKey.accept(length);
            }
            largest = Math.max(largest, bytes);
            if (drawn.valueLength() > 0) {
                written.put(drawn.keyIndex(), drawn.valueLength());
                largestWrite = Math.max(largestWrite, key + drawn.valueLength());
            }
        }
        // One long value of a popular key can be in many replies at once, so the mean would not do.
        final double ofPopularKey = longest * Collections.max(uses.values()) / OPERATIONS;
        final Amount keysInFlight = Amount.ofDrawn(keys / OPERATIONS, mix.maxKeysAtOnce());
        final Values usual = new Values(key + Math.min(longest, 2 * (mean + ofPopularKey)), Amount.NONE);
        final Values read;
        if (found.getCount() > 0) {
            read = usual;
        } else if (mix.writes()) {
            // The key's next put replaces a long value.
            final double untilNextPut = MOST_READS_PER_MEAN * keys / puts * longest;
            read = new Values(key + Math.min(longest, 2 * mean), keysInFlight.times(2 * ofPopularKey, untilNextPut));
        } else {
            read = new Values(key + Math.min(longest, 2 * Math.max(mean, bytesPerKey.getAverage())), Amount.NONE);
        }
        return new OperationSizes(
                key + longest, largest, largestWrite, keysInFlight, read, mix.writes() ? usual : null);
    }
}
