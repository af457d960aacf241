package io.quorate.engine.internal.limit;

/**
 * A rate limiter's settings, and the rule for the size of its blocks.
 *
 * <p>Permits of a block that its client neither uses nor gives back at its close are lost. All blocks of a window together lose at most 2% of the limit, plus a twentieth of
 * what this window and the one before have admitted. That holds for any number of clients, since each goes by its own use. Without
 * {@link SustainedUse}, they also lose at most an eighth of that use, so a limiter with a lower limit finds the count nearly true.
 */
public record WindowLimit(String name, long permits, long windowMs, boolean usesBlocks) {

    private static final int SHARE_OF_USE = 20;

    /** Within this first part of the limit, blocks may grow fast. So a limit that is far away costs little. */
    private static final int FIRST_PART = 50;

    private static final int FIRST_SHARE_OF_USE = 8;
    private static final int FAST_GROWTH = 8;

    /** A block leaves most to other clients. */
    private static final int SHARE_OF_REST = 32;

    /** How many permits a client may hold ahead, if it has lately used so many, will soon need {@code expected}, and the counter stands at {@code count}. */
    long blockSize(final long used, final long expected, final long count) {
        if (!usesBlocks) {
            return 0;
        }
        final long sustained = Math.min(expected, Math.min(used, Integer.MAX_VALUE) * FAST_GROWTH);
        final long fast = Math.min(
                Math.max(sustained, used / FIRST_SHARE_OF_USE), (permits / FIRST_PART - count) / SHARE_OF_REST);
        return Math.max(fast, Math.min(used / SHARE_OF_USE, (permits - count) / SHARE_OF_REST));
    }

    public WindowLimit withoutBlocks() {
        return new WindowLimit(name, permits, windowMs, false);
    }

    /** Whether both count in the same atomic keys. */
    boolean sharesCountersWith(final WindowLimit other) {
        return windowMs == other.windowMs && name.equals(other.name);
    }

    /** The atomic key of a window. */
    public String counterOf(final String key) {
        return name + '/' + windowMs + "ms/" + key;
    }
}
