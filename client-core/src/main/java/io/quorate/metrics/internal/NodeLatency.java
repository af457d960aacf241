package io.quorate.metrics.internal;

import io.quorate.metrics.LatencySnapshot;

/**
 * The reply latencies of one node.
 *
 * <p><b>Threads.</b> Thread-safe. Recording is lock-free and never throws.
 *
 * <p><b>Allocation.</b> Recording allocates nothing in steady state. Footprint: 40 KB, and as much for each busy thread, up to four.
 */
public final class NodeLatency {

    private final String node;
    private final LatencyRecorder replies = new LatencyRecorder();
    /** Number of connections that record here; guarded by the lock of the metrics. */
    int uses;

    NodeLatency(final String node) {
        this.node = node;
    }

    /** {@return the node's member name} */
    public String node() {
        return node;
    }

    /**
     * Records several replies that have taken the same time.
     *
     * @param ns that time
     * @param count how many
     */
    public void recordReplies(final long ns, final int count) {
        replies.record(ns, count);
    }

    /** {@return the latencies so far} */
    public LatencySnapshot reply() {
        return replies.snapshot();
    }
}
