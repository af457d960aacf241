package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.QuorateClient;
import io.quorate.load.internal.live.LiveMetrics;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.workload.Mix;
import io.quorate.metrics.Counter;
import io.quorate.micrometer.QuorateMetrics;
import io.quorate.monitor.internal.PrometheusLoadEndpoint;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.MetricsEndpoint;
import io.quorate.node.internal.metrics.LoadEndpoint;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.system.Project;
import io.quorate.time.SystemEnv;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/metrics.md} lists what nodes and clients publish; {@code -Dquorate.writeManual=true} writes it anew. */
class MetricsManualTest {
    private static final Path MANUAL = Project.file("docs/metrics.md");
    private static final Path COUNTERS = Project.file("client-core/src/main/java/io/quorate/metrics/Counter.java");
    private static final Pattern SAMPLE = Pattern.compile("(quorate_[a-z_]+)(?:\\{(.*)})? .*");
    private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"");
    /** What is read by {@code histogram_quantile} and belongs to the metric before it. */
    private static final Pattern PART = Pattern.compile("_(bucket|count|sum|max)$");

    @Test
    void shouldListWhatIsPublishedWhenTheManualIsRead() throws Exception {
        final String manual = """
                # Metrics

                Every metric that nodes, clients and loads publish, by its Prometheus name. This page is generated from the program.
                [Monitoring](observability.md) explains how to get them.

                A summary or histogram has a `_count` and a `_sum`, a histogram `_bucket` as well. Every node also publishes
                Micrometer's metrics of its JVM: `jvm_*`, `process_*` and `system_*`.

                ## Nodes

                """ + table(nodeMetrics()) + "\n## Clients\n\n" + table(clientMetrics())
                + "\n## Loads\n\nOf [`quorate run --metrics-listen`](load-testing.md#live-metrics).\n\n"
                + table(loadMetrics());
        if (Boolean.getBoolean("quorate.writeManual")) {
            Files.writeString(MANUAL, manual);
        }
        assertEquals(
                manual,
                Files.readString(MANUAL),
                "docs/metrics.md is out of date: run this test with -Dquorate.writeManual=true");
    }

    private static String nodeMetrics() throws Exception {
        try (SystemEnv env = new SystemEnv("test-timer");
                StorageNode node = new StorageNode(
                        NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), new MemoryEngine(env), env);
                GrpcNodeServer server = GrpcNodeServer.start(
                        node, GrpcNodeServerOptions.builder().build());
                MetricsEndpoint.Running running =
                        MetricsEndpoint.find().start("127.0.0.1:0", node, server.meters(), () -> null)) {
            return scrape(running.address());
        }
    }

    private static String loadMetrics() throws Exception {
        final LiveMetrics metrics = new LiveMetrics(new RunRecorder(), Mix.parse("get=1"));
        try (LoadEndpoint.Serving serving = new PrometheusLoadEndpoint().start("127.0.0.1:0", metrics::families)) {
            return scrape(serving.address());
        }
    }

    private static String scrape(final String address) throws Exception {
        final URI metrics = URI.create("http://" + address + "/metrics");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static String clientMetrics() {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .connect()) {
            new QuorateMetrics(client).bindTo(registry);
            return registry.scrape();
        }
    }

    private static String table(final String scraped) throws IOException {
        final Map<String, Set<String>> labels = new TreeMap<>();
        final Map<String, String> help = new TreeMap<>();
        final Map<String, String> type = new TreeMap<>();
        scraped.lines().forEach(line -> {
            final String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP")) {
                help.put(words[2], words[3]);
            } else if (line.startsWith("# TYPE")) {
                type.put(words[2], words[3]);
            }
            final Matcher sample = SAMPLE.matcher(line);
            if (sample.matches()) {
                final String name = type.containsKey(sample.group(1))
                        ? sample.group(1)
                        : PART.matcher(sample.group(1)).replaceFirst("");
                final Set<String> found = labels.computeIfAbsent(name, unused -> new TreeSet<>());
                final Matcher label = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2));
                while (label.find()) {
                    found.add(label.group(1));
                }
            }
        });
        final Map<String, String> counters = counters();
        final StringBuilder text = new StringBuilder("| metric | type | labels | meaning |\n|---|---|---|---|\n");
        labels.forEach((name, found) -> text.append("| `")
                .append(name)
                .append("` | ")
                .append(type.get(name))
                .append(" | ")
                .append(String.join(", ", found))
                .append(" | ")
                .append(counters.getOrDefault(help.get(name), help.get(name)))
                .append(" |\n"));
        return text.toString();
    }

    /** What the comments of the counters say, by the help text of their metrics. */
    private static Map<String, String> counters() throws IOException {
        final Map<String, String> meanings = new TreeMap<>();
        final Matcher comment = Pattern.compile("/\\*\\*[\\s*]+(.*?)(?:[\\s*]+@since.*)?\\s+\\*/\\s+([A-Z_]+)[,\\n]")
                .matcher(Files.readString(COUNTERS));
        while (comment.find()) {
            meanings.put(
                    "The client's counter " + comment.group(2) + ".",
                    comment.group(1).replaceAll("\\{@code (.*?)}", "`$1`"));
        }
        assertEquals(Counter.values().length, meanings.size());
        return meanings;
    }
}
