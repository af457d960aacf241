package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.cache.BatchStrategies;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisIndexedHttpSession;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.util.ReflectionUtils;

/** The same requests on Spring's cache and indexed sessions for Redis, and by turns on two instances with Quorate's. */
class SameAsRedisTest {
    private static final List<ConfigurableApplicationContext> REDIS = new ArrayList<>();
    private static final List<ConfigurableApplicationContext> QUORATE = new ArrayList<>();
    private static ServerProcess server;

    @Configuration(proxyBeanMethods = false)
    @EnableRedisIndexedHttpSession
    static class OnRedis {
        @Bean
        LettuceConnectionFactory connections(@Value("${redis}") final int port) {
            return new LettuceConnectionFactory("127.0.0.1", port);
        }

        @Bean
        CacheManager cacheManager(final LettuceConnectionFactory connections) throws ReflectiveOperationException {
            return RedisCacheManager.builder(immediateWriter(connections))
                    .withCacheConfiguration(
                            "brief",
                            RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofSeconds(3)))
                    .build();
        }

        /** From version 4 on, writes return before they have taken effect, unless this is asked for. */
        static RedisCacheWriter immediateWriter(final RedisConnectionFactory connections)
                throws ReflectiveOperationException {
            final Method create = ReflectionUtils.findMethod(
                    RedisCacheWriter.class, "create", RedisConnectionFactory.class, Consumer.class);
            if (create == null) {
                // Version 3 cannot call KEYS on the Lettuce of this build.
                return RedisCacheWriter.nonLockingRedisCacheWriter(connections, BatchStrategies.scan(1_000));
            }
            final Method immediate = Class.forName(RedisCacheWriter.class.getName() + "$RedisCacheWriterConfigurer")
                    .getMethod("immediateWrites");
            final Consumer<Object> setting = configurer -> ReflectionUtils.invokeMethod(immediate, configurer);
            return (RedisCacheWriter) create.invoke(null, connections, setting);
        }

        @Bean
        SessionRegistry registry(final FindByIndexNameSessionRepository<?> sessions) {
            return new SpringSessionBackedSessionRegistry<>(sessions);
        }
    }

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        final int port = ServerProcess.freePort();
        server = RedisServers.start(port, folder);
        REDIS.add(Shop.builder(Catalog.class, OnRedis.class)
                .run("--redis=" + port, "--spring.data.redis.repositories.enabled=false"));
        final String brief = "--spring.cache.quorate.caches.brief.time-to-live=3s";
        QUORATE.add(Shop.builder(Catalog.class).run(brief));
        final QuorateClient client = QUORATE.get(0).getBean(QuorateClient.class);
        QUORATE.add(Shop.builder(Catalog.class)
                .initializers(context -> context.getBeanFactory().registerSingleton("client", client))
                .run(brief));
    }

    @AfterAll
    static void stop() {
        REDIS.forEach(ConfigurableApplicationContext::close);
        QUORATE.forEach(ConfigurableApplicationContext::close);
        if (server != null) {
            server.close();
        }
    }

    /** A request is a call of the cache with its key and value, or the number of a browser with what that asks for. */
    private static String answers(final List<ConfigurableApplicationContext> instances, final String requests) {
        final Map<String, Visitor> browsers = new HashMap<>();
        final List<String> answers = new ArrayList<>();
        for (final String request : requests.split("; ", -1)) {
            final String[] parts = request.split(" ", 2);
            final String line = Character.isDigit(request.charAt(0))
                    ? parts[1].replace("as ", "POST /login?username=")
                    : "/cache/" + request.replaceFirst(" ", "?k=").replace(" ", "&v=");
            answers.add(browsers.computeIfAbsent(parts[0], name -> new Visitor())
                    .ask(Shop.portOf(instances.get(answers.size() % instances.size())), line));
        }
        return String.join("; ", answers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get a 1; get a 2; put a 3; get a 4; evict a; get a 5; get a 6        | 1; 1; 3; 3; evicted; 5; 5
            get b 1; get c 1; clear; get b 2; get c 2; get c 3                   | 1; 1; cleared; 2; 2; 2
            get d; get d 1; sync d 2; future d 3; optional d 4                   | null; null; null; null; Optional.empty
            sync e 1; sync e 2; optional e 3; evict e; sync e 4                  | 1; 1; Optional[1]; evicted; 4
            future f 1; future f 2; clear; sync-future f 3; sync-future f 4      | 1; 1; cleared; 3; 3
            long g 1; long h 2; long g 3; evict none; unserializable i           | 1; 2; 1; evicted; 500
            1 as ada; 2 as ada; 3 as ada; 3 /count?user=ada; 1 as ada            | /; /; /login?error; 2; /
            1 as bob; 2 as bob; 1 POST /logout; 3 as bob; 3 /me                  | /; /; /login?logout; /; bob
            1 as cy; 2 as cy; 1 /end-others; 1 /me; 2 /me; 1 /count?user=cy      | /; /; ended; cy; /login; 1
            1 as di; 2 /expire?user=di; 1 /me; 1 /me; 1 /count?user=di           | /; ended; /expired; /login; 0
            1 as ed; 1 as flo; 2 /count?user=ed; 2 /count?user=flo               | /; /; 0; 1
            """)
    void shouldAnswerAlikeWhenTheScenarioIsOrdinary(final String requests, final String expected) {
        assertEquals(expected, answers(REDIS, requests), "Redis");
        assertEquals(expected, answers(QUORATE, requests), "Quorate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get 7 1; number 7 2              | 1; 1  | 1; 2  | keys of different types
            file j 1; file j 2               | 1; 1  | 1; 2  | an entry that cannot be read
            large k 1; large k 2             | 1; 1  | 1; 2  | a value above
            1 as gil; 2 /id-length?user=gil  | /; 36 | /; 71 | the IDs of sessions that were found
            """)
    void shouldBeInTheManualWhenTheAnswersDiffer(
            final String requests, final String ofRedis, final String ofQuorate, final String words)
            throws IOException {
        assertEquals(ofRedis, answers(REDIS, requests));
        assertEquals(ofQuorate, answers(QUORATE, requests));
        assertTrue(Files.readString(Path.of("../../docs/spring-reference.md")).contains("| " + words), words);
    }

    @Test
    void shouldLoadAgainWhenTheTtlOfOneCacheHasPassed() {
        List.of(REDIS, QUORATE)
                .forEach(side -> assertEquals("1; 1; 1", answers(side, "get z 1; brief z 1; brief z 2")));
        List.of(REDIS, QUORATE).forEach(side -> Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> answers(side, "get z 3; brief z 3").equals("1; 3")));
    }

    @Test
    void shouldShowCachesAndSessionsWhenActuatorIsAsked() {
        final String shown = answers(
                QUORATE, "get y 1; 1 as hal; 2 /actuator/metrics/cache.gets; 2 /actuator/sessions?username=hal");
        assertTrue(shown.contains("\"prices\"") && shown.contains("\"id\":\"sha256-"), shown);
    }
}
