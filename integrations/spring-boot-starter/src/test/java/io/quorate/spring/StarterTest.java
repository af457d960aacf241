package io.quorate.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.test.simple.SimpleSpan;
import io.micrometer.tracing.test.simple.SimpleTracer;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.engine.Replication;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.internal.files.UserFile;
import io.quorate.micrometer.QuorateMetrics;
import io.quorate.quorum.Consistency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import io.quorate.transport.internal.Introduction;
import io.quorate.url.internal.Parameter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

class StarterTest {

    private static final String HEALTH_3 = "org.springframework.boot.actuate.health";
    private static final String HEALTH_4 = "org.springframework.boot.health";

    private final ApplicationContextRunner anyBoot = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(QuorateAutoConfiguration.class, QuorateMonitoringAutoConfiguration.class));
    private final ApplicationContextRunner runner = anyBoot.withClassLoader(new FilteredClassLoader(HEALTH_4));
    private final ApplicationContextRunner embedded = runner.withPropertyValues("quorate.url=quorate+embedded://");

    @Test
    void shouldOfferTransactionsWhenThereIsAClient() {
        embedded.withConfiguration(AutoConfigurations.of(QuorateTransactionsAutoConfiguration.class))
                .run(context -> {
                    final Transactions store = context.getBean(Transactions.class);
                    final TransactionalMap<Long> coins = store.map("coins", Codec.LONG);
                    store.execute(tx -> tx.put(coins, "ada", 5L));
                    assertEquals(5, coins.get("ada").orElseThrow());
                });
    }

    @Test
    void shouldStoreTextAndCloseTheClientWhenThereIsOnlyAUrl() {
        final List<QuorateClient> used = new ArrayList<>();
        anyBoot.withClassLoader(new FilteredClassLoader(HEALTH_3, HEALTH_4, "io.micrometer"))
                .withPropertyValues("quorate.url=quorate+embedded://")
                .run(context -> {
                    final QuorateClient client = context.getBean(QuorateClient.class);
                    client.put("name", "Zoë");
                    assertEquals("Zoë", client.get("name").text());
                    used.add(client);
                });

        assertThrows(ClientClosedException.class, () -> used.get(0).get("name"));
    }

    @Test
    void shouldTellNodesTheApplicationsNameWhenTheClientHasNoOther() {
        final ApplicationContextRunner named = embedded.withPropertyValues("spring.application.name=orders");

        assertEquals("orders", nameToldBy(named));
        assertEquals("own", nameToldBy(named.withPropertyValues("quorate.client-name=own")));
        assertEquals("url", nameToldBy(named.withPropertyValues("quorate.url=quorate+embedded://?client-name=url")));
        assertEquals(
                "x".repeat(200), nameToldBy(embedded.withPropertyValues("spring.application.name=" + "x".repeat(300))));
        assertTrue(nameToldBy(embedded).startsWith(ProcessHandle.current().pid() + "@"));
    }

    private static String nameToldBy(final ApplicationContextRunner application) {
        final CompletableFuture<String> name = new CompletableFuture<>();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(1)) {
            final Transport inner = cluster.transport();
            final Transport spy = new Transport() {
                @Override
                public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
                    name.complete(Introduction.of(listener).name());
                    return inner.open(node, listener);
                }

                @Override
                public boolean onTransportThread() {
                    return inner.onTransportThread();
                }

                @Override
                public void close() {
                    inner.close();
                }
            };
            application
                    .withBean(
                            QuorateClientCustomizer.class,
                            () -> builder -> builder.transport(spy).seeds(cluster.addresses()))
                    .run(context -> name.get(10, TimeUnit.SECONDS));
        }
        return name.join();
    }

    @Test
    void shouldOverrideTheUrlWhenPropertiesAreSet() {
        runner.withPropertyValues(
                        "quorate.url=quorate+embedded://?read-quorum=1&nodes=5",
                        "quorate.read-quorum=3",
                        "quorate.consistency=linearizable",
                        "quorate.timeout=PT1.5S",
                        "quorate.client-zone=",
                        "quorate.max-value-bytes=1KB")
                .run(context -> {
                    final QuorateClient client = context.getBean(QuorateClient.class);
                    client.put("k", "v".repeat(1_024));
                    assertThrows(ValidationException.class, () -> client.put("k", "v".repeat(1_025)));
                    assertEquals(
                            new Replication(RingConfig.DEFAULT, 3, 2, Consistency.LINEARIZABLE), client.replication());
                    assertEquals(5, client.nodes().size());
                });
    }

    @Test
    void shouldHaveADescribedPropertyWhenTheUrlHasAParameter() throws IOException {
        final String metadata = Files.readString(Path.of(
                QuorateProperties.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath(),
                "META-INF",
                "spring-configuration-metadata.json"));
        final Set<String> expected = new TreeSet<>(List.of("url", "metrics"));
        Arrays.stream(Parameter.values()).map(Parameter::text).forEach(expected::add);

        assertEquals(
                expected,
                Pattern.compile("\"name\": \"quorate\\.([a-z-]+)\",\\s+\"type\": \"[^\"]+\",\\s+\"description\"")
                        .matcher(metadata)
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void shouldNameThePropertyWhenItIsMissingOrMisspelt() {
        runner.run(context -> assertTrue(causeOf(context.getStartupFailure()).startsWith("quorate.url is not set")));
        embedded.withPropertyValues("quorate.timout=1s")
                .run(context -> assertTrue(causeOf(context.getStartupFailure()).contains("quorate.timout")));
    }

    @ParameterizedTest
    @CsvSource({
        "event-loop-threads=257, eventLoopThreads=257",
        "keepAliveTime=25h, keepAliveTime=",
        "keep-alive-timeout=25h, keepAliveTimeout="
    })
    void shouldReachTheTransportWhenAPropertySetsLoopsOrKeepAlive(final String property, final String refusal) {
        runner.withPropertyValues("quorate.url=quorate://production.invalid:7001", "quorate." + property)
                .run(context -> assertTrue(causeOf(context.getStartupFailure()).startsWith(refusal)));
        embedded.withPropertyValues("quorate." + property)
                .run(context -> context.getBean(QuorateClient.class).put("k", "v"));
    }

    @Test
    void shouldNotStartWhenAPropertyAsksForTlsAndACustomizerSetsAPlaintextTransport() {
        try (DirectTransport plaintext = DirectTransport.create()) {
            runner.withPropertyValues("quorate.url=quorate://production.invalid:7001", "quorate.tls=true")
                    .withBean(QuorateClientCustomizer.class, () -> builder -> builder.transport(plaintext))
                    .run(context ->
                            assertTrue(causeOf(context.getStartupFailure()).contains("sends plaintext")));
        }
    }

    private static String causeOf(final Throwable failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
    }

    @Test
    void shouldStartAndBeDownUntilTheClusterIsThereWhenItStartsLater() {
        final EmbeddedCluster cluster = EmbeddedCluster.start(3);
        cluster.nodes().forEach(EmbeddedNode::crash);
        runner.withBean(EmbeddedCluster.class, () -> cluster)
                .withPropertyValues(
                        "quorate.url=quorate://production.invalid:7001",
                        "quorate.timeout=60s",
                        "quorate.dial-timeout=60s")
                .run(context -> {
                    final HealthIndicator health = context.getBean(HealthIndicator.class);
                    assertEquals(Status.DOWN, health.health().getStatus());
                    assertTrue(health.health()
                            .getDetails()
                            .get("problem")
                            .toString()
                            .startsWith("not connected yet"));

                    cluster.nodes().forEach(EmbeddedNode::restart);
                    context.getBean(QuorateClient.class).put("k", "v");
                    assertEquals(Status.UP, health.health().getStatus());
                });
    }

    @Test
    void shouldBeDownOnlyWhenNoQuorumIsLeft() {
        runner.withBean(EmbeddedCluster.class, () -> EmbeddedCluster.start(3)).run(context -> {
            final EmbeddedCluster cluster = context.getBean(EmbeddedCluster.class);
            final HealthIndicator health = context.getBean(HealthIndicator.class);
            context.getBean(QuorateClient.class).put("k", "v");

            cluster.node(0).crash();
            assertEquals(Status.UP, health.health().getStatus());
            assertEquals(2, health.health().getDetails().get("available"));
            cluster.node(1).crash();
            assertEquals(Status.DOWN, health.health().getStatus());
        });
    }

    @Test
    void shouldWarnAndStayUpWhenEveryNodeIsFull() {
        runner.withBean(EmbeddedCluster.class, () -> EmbeddedCluster.builder()
                        .storeLimits(1_000, 1 << 20)
                        .start())
                .withPropertyValues("quorate.ring-refresh-interval=50ms", "quorate.ring-refresh-gap=10ms")
                .run(context -> {
                    final QuorateClient client = context.getBean(QuorateClient.class);
                    final HealthIndicator health = context.getBean(HealthIndicator.class);
                    assertThrows(QuorateException.class, () -> {
                        for (int i = 0; i < 1_000; i++) {
                            client.put("key" + i, "v".repeat(4_000));
                        }
                    });

                    Poll.until("a warning", () -> String.valueOf(
                                    health.health().getDetails().get("warning"))
                            .contains("its store is full"));
                    assertEquals(Status.UP, health.health().getStatus());
                });
    }

    @Test
    void shouldPublishFewSeriesWhenNoMoreAreAskedFor() {
        embedded.run(context -> {
            final List<String> series = seriesOf(context);
            assertEquals(77, series.size(), series.toString());
            assertTrue(series.contains("quorate_client_operations_total{operation=\"put\"} 1.0"), series.toString());
        });
        embedded.withPropertyValues("quorate.metrics=all")
                .run(context -> assertTrue(seriesOf(context).size() > 400));
    }

    private static List<String> seriesOf(final ApplicationContext context) {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        context.getBean(QuorateClient.class).put("k", "v");
        context.getBean(QuorateMetrics.class).bindTo(registry);
        return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
    }

    @Test
    void shouldAddASpanOnlyWhenTheCallerIsTraced() {
        final SimpleTracer tracer = new SimpleTracer();
        embedded.withBean(Tracer.class, () -> tracer).run(context -> {
            final QuorateClient client = context.getBean(QuorateClient.class);
            client.put("k", "v");
            assertEquals(0, tracer.getSpans().size());

            final SimpleSpan caller = tracer.nextSpan().start();
            caller.context().setSampled(true);
            final Tracer.SpanInScope scope = tracer.withSpan(caller);
            try (scope) {
                client.get("k");
            }

            final SimpleSpan get = tracer.getSpans().getLast();
            assertEquals("get", get.getName());
            assertEquals(caller.getSpanId(), get.getParentId());
            assertEquals("quorate", get.getTags().get("db.system.name"));
        });
    }

    @Test
    void shouldApplyACustomizerAndStepBackWhenTheApplicationHasItsOwnBeans() {
        embedded.withBean(QuorateClientCustomizer.class, () -> builder -> builder.writeQuorum(3))
                .run(context -> assertEquals(
                        3, context.getBean(QuorateClient.class).replication().writeQuorum()));
        runner.withBean("own", QuorateClient.class, () -> QuorateClient.connect("quorate+embedded://"))
                .run(context -> {
                    assertEquals(
                            Set.of("own"),
                            context.getBeansOfType(QuorateClient.class).keySet());
                    assertEquals(
                            Status.UP,
                            context.getBean(HealthIndicator.class).health().getStatus());
                });
    }

    @Test
    void shouldIgnorePropertiesOfConnectionsWhenTheClusterIsEmbedded() {
        final ApplicationContextRunner withBean =
                runner.withBean(EmbeddedCluster.class, () -> EmbeddedCluster.start(3));
        for (final ApplicationContextRunner test : List.of(
                embedded, withBean, withBean.withPropertyValues("quorate.url=quorate://production.invalid:7001"))) {
            test.withPropertyValues(
                            "quorate.tls-ca=missing.pem",
                            "quorate.token-file=missing",
                            "quorate.idle=poll",
                            "quorate.timeout=60s")
                    .run(context -> context.getBean(QuorateClient.class).put("k", "v"));
        }
    }

    @Test
    void shouldHaveNoHealthIndicatorWhenDefaultsAreOffUnlessItIsNamed() {
        final ApplicationContextRunner off = embedded.withPropertyValues("management.health.defaults.enabled=false");
        off.run(context -> assertFalse(context.containsBean("quorateHealthIndicator")));
        off.withPropertyValues("management.health.quorate.enabled=true")
                .run(context -> assertTrue(context.containsBean("quorateHealthIndicator")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classpath:keys/hash.txt", "keys/hash.txt"})
    void shouldReadAFileAndLeaveNoCopyWhenItIsInsideAJar(final String location, @TempDir final Path folder)
            throws IOException {
        final Path jar = folder.resolve("application.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("keys/hash.txt"));
            out.write("0123456789abcdef".repeat(2).getBytes(StandardCharsets.US_ASCII));
        }
        final List<Path> copies = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, new FilteredClassLoader(HEALTH_4))) {
            embedded.withClassLoader(loader)
                    .withPropertyValues("quorate.hash=siphash-2-4", "quorate.hash-key-file=" + location)
                    .run(context -> {
                        final Path copy =
                                context.getBean(QuorateProperties.class).hashKeyFile();
                        copies.add(copy);
                        // Transports do not depend on what the temporary folder holds.
                        Files.write(copy, new byte[0]);
                        assertEquals(32, UserFile.SECRET.bytes(copy).length);
                    });
        }

        assertFalse(Files.exists(copies.get(0)));
    }
}
