package io.quorate.load.internal.check;

import io.quorate.load.internal.workload.ValueStamp;

/**
 * Settings of a check.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param mode how strict the check is
 * @param promised whether the cluster promises it; if not, answers that are too old are counted by age, and are no violations
 * @param run number of the run, 0 to {@link ValueStamp#RUNS}, exclusive; no two runs on the same keys may share it
 * @param keyCount how many keys the load has
 * @param minValueBytes length of the shortest value that the load writes: where it is below {@link ValueStamp#BYTES}, short values cannot be judged
 * @param ringEntries of how many operations, the latest, the check knows when they ended; a power of two. Each takes 8 bytes
 */
public record CheckSettings(
        CheckMode mode, boolean promised, int run, int keyCount, int minValueBytes, int ringEntries) {

    /** How many recent operations the check remembers by default, in 32 MB. */
    public static final int RING_ENTRIES = 1 << 22;

    /** The lowest allowed number of remembered operations. */
    public static final int MIN_RING_ENTRIES = 1 << 10;

    /** The highest allowed number of remembered operations. */
    public static final int MAX_RING_ENTRIES = 1 << 28;

    /** Checks the ranges. */
    public CheckSettings {
        if (run < 0 || run >= ValueStamp.RUNS) {
            throw new IllegalArgumentException("run=" + run + " must be 0 to " + (ValueStamp.RUNS - 1));
        }
        if (keyCount < 1) {
            throw new IllegalArgumentException("keyCount=" + keyCount + " must be at least 1");
        }
        if (minValueBytes < 0) {
            throw new IllegalArgumentException("minValueBytes=" + minValueBytes + " must be at least 0");
        }
        if (ringEntries < MIN_RING_ENTRIES || ringEntries > MAX_RING_ENTRIES || Integer.bitCount(ringEntries) != 1) {
            throw new IllegalArgumentException("ringEntries=" + ringEntries + " must be a power of two from "
                    + MIN_RING_ENTRIES + " to " + MAX_RING_ENTRIES);
        }
    }

    /**
     * Settings with a ring of the usual size.
     *
     * @param mode how strict the check is
     * @param promised whether the cluster promises it
     * @param run number of the run
     * @param keyCount how many keys the load has
     * @param minValueBytes length of the shortest value that the load writes
     */
    public static CheckSettings of(
            final CheckMode mode, final boolean promised, final int run, final int keyCount, final int minValueBytes) {
        return new CheckSettings(mode, promised, run, keyCount, minValueBytes, RING_ENTRIES);
    }

    /**
     * The same with a ring of another size.
     *
     * @param newRingEntries of how many operations it is known when they ended; a power of two
     * @return other settings
     */
    public CheckSettings withRingEntries(final int newRingEntries) {
        return new CheckSettings(mode, promised, run, keyCount, minValueBytes, newRingEntries);
    }
}
