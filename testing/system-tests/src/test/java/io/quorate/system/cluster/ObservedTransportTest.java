package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.micrometer.QuorateMetrics;
import io.quorate.opentelemetry.QuorateTracing;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The same operations give the same metrics and traces over either transport. */
@Timeout(120)
@Tag("slow")
@Tag("full")
class ObservedTransportTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final String REQUESTS = "quorate_node_requests_seconds_count";
    private static final int PUTS = 3;
    private static final int GETS = 5;

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @ParameterizedTest
    @EnumSource(NodeTransport.class)
    void shouldCountAndTraceEveryRequestWhenANodeServesAClient(final NodeTransport transport) throws Exception {
        try (OpenTelemetrySdk sdk = sdk();
                NodeServer node = NodeServer.builder()
                        .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                        .metricsListen("127.0.0.1:0")
                        .start()) {
            node.awaitReady(PATIENT);
            try (QuorateClient client =
                    client(transport, node).listener(new QuorateTracing(sdk)).connect()) {
                new QuorateMetrics(client).bindTo(registry);
                for (int i = 0; i < PUTS; i++) {
                    client.put("key", "value");
                }
                for (int i = 0; i < GETS; i++) {
                    client.get("key");
                }

                assertEquals(PUTS + GETS, sum(registry.scrape(), "quorate_client_operations_total", ""));
                assertEquals(1, sum(registry.scrape(), "quorate_client_node_connected", node.name()));
                assertEquals(1, sum(scrape(node), "quorate_node_connections{", ""));
                await(node, () -> sum(scrape(node), REQUESTS, "request=\"store\"") == PUTS);
                await(node, () -> sum(scrape(node), REQUESTS, "request=\"read\"") == GETS);
            }
            await(node, () -> sum(scrape(node), "quorate_node_connections{", "") == 0);
            assertTraced("put", "store", PUTS, node);
            assertTraced("get", "read", GETS, node);
        }
    }

    private static QuorateClientBuilder client(final NodeTransport transport, final NodeServer node) {
        return transport
                .client(node.address())
                .replicationFactor(1)
                .readQuorum(1)
                .writeQuorum(1)
                .requestTimeout(PATIENT)
                .attemptTimeout(PATIENT);
    }

    private OpenTelemetrySdk sdk() {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();
    }

    /** Each operation has one request below it, which names the node. */
    private void assertTraced(final String operation, final String request, final int count, final NodeServer node) {
        assertEquals(count, named(operation).size());
        assertEquals(
                named(operation).stream().map(SpanData::getSpanId).sorted().toList(),
                named(request).stream().map(SpanData::getParentSpanId).sorted().toList());
        for (final SpanData span : named(request)) {
            assertEquals(
                    node.address(),
                    span.getAttributes().get(AttributeKey.stringKey("server.address")) + ":"
                            + span.getAttributes().get(AttributeKey.longKey("server.port")));
        }
    }

    private List<SpanData> named(final String name) {
        return spans.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }

    /** A node counts a request after it has answered. */
    private static void await(final NodeServer node, final Poll.Condition<RuntimeException> condition) {
        assertTrue(Poll.withinSeconds(PATIENT.toSeconds(), condition), () -> scrape(node));
    }

    private static String scrape(final NodeServer node) {
        try (InputStream page = URI.create("http://" + node.metricsAddress() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long sum(final String metrics, final String name, final String label) {
        return metrics.lines()
                .filter(line -> line.startsWith(name) && line.contains(label))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
