package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.quorate.QuorateClient;
import io.quorate.load.internal.Json;
import io.quorate.micrometer.QuorateMetrics;
import io.quorate.system.NodeProcesses;
import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.Installed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether Prometheus understands what nodes and clients tell, and whether dashboard and alerts find their metrics there. */
@Tag("slow")
class MonitoringIT {
    private static final Path DEPLOY = Project.file("packaging/deploy");
    private static final long LIMIT_S = 120;

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path temp;

    @BeforeAll
    static void findPrometheus() {
        Assumptions.assumeTrue(
                Installed.has("prometheus") && Installed.has("promtool"),
                "there is no prometheus: install that package");
    }

    @Test
    void shouldAlertWhenTheRulesSaySo() throws Exception {
        final Path rules = DEPLOY.resolve("prometheus");
        assertSucceeds("promtool", "check", "rules", rules.resolve("alerts.yml").toString());
        assertSucceeds(
                "promtool", "test", "rules", rules.resolve("alerts-test.yml").toString());
    }

    @Test
    @Tag("full")
    void shouldFillEveryPanelWhenNodesAndAClientAreScraped() throws Exception {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (NodeProcesses nodes = NodeProcesses.start(temp, "--metrics-listen=127.0.0.1:0");
                QuorateClient client = NodeProcesses.client(nodes.target()).connect();
                HTTPServer clients = HTTPServer.builder()
                        .inetAddress(InetAddress.getLoopbackAddress())
                        .port(0)
                        .registry(registry.getPrometheusRegistry())
                        .buildAndStart()) {
            new QuorateMetrics(client).bindTo(registry);
            final List<String> scraped = new ArrayList<>();
            for (int i = 0; i < NodeProcesses.COUNT; i++) {
                scraped.add(nodes.node(i)
                        .awaitOut("metrics at http://(\\S+)/metrics")
                        .group(1));
                // Nodes under so little load collect no garbage by themselves.
                assertSucceeds(Jvm.tool("jcmd"), Long.toString(nodes.node(i).pid()), "GC.run");
            }
            client.put("k", "v");
            assertEquals("", lint(scraped.get(0)));
            // Micrometer has no histogram that reads somebody else's, so the buckets are counters with the label of a
            // histogram.
            assertEquals(
                    "",
                    lint("127.0.0.1:" + clients.getPort())
                            .replaceAll(
                                    "(?m)^\\S+_buckets_total non-histogram metrics should not have \"le\" label\\n",
                                    ""));
            final String prometheus = Ports.address();
            final Process server = startPrometheus(prometheus, scraped, "127.0.0.1:" + clients.getPort());
            try {
                assertPanelsFill(prometheus, client);
            } finally {
                server.destroyForcibly();
            }
        }
    }

    /** What Prometheus' own tool finds fault with. */
    private String lint(final String address) throws Exception {
        final Path text =
                Files.writeString(temp.resolve("metrics.txt"), get(URI.create("http://" + address + "/metrics")));
        final Process process = new ProcessBuilder("promtool", "check", "metrics")
                .redirectInput(text.toFile())
                .redirectErrorStream(true)
                .start();
        final String found = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(LIMIT_S, TimeUnit.SECONDS));
        return found;
    }

    private Process startPrometheus(final String listen, final List<String> nodes, final String client)
            throws IOException {
        final Path config = Files.writeString(temp.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs:
                  - {job_name: quorate, static_configs: [{targets: ['%s']}]}
                  - {job_name: app, static_configs: [{targets: ['%s']}]}
                """.formatted(
                        DEPLOY.resolve("prometheus/alerts.yml"), String.join("', '", nodes), client));
        return new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + temp.resolve("tsdb"),
                        "--web.listen-address=" + listen)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("prometheus.log").toFile())
                .start();
    }

    /** Works with the client until every query has found something. */
    private void assertPanelsFill(final String prometheus, final QuorateClient client) throws Exception {
        final Map<String, String> empty = new TreeMap<>(queries());
        assertTrue(empty.size() > 25, empty.toString());
        final long startNs = System.nanoTime();
        while (!empty.isEmpty()) {
            for (int i = 0; i < 100; i++) {
                client.put("key" + i, "value");
                client.get("key" + i);
                client.atomic().put("key" + i, "value");
            }
            final List<String> filled = new ArrayList<>();
            for (final Map.Entry<String, String> query : empty.entrySet()) {
                if (hasResult(prometheus, query.getValue())) {
                    filled.add(query.getKey());
                }
            }
            empty.keySet().removeAll(filled);
            assertTrue(
                    System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(LIMIT_S),
                    () -> "panels without data: " + empty + "\n" + log());
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    private String log() {
        try {
            return Files.readString(temp.resolve("prometheus.log"));
        } catch (final IOException e) {
            return e.toString();
        }
    }

    /** The queries of the dashboard by panel and legend, as Grafana would send them. */
    private static Map<String, String> queries() throws IOException {
        final Map<String, Object> dashboard = Json.object(Files.readString(DEPLOY.resolve("grafana/quorate.json")));
        final Map<String, String> queries = new TreeMap<>();
        for (final Object panel : (List<?>) Json.at(dashboard, "panels")) {
            if (Json.at(panel, "targets") instanceof final List<?> targets) {
                for (final Object target : targets) {
                    final String query = Json.at(target, "expr")
                            .toString()
                            .replace("$__rate_interval", "10s")
                            .replace("$node", ".*");
                    queries.put(Json.at(panel, "title") + " / " + Json.at(target, "refId"), query);
                }
            }
        }
        return queries;
    }

    private boolean hasResult(final String prometheus, final String query) throws InterruptedException {
        final String answer;
        try {
            answer = get(URI.create("http://" + prometheus + "/api/v1/query?query="
                    + URLEncoder.encode(query, StandardCharsets.UTF_8)));
        } catch (final IOException e) {
            // It has not started yet.
            return false;
        }
        final Map<String, Object> json = Json.object(answer);
        assertEquals("success", json.get("status"), () -> query + ": " + answer);
        final List<?> results = (List<?>) Json.at(json, "data/result");
        return !results.isEmpty() && results.stream().noneMatch(result -> "NaN".equals(Json.at(result, "value/1")));
    }

    private String get(final URI uri) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private void assertSucceeds(final String... command) throws Exception {
        final Path out = temp.resolve("command.txt");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        assertTrue(process.waitFor(LIMIT_S, TimeUnit.SECONDS), () -> String.join(" ", command));
        assertEquals(0, process.exitValue(), String.join(" ", command) + ":\n" + Files.readString(out));
    }
}
