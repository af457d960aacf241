package io.quorate.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.metrics.MetricsView;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // closing twice is allowed
class QuorateMetricsTest {
    private static final int OPERATIONS = 500;
    private static final double NS_PER_S = 1e9;

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = QuorateClient.builder()
            .seeds(cluster.addresses())
            .transport(cluster.transport())
            .connect();

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /** Closing ends everything that the client does in the background, so that its numbers stand still. */
    @Test
    void shouldScrapeExactlyTheClientsOwnNumbersWhenARunIsOver() {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new QuorateMetrics(client).bindTo(registry);
        registry.scrape();
        run();
        client.close();

        final Map<String, Double> scraped = samples(registry.scrape());

        final MetricsView own = client.metrics();
        for (final Counter counter : Counter.values()) {
            assertEquals((double) own.value(counter), scraped.get(sampleOf(counter)), () -> sampleOf(counter));
        }
        assertEquals(OPERATIONS, scraped.get("quorate_client_operations_total{operation=\"put\"}"));
        assertEquals(1, scraped.get("quorate_client_failures_total{cause=\"validation\"}"));
        for (final OperationKind kind : OperationKind.values()) {
            final String operation = "operation=\"" + kind.name().toLowerCase(Locale.ROOT) + "\",outcome=\"";
            assertLatency(own.decisions(kind), scraped, "operation", operation + "success\"");
            assertLatency(own.failures(kind), scraped, "operation", operation + "failure\"");
        }
        assertLatency(own.repairs(), scraped, "repair", "");
        assertLatency(own.writeBacks(), scraped, "write_back", "");
        assertLatency(own.retries(), scraped, "retry", "");
        for (final NodeStatus node : client.nodes()) {
            final String tag = "node=\"" + node.name() + "\"";
            assertLatency(node.replyLatency(), scraped, "node_reply", tag);
            assertEquals(node.connected() ? 1 : 0, scraped.get("quorate_client_node_connected{" + tag + "}"));
        }
        assertEquals(own.gauges().inFlight(), scraped.get("quorate_client_in_flight"));
        assertEquals(client.ringHealth().members(), scraped.get("quorate_client_ring_members"));
    }

    @Test
    void shouldShowThePresentWhenASingleMeterIsReadTwice() {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new QuorateMetrics(client).bindTo(registry);
        final var timer = registry.get("quorate.client.operation.duration")
                .tags("operation", "put", "outcome", "success")
                .functionTimer();
        for (int i = 1; i <= 3; i++) {
            client.put("k", "v");

            assertEquals(i, timer.count());
        }
    }

    @Test
    void shouldKeepClientsApartWhenTheyShareARegistry() {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (QuorateClient other = QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .connect();
                QuorateMetrics first = new QuorateMetrics(client, Tags.of("client", "a"));
                QuorateMetrics second = new QuorateMetrics(other, Tags.of("client", "b"))) {
            first.bindTo(registry);
            second.bindTo(registry);
            other.put("k", "v");

            assertEquals(0, puts(registry, "a"));
            assertEquals(1, puts(registry, "b"));
            first.close();
            assertNull(registry.find("quorate.client.operations")
                    .tags("client", "a")
                    .functionCounter());
            assertEquals(1, puts(registry, "b"));
        }
        assertEquals(List.<Meter>of(), registry.getMeters());
    }

    private static double puts(final SimpleMeterRegistry registry, final String name) {
        return registry.get("quorate.client.operations")
                .tags("client", name, "operation", "put")
                .functionCounter()
                .count();
    }

    private void run() {
        for (int i = 0; i < OPERATIONS; i++) {
            client.put("key" + i, "value");
            client.get("key" + i);
        }
        client.delete("key1");
        assertThrows(ValidationException.class, () -> client.put("", "refused"));
    }

    private static void assertLatency(
            final LatencySnapshot own, final Map<String, Double> scraped, final String name, final String tags) {
        final String metric = "quorate_client_" + name + "_duration";
        final String braces = tags.isEmpty() ? "" : "{" + tags + "}";
        assertEquals((double) own.count(), scraped.get(metric + "_seconds_count" + braces), metric + braces);
        assertEquals(own.meanNs() * own.count() / NS_PER_S, scraped.get(metric + "_seconds_sum" + braces), 1e-12);
        assertEquals(own.maxNs() / NS_PER_S, scraped.get(metric + "_max_seconds" + braces), 1e-12);
        final String more = tags.isEmpty() ? "" : tags + ",";
        for (final String phi : new String[] {"0.5", "0.9", "0.99", "0.999", "0.9999"}) {
            assertEquals(
                    own.percentileNs(Double.parseDouble(phi) * 100) / NS_PER_S,
                    scraped.get(metric + "_percentile_seconds{" + more + "phi=\"" + phi + "\"}"),
                    1e-12,
                    () -> metric + braces + " " + phi);
        }
        final Histogram values = own.histogram();
        assertEquals(
                (double) values.getCountBetweenValues(0, 1_000_000),
                scraped.get(metric + "_buckets_total{" + sorted("le=\"0.001\"", tags) + "}"));
        assertEquals((double) own.count(), scraped.get(metric + "_buckets_total{" + sorted("le=\"+Inf\"", tags) + "}"));
    }

    private static String sorted(final String tag, final String tags) {
        return tags.isEmpty() ? tag : tag.compareTo(tags) < 0 ? tag + "," + tags : tags + "," + tag;
    }

    private static String sampleOf(final Counter counter) {
        final String name = counter.name().toLowerCase(Locale.ROOT);
        return "quorate_client_"
                + switch (counter) {
                    case GETS -> "operations_total{operation=\"get\"}";
                    case PUTS -> "operations_total{operation=\"put\"}";
                    case DELETES -> "operations_total{operation=\"delete\"}";
                    case ATOMIC_GETS -> "operations_total{operation=\"atomic_get\"}";
                    case ATOMIC_WRITES -> "operations_total{operation=\"atomic_write\"}";
                    default ->
                        name.startsWith("failed_")
                                ? "failures_total{cause=\"" + name.substring("failed_".length()) + "\"}"
                                : name + "_total";
                };
    }

    private static Map<String, Double> samples(final String text) {
        final Map<String, Double> samples = new HashMap<>();
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            final int space = line.lastIndexOf(' ');
            final String value = line.substring(space + 1);
            samples.put(line.substring(0, space), Double.valueOf(value));
        });
        assertTrue(samples.size() > 100, text);
        return samples;
    }
}
