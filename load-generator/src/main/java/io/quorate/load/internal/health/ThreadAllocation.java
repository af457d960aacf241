package io.quorate.load.internal.health;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;

/**
 * How many bytes some threads of this program allocate per operation, of the seconds of a load the one with the fewest: a class that is loaded late, or
 * a counter that is read, allocates once.
 *
 * <p><b>Threads.</b> One.
 */
final class ThreadAllocation {

    /** The threads that send operations. */
    static final String PACERS = "quorate-pacer";

    /** All threads. */
    static final String ALL = "";

    private final String prefix;
    private long[] chosen = {};
    private long lastSent;
    private long lastBytes;
    private double fewest = -1;

    /** Watches the threads whose names begin so. */
    ThreadAllocation(final String prefix) {
        this.prefix = prefix;
    }

    /** A second of load has passed. */
    void second(final long sent) {
        if (!(ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads)
                || !threads.isThreadAllocatedMemorySupported()
                || !threads.isThreadAllocatedMemoryEnabled()) {
            return;
        }
        final boolean isFirst = chosen.length == 0;
        if (isFirst) {
            chosen = chosen(threads);
        }
        final long[] each = threads.getThreadAllocatedBytes(chosen);
        // Of a thread that has ended there is no count any more.
        final boolean isRunning = each.length > 0 && Arrays.stream(each).allMatch(bytes -> bytes >= 0);
        final long bytes = Arrays.stream(each).sum();
        if (!isFirst && isRunning && sent > lastSent) {
            final double perOperation = (double) (bytes - lastBytes) / (sent - lastSent);
            fewest = fewest < 0 ? perOperation : Math.min(fewest, perOperation);
        }
        lastSent = sent;
        lastBytes = bytes;
    }

    /** Below 0 if it is unknown. */
    double bytesPerOperation() {
        return fewest;
    }

    private long[] chosen(final ThreadMXBean threads) {
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(info -> info != null && info.getThreadName().startsWith(prefix))
                .mapToLong(ThreadInfo::getThreadId)
                .toArray();
    }
}
