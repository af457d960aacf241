package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.near.NearCache;
import io.quorate.near.NearCacheMetrics;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Near caches in and beside Spring's cache. */
class LocalHitsTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final QuorateClient other =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();

    @AfterEach
    void stop() {
        client.close();
        other.close();
        cluster.close();
    }

    @Test
    void shouldServeTheOldEntryUntilItIsReadWhenItRefreshesAhead() {
        try (AnnotationConfigApplicationContext here = start(client);
                AnnotationConfigApplicationContext there = start(other)) {
            final Cache reader = here.getBean(CacheManager.class).getCache("prices");
            final Cache writer = there.getBean(CacheManager.class).getCache("prices");
            // The first read starts the feeds.
            reader.get("other");
            writer.put("k", "old");
            awaitFeedAnswers();
            assertEquals("old", reader.get("k", String.class));

            writer.put("k", "new");
            awaitFeedAnswers();

            assertEquals("old", reader.get("k", String.class));
            Poll.until("the change arrives", () -> "new".equals(reader.get("k", String.class)));
        }
    }

    /** Prometheus drops a meter whose tag keys differ from those of the first with its name. */
    @Test
    void shouldHaveSpringsTagKeysWhenMetricsAreBoundAsTheManualSays() throws IOException {
        assertTrue(Files.readString(Path.of("../../docs/near-cache.md"))
                .contains("Tags.of(\"name\", \"prices\", \"cache.manager\", \"near\")"));
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();

        new NearCacheMetrics(
                        NearCache.builder(client, "p/").build(),
                        "prices",
                        Tags.of("name", "prices", "cache.manager", "near"))
                .bindTo(registry);

        assertEquals(
                List.of("cache", "cache.manager", "name"),
                registry.get("cache.puts").meter().getId().getTags().stream()
                        .map(Tag::getKey)
                        .toList());
    }

    private void awaitFeedAnswers() {
        final long before = client.metrics().value(Counter.FEED_REQUESTS);
        Poll.until("each node has answered", () -> client.metrics().value(Counter.FEED_REQUESTS) >= before + 6);
    }

    private static AnnotationConfigApplicationContext start(final QuorateClient of) {
        final String path = "spring.cache.quorate.caches.prices.";
        final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "spring.cache.quorate.key-prefix",
                                "shop:",
                                path + "local-size",
                                "1MB",
                                path + "max-staleness",
                                "1h",
                                path + "refresh-ahead",
                                "true")));
        context.getBeanFactory().registerSingleton("client", of);
        context.register(CachedMethodsTest.Application.class);
        context.refresh();
        return context;
    }
}
