package io.quorate.load.internal.trace;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds lines that are too early for their place. A replay streams the file, so it would send them all at once.
 *
 * <p>A recorder's threads may swap lines across one tick of its clock. That is a millisecond, or a second if all times
 * are whole seconds; a replay spreads those over their second anyway.
 */
final class Disorder {

    private static final long MILLISECOND_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private boolean hasWholeSeconds = true;
    private long firstLineBeyondMillisecond;
    private long firstLineBeyondSecond;

    void add(final long line, final long timeNs, final long lagNs) {
        hasWholeSeconds &= timeNs % TimeText.SECOND_NS == 0 && lagNs % TimeText.SECOND_NS == 0;
        if (firstLineBeyondMillisecond == 0 && lagNs > MILLISECOND_NS) {
            firstLineBeyondMillisecond = line;
        }
        if (firstLineBeyondSecond == 0 && lagNs > TimeText.SECOND_NS) {
            firstLineBeyondSecond = line;
        }
    }

    /** Null if the lines are in order. */
    @Nullable
    String problem() {
        final long line = hasWholeSeconds ? firstLineBeyondSecond : firstLineBeyondMillisecond;
        return line == 0 ? null : "line " + line + " has an earlier time than a line above it";
    }
}
