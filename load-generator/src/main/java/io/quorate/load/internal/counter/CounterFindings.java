package io.quorate.load.internal.counter;

import io.quorate.load.internal.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Counts the violations of counters, and passes the first ones on.
 *
 * <p><b>Threads.</b> Thread-safe; the sink is called by one thread at a time.
 */
public final class CounterFindings {

    private static final int MAX_KEPT = 1_000;

    private final IntFunction<byte[]> names;
    private final Consumer<CounterViolation> sink;
    private final Map<CounterViolation.Kind, Long> counts = new EnumMap<>(CounterViolation.Kind.class);
    private final List<CounterViolation> kept = new ArrayList<>();
    private final BitSet undone = new BitSet();
    private long loadBeganNs;

    /**
     * Creates empty findings.
     *
     * @param workload names the keys
     * @param sink is told of the first thousand violations
     * @param nowNs the time from which violations are dated, until {@link #loadBegins}
     */
    public CounterFindings(final Workload workload, final Consumer<CounterViolation> sink, final long nowNs) {
        this(workload::counterKey, sink, nowNs);
    }

    /** Creates empty findings of other keys than counters. */
    public CounterFindings(final IntFunction<byte[]> names, final Consumer<CounterViolation> sink, final long nowNs) {
        this.names = names;
        this.sink = sink;
        this.loadBeganNs = nowNs;
    }

    /**
     * Sets the time from which violations are dated.
     *
     * @param nowNs when the load begins
     */
    public synchronized void loadBegins(final long nowNs) {
        loadBeganNs = nowNs;
    }

    synchronized void add(
            final CounterViolation.Kind kind, final int key, final long number, final String detail, final long nowNs) {
        counts.merge(kind, 1L, Long::sum);
        if (kept.size() < MAX_KEPT) {
            final String name = new String(names.apply(key), StandardCharsets.US_ASCII);
            final CounterViolation violation = new CounterViolation(kind, name, number, detail, nowNs - loadBeganNs);
            kept.add(violation);
            sink.accept(violation);
        }
    }

    /** {@return the number of violations of each kind that occurred} */
    public synchronized Map<CounterViolation.Kind, Long> counts() {
        return new EnumMap<>(counts);
    }

    /** {@return the number of violations of all kinds} */
    public synchronized long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized void markUndone(final int key) {
        undone.set(key);
    }

    /** {@return how many counters have lost a change} */
    public synchronized int undone() {
        return undone.cardinality();
    }

    /** {@return the first violations} */
    public synchronized List<CounterViolation> first() {
        return List.copyOf(kept);
    }
}
