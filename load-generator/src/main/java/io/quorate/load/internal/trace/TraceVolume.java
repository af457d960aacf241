package io.quorate.load.internal.trace;

import org.agrona.collections.Long2LongHashMap;

/**
 * How many keys and bytes the operations of a trace carry at once. A trace may have one long value among millions of short ones, or read that
 * value a thousand times in a row, so neither its mean nor its longest value tells that.
 *
 * <p><b>Threads.</b> Any, once the trace has been scanned. <b>Allocation.</b> Bounded, whatever the length of the trace.
 */
public final class TraceVolume {

    private static final int FIRST_SHORT_BYTES = 1 << 10;
    private static final int MAX_LONG_VALUES = 1 << 15;

    private final Bursts keys = new Bursts();
    private final Bursts longBytes = new Bursts();

    /** By the hash of the key. */
    private Long2LongHashMap longLengths = new Long2LongHashMap(0);

    private int shortBytes = FIRST_SHORT_BYTES;
    private long longBytesOfOperation;
    private double bytesOfMisses;
    private int longestOfMisses;

    TraceVolume() {}

    /** Takes one key of an operation, with the length of its value as {@link TraceReader#size} tells it. */
    void onKey(final long hash, final Action action, final int length) {
        if (length > shortBytes) {
            longLengths.put(hash, length);
        } else if (action == Action.PUT || action == Action.DELETE) {
            longLengths.remove(hash);
        }
        longBytesOfOperation += longLengths.get(hash);
        while (longLengths.size() > MAX_LONG_VALUES) {
            raiseShortBytes();
        }
    }

    /** A key's first value has the length of its first hit. So in a replay, the misses before that hit find it too. */
    void onEarlierMisses(final int misses, final int length) {
        if (misses > 0) {
            bytesOfMisses += (double) misses * length;
            longestOfMisses = Math.max(longestOfMisses, length);
        }
    }

    void endOperation(final int keyCount) {
        keys.add(keyCount);
        longBytes.add(longBytesOfOperation);
        longBytesOfOperation = 0;
    }

    private void raiseShortBytes() {
        shortBytes = (int) Math.min(Integer.MAX_VALUE, 2L * shortBytes);
        final Long2LongHashMap kept = new Long2LongHashMap(0);
        longLengths.forEachLong((hash, length) -> {
            if (length > shortBytes) {
                kept.put(hash, length);
            }
        });
        longLengths = kept;
    }

    /** {@return the keys of its operations} */
    public Bursts keys() {
        return keys;
    }

    /** {@return the bytes of the long values that its operations read or write} */
    public Bursts longBytes() {
        return longBytes;
    }

    /** {@return the bytes of long values that recorded misses find in a replay} {@link #longBytes} leaves them out. */
    public double bytesOfMisses() {
        return bytesOfMisses;
    }

    /** {@return the longest of those values} */
    public int longestOfMisses() {
        return longestOfMisses;
    }

    /** {@return the greatest length of a value that {@link #longBytes} may leave out} */
    public int shortBytes() {
        return shortBytes;
    }
}
