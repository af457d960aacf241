package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.quorate.QuorateClient;
import io.quorate.metrics.LatencySnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * The meters of one latency histogram. Percentiles cover the client's life and are the client's own; the buckets are for percentiles of a period, or
 * of several clients together.
 */
final class LatencyMeters {
    /** Tag and percentile; the tag is Micrometer's own name for it. */
    private static final String[] PERCENTILES = {"0.5", "0.9", "0.99", "0.999", "0.9999"};

    /** Upper ends of the buckets, in seconds. */
    private static final String[] BUCKETS = {
        "0.00001",
        "0.000025",
        "0.00005",
        "0.0001",
        "0.00025",
        "0.0005",
        "0.001",
        "0.0025",
        "0.005",
        "0.01",
        "0.025",
        "0.05",
        "0.1",
        "0.25",
        "0.5",
        "1",
        "2.5",
        "5",
        "10",
        "+Inf"
    };

    private static final String[] BASIC_BUCKETS = {"0.001", "0.005", "0.025", "0.1", "0.5", "+Inf"};

    private static final double NS_PER_S = 1e9;
    private static final int PERCENT = 100;

    private LatencyMeters() {}

    static void register(
            final MeterRegistry registry,
            final QuorateClient client,
            final String name,
            final Tags tags,
            final MetricsDetail detail,
            final String description,
            final Function<QuorateClient, LatencySnapshot> source,
            final Consumer<Meter> registered) {
        final Reading<Histogram> reading =
                new Reading<>(read -> source.apply(read).histogram());
        final ToDoubleFunction<QuorateClient> count = reading.meter(Histogram::getTotalCount);
        registered.accept(FunctionTimer.builder(
                        name,
                        client,
                        read -> (long) count.applyAsDouble(read),
                        reading.meter(values -> values.getMean() * values.getTotalCount()),
                        TimeUnit.NANOSECONDS)
                .tags(tags)
                .description(description)
                .register(registry));
        for (final String bucket : detail == MetricsDetail.ALL ? BUCKETS : BASIC_BUCKETS) {
            registered.accept(FunctionCounter.builder(name + ".buckets", client, reading.meter(upTo(bucket)))
                    .tags(tags.and("le", bucket))
                    .description(description + " How many took at most le seconds.")
                    .register(registry));
        }
        if (detail == MetricsDetail.BASIC) {
            return;
        }
        registered.accept(
                TimeGauge.builder(name + ".max", client, TimeUnit.NANOSECONDS, reading.meter(Histogram::getMaxValue))
                        .tags(tags)
                        .description(description + " The longest since the client started.")
                        .register(registry));
        for (final String phi : PERCENTILES) {
            final double percentile = Double.parseDouble(phi) * PERCENT;
            registered.accept(TimeGauge.builder(
                            name + ".percentile",
                            client,
                            TimeUnit.NANOSECONDS,
                            reading.meter(values -> values.getValueAtPercentile(percentile)))
                    .tags(tags.and("phi", phi))
                    .description(description + " Percentiles since the client started.")
                    .register(registry));
        }
    }

    private static ToDoubleFunction<Histogram> upTo(final String bucket) {
        if (bucket.startsWith("+")) {
            return Histogram::getTotalCount;
        }
        final long ns = Math.round(Double.parseDouble(bucket) * NS_PER_S);
        return values -> values.getCountBetweenValues(0, ns);
    }
}
