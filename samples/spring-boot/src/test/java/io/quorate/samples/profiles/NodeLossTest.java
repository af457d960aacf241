package io.quorate.samples.profiles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Instances of the whole service over each transport, while one of their three servers is killed. */
@Timeout(600)
class NodeLossTest {

    private static final int CALLERS = 4;
    private static final Duration JOB_TIME = Duration.ofMillis(60);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Set<String> registered = ConcurrentHashMap.newKeySet();
    private final Queue<Long> visits = new ConcurrentLinkedQueue<>();
    private final AtomicInteger visitsInDoubt = new AtomicInteger();
    private final List<String> instances = new ArrayList<>();
    private final List<AtomicInteger> jobRuns = new ArrayList<>();
    private final AtomicInteger runningJobs = new AtomicInteger();
    private final AtomicInteger mostJobsAtOnce = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    void shouldLoseNothingWhenANodeIsKilled() throws IOException {
        try (LocalServers nodes = LocalServers.nodes(folder)) {
            serve(SpringApplicationBuilder::new, nodes::killOne, "quorate://" + nodes.addresses(), "quorate+grpc://" + nodes.addresses());
        }
    }

    @Test
    void shouldLoseNothingWhenARedisServerIsKilled() throws IOException {
        assumeTrue(
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(bin -> Files.isExecutable(Path.of(bin, "redis-server"))),
                "there is no redis-server");
        try (LocalServers servers = LocalServers.redis(folder)) {
            final String url = "quorate+redis://" + servers.addresses();
            serve(SpringApplicationBuilder::new, servers::killOne, url, url);
        }
    }

    @Test
    void shouldLoseNothingWhenAnEmbeddedNodeCrashes() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3)) {
            final SpringApplicationBuilder withCluster = new SpringApplicationBuilder()
                    .initializers(context -> context.getBeanFactory().registerSingleton("cluster", cluster));
            serve(() -> withCluster, cluster.node(1)::crash, "quorate+embedded://");
        }
    }

    /** Starts an instance for each URL. */
    private void serve(final Supplier<SpringApplicationBuilder> application, final Runnable killOne, final String... urls) {
        final List<ConfigurableApplicationContext> started = new ArrayList<>();
        try {
            for (final String url : urls) {
                final ConfigurableApplicationContext instance = application.get()
                        .sources(ProfilesApplication.class)
                        .run("--quorate.url=" + url, "--quorate.timeout=30s", "--server.port=0", "--report.every=50ms", "--report.at-least=10ms",
                                "--logging.level.io.quorate.samples=warn");
                started.add(instance);
                watchJobs(instance);
                instances.add("http://127.0.0.1:" + instance.getEnvironment().getProperty("local.server.port"));
            }
            check(killOne);
        } finally {
            started.forEach(ConfigurableApplicationContext::close);
        }
    }

    /** The listener runs inside the job. It lasts longer than the minimum hold, so that only the lock keeps others out. */
    private void watchJobs(final ConfigurableApplicationContext instance) {
        final AtomicInteger runs = new AtomicInteger();
        jobRuns.add(runs);
        instance.addApplicationListener(ApplicationListener.forPayload(event -> {
            if (event instanceof VisitReport.Published) {
                mostJobsAtOnce.accumulateAndGet(runningJobs.incrementAndGet(), Math::max);
                LockSupport.parkNanos(JOB_TIME.toNanos());
                runningJobs.decrementAndGet();
                runs.incrementAndGet();
            }
        }));
    }

    private void check(final Runnable killOne) {
        final Browser user = new Browser(instances);
        assertEquals(201, register(user, "zoë").statusCode());
        assertEquals(409, register(user, "zoë").statusCode());
        user.logIn("wrong");
        assertFalse(user.isLoggedIn());
        final Browser beforeLogin = user.copy();
        user.logIn("sample");
        assertFalse(beforeLogin.isLoggedIn());

        killUnderTraffic(killOne);

        assertEquals(1, mostJobsAtOnce.get());
        assertTrue(user.isLoggedIn());
        user.copy().submit("/logout", "");
        assertFalse(user.isLoggedIn());
        for (final String name : registered) {
            assertEquals(json(name), user.send("GET", "/users/" + name, "").body());
        }
        final long counted = Long.parseLong(user.send("POST", "/visits", "").body()) - 1;
        assertEquals(visits.size(), Set.copyOf(visits).size(), "each visit has its own number");
        assertTrue(counted >= visits.size() && counted <= visits.size() + visitsInDoubt.get(), "counted " + counted);
        final HttpResponse<String> health = user.send("GET", "/actuator/health/quorate", "");
        assertTrue(health.statusCode() == 200 && health.body().contains("\"available\":2"), health.body());
        assertTrue(user.send("GET", "/actuator/prometheus", "").body().contains("quorate_client_operations_total{"));
    }

    private void killUnderTraffic(final Runnable killOne) {
        final AtomicBoolean isOver = new AtomicBoolean();
        final CompletableFuture<Void> traffic = CompletableFuture.allOf(IntStream.range(0, CALLERS)
                .mapToObj(caller -> CompletableFuture.runAsync(() -> call(caller, isOver), task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
        try {
            Awaitility.await().atMost(TIMEOUT).until(() -> registered.size() >= 25 || traffic.isDone());
            killOne.run();
            jobRuns.forEach(runs -> runs.set(0));
            final int enough = registered.size() + 50;
            Awaitility.await().atMost(TIMEOUT).until(() -> registered.size() >= enough || traffic.isDone());
            Awaitility.await("jobs of every instance").atMost(TIMEOUT).until(() -> jobRuns.stream().allMatch(runs -> runs.get() >= 3));
        } finally {
            isOver.set(true);
        }
        traffic.join();
    }

    /** Each call succeeds, or says that it is in doubt. */
    private void call(final int caller, final AtomicBoolean isOver) {
        final Browser user = new Browser(instances);
        user.logIn("sample");
        for (int i = 0; !isOver.get(); i++) {
            assertTrue(user.isLoggedIn());
            final String name = "user-" + caller + "-" + i;
            final HttpResponse<String> registration = register(user, name);
            if (registration.statusCode() == 201) {
                registered.add(name);
            } else {
                assertEquals("INDETERMINATE", registration.body());
            }
            final String visit = user.send("POST", "/visits", "").body();
            if (visit.equals("INDETERMINATE")) {
                visitsInDoubt.incrementAndGet();
            } else {
                visits.add(Long.valueOf(visit));
            }
        }
    }

    private static HttpResponse<String> register(final Browser user, final String name) {
        return user.send("PUT", "/users/" + name, json(name));
    }

    private static String json(final String name) {
        return "{\"displayName\":\"Zoë, or " + name + "\",\"city\":\"Liège\"}";
    }
}
