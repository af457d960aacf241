package io.quorate.micrometer;

/** How many meters a client gets. A meter has the same name and meaning at both levels. */
public enum MetricsDetail {
    /**
     * What an application's dashboard needs: operations, failures, retries, the times of successes in a few buckets, and the health of ring and
     * nodes.
     */
    BASIC,
    /** Every counter, gauge and latency. */
    ALL
}
