package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.QuorateClient;
import io.quorate.testkit.internal.Poll;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

/** Several applications with a cache of the same name, on one cluster. */
class OwnersTest {
    private final QuorateClient client = QuorateClient.connect("quorate+embedded://?timeout=60s");
    private final List<QuorateCacheManager> managers = new ArrayList<>();

    @AfterEach
    void close() {
        managers.forEach(QuorateCacheManager::destroy);
        client.close();
    }

    private Cache cacheOf(final String application, final String... settings) {
        return cacheOf(application, UnaryOperator.identity(), settings);
    }

    private Cache cacheOf(
            final String application, final UnaryOperator<QuorateCacheConfiguration> change, final String... settings) {
        final MockEnvironment environment = new MockEnvironment().withProperty("spring.application.name", application);
        for (final String setting : settings) {
            final String[] parts = setting.split("=", -1);
            environment.setProperty("spring.cache." + parts[0], parts[1]);
        }
        final GenericApplicationContext context = new GenericApplicationContext();
        context.setEnvironment(environment);
        final QuorateCacheManagerBuilder builder = QuorateCacheManager.builder(client, context);
        managers.add(
                builder.cacheDefaults(change.apply(builder.cacheDefaults())).build());
        return managers.get(managers.size() - 1).getCache("users");
    }

    @ParameterizedTest
    @CsvSource({"shop, office, 0", "shop, office, 1MB", "shop, '', 0", "'', office, 0"})
    void shouldMissWhenAnEntryHasAnotherOwner(final String writer, final String reader, final String localSize) {
        final Cache theirs = cacheOf(writer);
        final Cache ours = cacheOf(reader, "quorate.caches.users.local-size=" + localSize);
        for (final Object key : List.of("plain", List.of("with", "fingerprint"))) {
            theirs.put(key, "theirs");
            assertEquals("theirs", cacheOf(writer).get(key, String.class));
            assertNull(ours.get(key));
            assertNull(ours.retrieve(key).join());
            assertEquals("ours", ours.get(key, () -> "ours"));
            assertEquals(
                    "theirs",
                    theirs.retrieve(key, () -> CompletableFuture.completedFuture("theirs"))
                            .join());
            Poll.until("the copy is theirs", () -> ours.get(key) == null);
            assertNull(ours.putIfAbsent(key, "ours"));
            assertNull(theirs.get(key));
        }
    }

    @Test
    void shouldRemoveAnotherOwnersEntryWhenItEvictsOrClears() {
        final Cache shop = cacheOf("shop");
        shop.put("evicted", "v");
        shop.put("cleared", "v");

        cacheOf("office").evict("evicted");
        assertNull(shop.get("evicted"));
        assertEquals("v", shop.get("cleared", String.class));
        cacheOf("").clear();
        assertNull(shop.get("cleared"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate.key-prefix=all:", "quorate.key-prefix=", "redis.key-prefix=all:"})
    void shouldShareWhenAPrefixIsSet(final String setting) {
        cacheOf("shop", setting).put("k", "v");
        assertEquals("v", cacheOf("office", setting).get("k", String.class));

        cacheOf("shop", setting, "quorate.use-key-prefix=false").put("k", "v");
        assertNull(cacheOf("office", setting, "quorate.use-key-prefix=false").get("k"));
    }

    @Test
    void shouldKeepApplicationsApartWhenTheirPrefixIsAPlaceholderWithoutValue() {
        cacheOf("shop", "quorate.key-prefix=${UNSET}").put("k", "v");
        assertNull(cacheOf("office", "quorate.key-prefix=${UNSET}").get("k"));
    }

    @Test
    void shouldKeepApplicationsApartWhenOnlyTheNamespacesOfTheirSessionsDiffer() {
        final List<Cache> caches = Stream.of("shop", "office")
                .map(namespace -> {
                    final GenericApplicationContext context = new GenericApplicationContext();
                    context.setEnvironment(
                            new MockEnvironment().withProperty("spring.session.redis.namespace", namespace));
                    return new QuorateCacheManager(client, context).getCache("users");
                })
                .toList();
        caches.get(0).put("k", "v");
        assertNull(caches.get(1).get("k"));
    }

    @Test
    void shouldShareOnlyWhenTheCodeSetsAPrefix() {
        cacheOf("shop", all -> all.prefixCacheNameWith("all:")).put("k", "v");
        assertEquals(
                "v", cacheOf("office", all -> all.prefixCacheNameWith("all:")).get("k", String.class));

        cacheOf("shop", QuorateCacheConfiguration::disableKeyPrefix).put("k", "v");
        assertNull(
                cacheOf("office", QuorateCacheConfiguration::disableKeyPrefix).get("k"));
        assertNull(cacheOf("office", "redis.key-prefix=").get("k"));
    }

    @Test
    void shouldStoreTheBytesOfRelease9WhenThereIsNoOwner() {
        final Entries entries = new Entries(
                client,
                new CacheWrites(client.atomic()),
                new PendingRemovals(Runnable::run, System::nanoTime),
                "",
                "users",
                "",
                QuorateCacheConfiguration.defaultCacheConfig());
        final Entries.Address address = entries.addressOf("k");
        final Version generation = entries.generation();
        entries.put(address, new Entries.Content(new byte[0], Duration.ofHours(1)));

        final ByteBuffer cachedNull = ByteBuffer.allocate(33)
                .put((byte) 1)
                .putLong(generation.timestamp())
                .putLong(generation.writerId());
        assertArrayEquals(
                cachedNull.array(), client.atomic().get(address.name()).bytes());
        assertNull(cacheOf("").get("k").get());
        assertNull(cacheOf("shop").get("k"));
    }
}
