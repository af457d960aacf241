package io.quorate.monitor.internal;

import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.quorate.node.NodeMeter;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.MetricsEndpoint;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves metrics as Prometheus text, with Micrometer and Prometheus' own HTTP server.
 *
 * <p>Nothing that it serves shows a key or a value, so it may listen where others can reach it. The server limits how long a request may take.
 */
public final class PrometheusEndpoint implements MetricsEndpoint {
    /** For {@link java.util.ServiceLoader}. */
    public PrometheusEndpoint() {}

    @Override
    public Running start(
            final String listen,
            final StorageNode node,
            final List<NodeMeter> more,
            final Supplier<@Nullable String> notReady)
            throws IOException {
        final HostPort address = HostPort.parseListen(listen);
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.config().commonTags("node", node.config().selfName());
        // Prometheus' own rules for names do not allow these two; the use of the processor is there without them.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        final NodeMeters meters = new NodeMeters(node, more, notReady);
        final HTTPServer server = HttpServers.start(
                HTTPServer.builder()
                        .registry(registry.getPrometheusRegistry())
                        .defaultHandler(new HealthHandler(notReady)),
                address);
        meters.bindTo(registry);
        return new Server(new HostPort(address.host(), server.getPort()).toString(), server, meters, registry);
    }

    private record Server(String address, HTTPServer server, NodeMeters meters, PrometheusMeterRegistry registry)
            implements Running {
        @Override
        public void close() {
            server.close();
            meters.close();
            registry.close();
        }
    }
}
