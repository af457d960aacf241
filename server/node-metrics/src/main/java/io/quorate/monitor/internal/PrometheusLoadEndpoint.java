package io.quorate.monitor.internal;

import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.node.internal.metrics.LoadEndpoint;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Serves the metrics of a load as Prometheus text. They are counted already, so they go past Micrometer to the library below it. */
public final class PrometheusLoadEndpoint implements LoadEndpoint {
    private static final String TOTAL = "_total";

    @Override
    public Serving start(final String listen, final Supplier<List<Family>> families) throws IOException {
        final HostPort address = HostPort.parseListen(listen);
        final MultiCollector collector = () -> new MetricSnapshots(
                families.get().stream().map(PrometheusLoadEndpoint::snapshot).toList());
        final PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(collector);
        final HTTPServer server = HttpServers.start(HTTPServer.builder().registry(registry), address);
        return new Server(new HostPort(address.host(), server.getPort()).toString(), server);
    }

    private static MetricSnapshot snapshot(final Family family) {
        if (family instanceof Numbers numbers) {
            return numbers.name().endsWith(TOTAL) ? counters(numbers) : gauges(numbers);
        }
        return histograms((Times) family);
    }

    private static MetricSnapshot counters(final Numbers numbers) {
        final CounterSnapshot.Builder all = CounterSnapshot.builder()
                .name(numbers.name().substring(0, numbers.name().length() - TOTAL.length()))
                .help(numbers.help());
        for (final Sample sample : numbers.samples()) {
            all.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(labels(sample.labels()))
                    .value((double) sample.value())
                    .build());
        }
        return all.build();
    }

    private static MetricSnapshot gauges(final Numbers numbers) {
        final GaugeSnapshot.Builder all =
                GaugeSnapshot.builder().name(numbers.name()).help(numbers.help());
        for (final Sample sample : numbers.samples()) {
            all.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                    .labels(labels(sample.labels()))
                    .value((double) sample.value())
                    .build());
        }
        return all.build();
    }

    private static MetricSnapshot histograms(final Times times) {
        final List<Double> bounds = new ArrayList<>(times.bounds());
        bounds.add(Double.POSITIVE_INFINITY);
        final HistogramSnapshot.Builder all =
                HistogramSnapshot.builder().name(times.name()).help(times.help());
        for (final Spread spread : times.spreads()) {
            all.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                    .labels(labels(spread.labels()))
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, spread.counts()))
                    .sum(spread.sumS())
                    .build());
        }
        return all.build();
    }

    private static Labels labels(final Map<String, String> byName) {
        final Labels.Builder labels = Labels.builder();
        byName.forEach(labels::label);
        return labels.build();
    }

    private record Server(String address, HTTPServer server) implements Serving {
        @Override
        public void close() {
            server.close();
        }
    }
}
