package io.quorate.monitor.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeMeter;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.FileBudget;
import io.quorate.node.internal.MetricsEndpoint;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.HostPort;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PrometheusEndpointTest {
    private static final ReplySink IGNORING = new ReplySink() {
        @Override
        public void onReply(final NodeReply reply) {}

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {}
    };

    private final HttpClient http = HttpClient.newHttpClient();
    private final SystemEnv env = new SystemEnv("test-timer");
    private final StorageNode node =
            new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), new MemoryEngine(env), env);
    private final AtomicReference<@Nullable String> notReady = new AtomicReference<>();
    private final MetricsEndpoint.Running running = MetricsEndpoint.find()
            .start(
                    "127.0.0.1:0",
                    node,
                    List.of(NodeMeter.counter("quorate.node.told", "Told by somebody else.", () -> 7)),
                    notReady::get);

    PrometheusEndpointTest() throws IOException {}

    @AfterEach
    void close() {
        running.close();
        node.close();
        env.close();
    }

    @Test
    void shouldCountEachRequestWhenScraped() throws Exception {
        final NodeReply reply = new NodeReply();
        final byte[] key = "k".getBytes(StandardCharsets.UTF_8);
        for (int i = 1; i <= 3; i++) {
            node.handle(
                    new NodeRequest()
                            .begin(ReplicaRequest.STORE)
                            .keyAndValue(key, key)
                            .version(i, 1),
                    reply,
                    IGNORING);
        }
        node.handle(new NodeRequest().begin((byte) 77), reply, IGNORING);

        final String text = get("/metrics").body();

        assertSample(
                text, "quorate_node_requests_seconds_count{node=\"a:1\",outcome=\"answered\",request=\"store\"} 3");
        assertSample(text, "quorate_node_requests_seconds_count{node=\"a:1\",outcome=\"refused\",request=\"other\"} 1");
        assertSample(text, "quorate_node_keys{node=\"a:1\"} 1.0");
        assertSample(text, "quorate_node_told_total{node=\"a:1\"} 7.0");
        assertSample(text, "quorate_node_ready{node=\"a:1\"} 1.0");
    }

    @Test
    @Tag("slow")
    void shouldCloseAConnectionWhenTheOthersHaveUsedUpTheirFiles() throws Exception {
        final HostPort address = HostPort.parse(running.address());
        final List<Socket> held = new ArrayList<>();
        try {
            for (int i = 0; i < FileBudget.ofThisProcess().metricsConnections(); i++) {
                held.add(new Socket(address.host(), address.port()));
            }

            assertThrows(IOException.class, () -> get("/livez"));
        } finally {
            for (final Socket socket : held) {
                socket.close();
            }
        }
    }

    @Test
    void shouldBeAliveButNotReadyWhenTheNodeShouldGetNoTraffic() throws Exception {
        assertEquals(200, get("/readyz").statusCode());

        notReady.set("the node is joining");

        final HttpResponse<String> ready = get("/readyz");
        assertEquals(503, ready.statusCode());
        assertEquals("the node is joining\n", ready.body());
        assertEquals(200, get("/livez").statusCode());
        assertSample(get("/metrics").body(), "quorate_node_ready{node=\"a:1\"} 0.0");
        assertEquals(404, get("/other").statusCode());
    }

    @Test
    void shouldNameTheAddressWhenItIsTaken() {
        final IOException error = assertThrows(IOException.class, () -> MetricsEndpoint.find()
                .start(running.address(), node, List.of(), notReady::get));

        assertTrue(
                String.valueOf(error.getMessage()).startsWith("cannot listen on " + running.address()),
                error::toString);
    }

    private static void assertSample(final String text, final String sample) {
        assertTrue(text.lines().anyMatch(sample::equals), () -> "no " + sample + " in\n" + text);
    }

    private HttpResponse<String> get(final String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + running.address() + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
