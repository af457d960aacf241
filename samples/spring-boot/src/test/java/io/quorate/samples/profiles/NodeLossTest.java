package io.quorate.samples.profiles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The whole service over each transport, while one of its three servers is killed. */
@Timeout(600)
class NodeLossTest {

    private static final int CALLERS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<String> registered = ConcurrentHashMap.newKeySet();
    private final Queue<Long> visits = new ConcurrentLinkedQueue<>();
    private final AtomicInteger visitsInDoubt = new AtomicInteger();
    private String base;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"quorate://", "quorate+grpc://"})
    void shouldLoseNothingWhenANodeIsKilled(final String scheme) throws IOException {
        try (LocalServers nodes = LocalServers.nodes(folder)) {
            serve(new SpringApplicationBuilder(), scheme + nodes.addresses(), nodes::killOne);
        }
    }

    @Test
    void shouldLoseNothingWhenARedisServerIsKilled() throws IOException {
        assumeTrue(
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(bin -> Files.isExecutable(Path.of(bin, "redis-server"))),
                "there is no redis-server");
        try (LocalServers servers = LocalServers.redis(folder)) {
            serve(new SpringApplicationBuilder(), "quorate+redis://" + servers.addresses(), servers::killOne);
        }
    }

    @Test
    void shouldLoseNothingWhenAnEmbeddedNodeCrashes() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3)) {
            final SpringApplicationBuilder withCluster = new SpringApplicationBuilder()
                    .initializers(context -> context.getBeanFactory().registerSingleton("cluster", cluster));
            serve(withCluster, "quorate+embedded://", cluster.node(1)::crash);
        }
    }

    private void serve(final SpringApplicationBuilder application, final String url, final Runnable killOne) {
        try (ConfigurableApplicationContext service = application
                .sources(ProfilesApplication.class)
                .run("--quorate.url=" + url, "--quorate.timeout=30s", "--sessions.ttl=3s", "--server.port=0")) {
            base = "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port");
            assertEquals(201, register("zoë").statusCode());
            assertEquals(409, register("zoë").statusCode());
            final String session = "/sessions/" + send("POST", "/users/zoë/sessions", "").body();
            assertEquals("zoë", send("GET", session, "").body());

            killUnderTraffic(killOne);

            for (final String name : registered) {
                assertEquals(json(name), send("GET", "/users/" + name, "").body());
            }
            final long counted = Long.parseLong(send("POST", "/visits", "").body()) - 1;
            assertEquals(visits.size(), Set.copyOf(visits).size(), "each visit has its own number");
            assertTrue(counted >= visits.size() && counted <= visits.size() + visitsInDoubt.get(), "counted " + counted);
            Awaitility.await().atMost(PATIENCE).until(() -> send("GET", session, "").statusCode() == 404);
            final HttpResponse<String> health = send("GET", "/actuator/health/quorate", "");
            assertTrue(health.statusCode() == 200 && health.body().contains("\"available\":2"), health.body());
            assertTrue(send("GET", "/actuator/prometheus", "").body().contains("quorate_client_operations_total{"));
        }
    }

    private void killUnderTraffic(final Runnable killOne) {
        final AtomicBoolean isOver = new AtomicBoolean();
        final CompletableFuture<Void> traffic = CompletableFuture.allOf(IntStream.range(0, CALLERS)
                .mapToObj(caller -> CompletableFuture.runAsync(() -> call(caller, isOver), task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
        try {
            Awaitility.await().atMost(PATIENCE).until(() -> registered.size() >= 50 || traffic.isDone());
            killOne.run();
            final int enough = registered.size() + 100;
            Awaitility.await().atMost(PATIENCE).until(() -> registered.size() >= enough || traffic.isDone());
        } finally {
            isOver.set(true);
        }
        traffic.join();
    }

    /** Each call succeeds, or says that it is in doubt. */
    private void call(final int caller, final AtomicBoolean isOver) {
        for (int i = 0; !isOver.get(); i++) {
            final String name = "user-" + caller + "-" + i;
            final HttpResponse<String> registration = register(name);
            if (registration.statusCode() == 201) {
                registered.add(name);
            } else {
                assertEquals("INDETERMINATE", registration.body());
            }
            final String visit = send("POST", "/visits", "").body();
            if (visit.equals("INDETERMINATE")) {
                visitsInDoubt.incrementAndGet();
            } else {
                visits.add(Long.valueOf(visit));
            }
        }
    }

    private HttpResponse<String> register(final String name) {
        return send("PUT", "/users/" + name, json(name));
    }

    private static String json(final String name) {
        return "{\"displayName\":\"Zoë, or " + name + "\",\"city\":\"Liège\"}";
    }

    private HttpResponse<String> send(final String method, final String path, final String body) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create(URI.create(base + path).toASCIIString()))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .timeout(PATIENCE)
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
