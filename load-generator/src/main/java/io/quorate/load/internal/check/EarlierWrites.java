package io.quorate.load.internal.check;

import io.quorate.load.internal.workload.ValueStamp;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How far other runs had come when this one began, by a sample of the keys.
 *
 * <p>Without versions, another run's value can mean two things. If that run had written it before, the target has lost this run's write. If
 * it is newer than all that the sample had of that run, another load is at work.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EarlierWrites {
    private final Map<Integer, Long> latestByRun = new ConcurrentHashMap<>();

    /** Notes a value that was there before the load. */
    public void add(final ValueStamp stamp) {
        latestByRun.merge(stamp.run(), placeOf(stamp), Math::max);
    }

    boolean mayInclude(final ValueStamp stamp) {
        return placeOf(stamp) <= latestByRun.getOrDefault(stamp.run(), Long.MIN_VALUE);
    }

    /** The first values come before all other writes, and their IDs count down from -1. */
    private static long placeOf(final ValueStamp stamp) {
        return stamp.writeId() < 0 ? Long.MIN_VALUE - stamp.writeId() : stamp.writeId();
    }

    /** {@return the runs whose values were found} */
    public Set<Integer> runs() {
        return Set.copyOf(latestByRun.keySet());
    }
}
