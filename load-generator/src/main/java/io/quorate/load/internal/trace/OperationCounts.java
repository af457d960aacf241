package io.quorate.load.internal.trace;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Counts the operations of a trace by the names that it has for them. <b>Threads.</b> Any, once the trace has been scanned. */
public final class OperationCounts {

    /** More than Redis has commands. Further names without a counterpart are counted together. */
    private static final int MAX_NAMES = 500;

    private static final long OTHERS = 0;

    /**
     * The operations of one name.
     *
     * @param name as in the trace, in lower case
     * @param action what is sent for them; null if they have no counterpart
     */
    public record Named(String name, @Nullable Action action, long count) {}

    private static final class Counter {
        private final String name;
        private final @Nullable Action action;
        private long count;

        Counter(final String name, final @Nullable Action action) {
            this.name = name;
            this.action = action;
        }
    }

    private final Long2ObjectHashMap<Counter> counters = new Long2ObjectHashMap<>();

    OperationCounts() {}

    void add(final Entry entry, final long operations) {
        // A command may have a counterpart in one line, and none in another.
        final long code = entry.action == null ? ~entry.nameCode() : entry.nameCode();
        Counter counter = counters.get(code);
        if (counter == null) {
            final boolean hasCapacity = entry.action != null || counters.size() < MAX_NAMES;
            counter = counters.computeIfAbsent(
                    hasCapacity ? code : OTHERS,
                    unused -> new Counter(hasCapacity ? entry.name() : "others", entry.action));
        }
        counter.count += operations;
    }

    /** {@return all names, the most frequent first} */
    public List<Named> byName() {
        return counters.values().stream()
                .map(counter -> new Named(counter.name, counter.action, counter.count))
                .sorted(Comparator.comparingLong(Named::count).reversed().thenComparing(Named::name))
                .toList();
    }

    /** {@return how many are sent, of each action that occurs} */
    public Map<Action, Long> byAction() {
        final Map<Action, Long> sums = new EnumMap<>(Action.class);
        for (final Named named : byName()) {
            if (named.action() != null) {
                sums.merge(named.action(), named.count(), Long::sum);
            }
        }
        return sums;
    }
}
