package io.quorate.metrics.internal;

import io.quorate.metrics.Counter;
import io.quorate.metrics.Gauges;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.metrics.MetricsView;
import io.quorate.metrics.OperationKind;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The counters and latencies of one client. Always enabled.
 *
 * <p><b>Threads.</b> Thread-safe. Recording is lock-free and never throws.
 *
 * <p><b>Allocation.</b> Recording allocates nothing in steady state. Footprint: 40 to 200 KB for each of 13 histograms, and for one per node.
 */
public final class ClientMetrics implements MetricsView {

    private static final int KINDS = OperationKind.values().length;
    private static final int COUNTING_THREADS = 16;

    private final OwnedCounts owned = new OwnedCounts(Counter.values().length, COUNTING_THREADS);
    /** For the threads that have no part of {@link #owned}. */
    private final LongAdder[] counters = new LongAdder[Counter.values().length];

    private final LatencyRecorder[] decided = new LatencyRecorder[KINDS];
    private final LatencyRecorder[] failed = new LatencyRecorder[KINDS];
    private final LatencyRecorder repairs = new LatencyRecorder();
    private final LatencyRecorder writeBacks = new LatencyRecorder();
    private final LatencyRecorder retries = new LatencyRecorder();
    private final ConcurrentSkipListMap<String, NodeLatency> nodes = new ConcurrentSkipListMap<>();
    private final Gauges gauges;

    /**
     * Creates counters at zero.
     *
     * @param gauges the client's live gauges
     */
    public ClientMetrics(final Gauges gauges) {
        this.gauges = gauges;
        for (int i = 0; i < counters.length; i++) {
            counters[i] = new LongAdder();
        }
        for (int i = 0; i < KINDS; i++) {
            decided[i] = new LatencyRecorder();
            failed[i] = new LatencyRecorder();
        }
    }

    /**
     * Adds one to a counter.
     *
     * @param counter the counter
     */
    public void increment(final Counter counter) {
        add(counter, 1);
    }

    /**
     * Adds to a counter.
     *
     * @param counter the counter
     * @param count the amount, not negative
     */
    public void add(final Counter counter, final long count) {
        if (!owned.tryAdd(counter.ordinal(), count)) {
            counters[counter.ordinal()].add(count);
        }
    }

    /**
     * Records the time from the start of an operation to its decision.
     *
     * @param operation {@link OperationKind#code()}
     * @param ok whether it succeeded
     * @param ns nanoseconds, clamped to the valid range
     */
    public void recordDecision(final byte operation, final boolean ok, final long ns) {
        (ok ? decided : failed)[operation - 1].record(ns);
    }

    /**
     * Records the time from the send of a read repair to its ack.
     *
     * @param ns nanoseconds, clamped to the valid range
     */
    public void recordRepair(final long ns) {
        repairs.record(ns);
    }

    /**
     * Records the time from the send of a get's write-back to its ack.
     *
     * @param ns nanoseconds, clamped to the valid range
     */
    public void recordWriteBack(final long ns) {
        writeBacks.record(ns);
    }

    /**
     * Records the time from a retry's send to its reply.
     *
     * @param ns nanoseconds, clamped to the valid range
     */
    public void recordRetry(final long ns) {
        retries.record(ns);
    }

    /**
     * Returns the latency recorder of a node, created on first use. Reference-counted: each call needs a matching {@link #removeNode}, so a
     * member that rejoins while its old connection is closing keeps its recorder.
     *
     * @param name member name
     * @return the recorder, shared by all callers with the same name
     */
    public NodeLatency node(final String name) {
        synchronized (nodes) {
            final NodeLatency node = nodes.computeIfAbsent(name, NodeLatency::new);
            node.uses++;
            return node;
        }
    }

    /**
     * Releases a node's recorder; the last release discards it.
     *
     * @param name member name
     */
    public void removeNode(final String name) {
        synchronized (nodes) {
            final NodeLatency node = nodes.get(name);
            if (node != null && --node.uses == 0) {
                nodes.remove(name);
            }
        }
    }

    @Override
    public long value(final Counter counter) {
        return owned.sum(counter.ordinal()) + counters[counter.ordinal()].sum();
    }

    @Override
    public Gauges gauges() {
        return gauges;
    }

    @Override
    public LatencySnapshot decisions(final OperationKind kind) {
        return decided[kind.code() - 1].snapshot();
    }

    @Override
    public LatencySnapshot failures(final OperationKind kind) {
        return failed[kind.code() - 1].snapshot();
    }

    @Override
    public @Nullable LatencySnapshot replies(final String name) {
        final NodeLatency node = nodes.get(name);
        return node == null ? null : node.reply();
    }

    @Override
    public List<String> nodes() {
        return List.copyOf(nodes.keySet());
    }

    @Override
    public LatencySnapshot repairs() {
        return repairs.snapshot();
    }

    @Override
    public LatencySnapshot writeBacks() {
        return writeBacks.snapshot();
    }

    @Override
    public LatencySnapshot retries() {
        return retries.snapshot();
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder(512).append("in flight ").append(gauges.inFlight());
        for (final Counter counter : Counter.values()) {
            final long value = value(counter);
            if (value != 0) {
                text.append(", ").append(counter).append(' ').append(value);
            }
        }
        return text.toString();
    }
}
