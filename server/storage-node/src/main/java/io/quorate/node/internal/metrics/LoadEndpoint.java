package io.quorate.node.internal.metrics;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves the metrics of a load over HTTP. It is here because the load generator and the optional jar that implements it both know this module;
 * {@link java.util.ServiceLoader} finds it.
 */
public interface LoadEndpoint {

    /** Starts to serve what the supplier has at each request. Port 0 picks a free one. */
    Serving start(String listen, Supplier<List<Family>> families) throws IOException;

    /** A running server. */
    interface Serving extends AutoCloseable {
        /** Where it listens, with the actual port. */
        String address();

        @Override
        void close();
    }

    /** A metric, by its name in Prometheus. */
    sealed interface Family {}

    /**
     * Counters or gauges.
     *
     * @param name ends in {@code _total} for counters
     * @param help one sentence
     * @param samples one for each set of labels
     */
    record Numbers(String name, String help, List<Sample> samples) implements Family {}

    /**
     * One counter or gauge.
     *
     * @param labels by name
     * @param value now
     */
    record Sample(Map<String, String> labels, long value) {}

    /**
     * Histograms of times.
     *
     * @param name ends in {@code _seconds}
     * @param help one sentence
     * @param bounds the upper bounds of the buckets, in seconds
     * @param spreads one for each set of labels
     */
    record Times(String name, String help, List<Double> bounds, List<Spread> spreads) implements Family {}

    /**
     * One histogram.
     *
     * @param labels by name
     * @param counts of each bucket alone, and last of the times beyond all bounds
     * @param sumS of all times, in seconds
     */
    record Spread(Map<String, String> labels, List<Long> counts, double sumS) {}
}
