package io.quorate.target.redis.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.redis.internal.TestProxy;
import io.quorate.redis.internal.TestRedis;
import io.quorate.target.Eviction;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.internal.Poll;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The target against real servers. */
class RedisTargetTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);
    private static final byte[] PLAIN = {'k'};
    private static final byte[] KEY = {'k', 0, -1, '\r', '\n'};

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<Target> targets = new ArrayList<>();

    /** The end of an operation. */
    @SuppressWarnings("ArrayRecordComponent") // never compared as a whole
    private record End(Outcome outcome, @Nullable String message, byte @Nullable [] value) {}

    /** A call with a queue of its ends. */
    private static final class Operation implements Target.Completion {
        private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();
        private final Target.Call call;
        private byte[] value;

        Operation(final Target target) {
            call = target.newCall(this);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            value = new byte[length];
            source.get(offset, value);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            final byte[] found = value;
            value = null;
            ends.add(new End(outcome, message, found));
        }

        End end() throws InterruptedException {
            final End end = ends.poll(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertNotNull(end, "the operation did not end");
            return end;
        }

        End get(final byte[] key) throws InterruptedException {
            call.get(key);
            return end();
        }

        End put(final byte[] key, final byte[] bytes) throws InterruptedException {
            call.put(key, bytes, bytes.length);
            return end();
        }
    }

    @AfterEach
    void close() {
        targets.forEach(Target::close);
    }

    @Test
    @Tag("slow")
    void shouldTellVersionAndSettings() throws Exception {
        try (TestRedis server = TestRedis.start("--appendonly", "yes")) {
            final Target target = connect(server, Map.of());

            assertTrue(target.facts().get("version").matches("(Redis|Valkey) [0-9.]+"));
            assertEquals(
                    "append-only file, appendfsync everysec", target.facts().get("persistence"));
            assertEquals("0", target.facts().get("replicas"));
            assertEquals("noeviction", target.facts().get("maxmemory-policy"));
            assertEquals(Promise.LINEARIZABLE, target.promise());
        }
    }

    @Test
    @Tag("slow")
    void shouldUseTheDatabaseOfOptionOrPath() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            new Operation(connect(server, Map.of("db", "3"))).put(KEY, new byte[] {3});
            final Target byPath = target(config("redis", server.address(), "3", Map.of(), null));
            byPath.connect();

            assertEquals(Outcome.OK, new Operation(byPath).get(KEY).outcome());
            assertEquals(
                    Outcome.ABSENT,
                    new Operation(connect(server, Map.of())).get(KEY).outcome());
        }
    }

    @Test
    @Tag("slow")
    void shouldPromiseLessWhenServerEvicts() throws Exception {
        try (TestRedis server = TestRedis.start("--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru")) {
            assertEquals(Promise.EVENTUAL, connect(server, Map.of()).promise());
            assertTrue(events.toString().contains("allkeys-lru"), events.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-NOPERM this user has no permissions\r\n",
                "-ERR unknown command\r\n",
                "-ERR not forwarded\r\n",
                "-unsupported command\r\n",
                "+OK\r\n",
                "$-1\r\n",
                "*0\r\n",
                "$19\r\nredis_version:7.2.0\r\n",
                TestProxy.HANG_UP,
                "-ERR not allowed\r\n" + TestProxy.HANG_UP
            })
    void shouldWorkAndAssumeNothingWhenAProxyAnswersNoQuestion(final String reply) throws Exception {
        try (TestProxy proxy = new TestProxy(command -> reply)) {
            final Target target = connect(proxy, Map.of());

            assertEquals(Outcome.OK, new Operation(target).put(PLAIN, PLAIN).outcome());
            assertEquals(Promise.EVENTUAL, target.promise());
            assertEquals("unknown", target.facts().get("persistence"));
            assertTrue(events.toString().contains("assume-linearizable=true"), events.toString());
            assertEquals(
                    Promise.LINEARIZABLE,
                    connect(proxy, Map.of("assume-linearizable", "true")).promise());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-ERR not forwarded\r\n", TestProxy.HANG_UP})
    void shouldWorkWhenAProxyRefusesTheGreetingOfLettuce(final String reply) throws Exception {
        try (TestProxy proxy = new TestProxy(command -> reply)) {
            final Target target = connect(proxy, Map.of("client", "lettuce"));

            assertEquals(Outcome.OK, new Operation(target).put(PLAIN, PLAIN).outcome());
            assertEquals(Promise.EVENTUAL, target.promise());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TestProxy.HANG_UP, "-ERR not allowed\r\n" + TestProxy.HANG_UP})
    void shouldUseInfoWhenAProxyHangsUpOnlyOnConfig(final String reply) throws Exception {
        try (TestProxy proxy = new TestProxy(
                command -> command.equals("CONFIG") ? reply : TestProxy.bulk("maxmemory_policy:noeviction"))) {
            final Target target = connect(proxy, Map.of());

            assertEquals(Outcome.OK, new Operation(target).put(PLAIN, PLAIN).outcome());
            assertEquals(Promise.LINEARIZABLE, target.promise());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "noeviction,NONE,LINEARIZABLE",
        "volatile-lru,WITH_TTL,LINEARIZABLE",
        "volatile-ttl,WITH_TTL,LINEARIZABLE",
        "allkeys-lfu,ANY,EVENTUAL"
    })
    void shouldTellWhichKeysMayGoWhenTheServerNamesItsPolicy(
            final String policy, final Eviction eviction, final Promise promise) throws Exception {
        try (TestProxy proxy = new TestProxy(command -> TestProxy.bulk("maxmemory_policy:" + policy))) {
            final Target target = connect(proxy, Map.of());

            assertEquals(eviction, target.eviction());
            assertEquals(promise, target.promise());
        }
    }

    @Test
    void shouldBelieveTheServerWhenItEvictsAndTheUserAssumesOtherwise() throws Exception {
        try (TestProxy proxy = new TestProxy(command -> TestProxy.bulk("maxmemory_policy:allkeys-lru"))) {
            assertEquals(
                    Promise.EVENTUAL,
                    connect(proxy, Map.of("assume-linearizable", "true")).promise());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis_mode:sentinel", "server_mode:sentinel"})
    void shouldSaySoWhenTheServerIsASentinel(final String info) throws Exception {
        try (TestProxy sentinel = new TestProxy(command -> TestProxy.bulk(info))) {
            assertRefused("it is a Sentinel", sentinel, Map.of());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BUSY running a script", "DENIED protected mode", "ERR max number of clients reached"})
    void shouldNotTakeItForARefusalWhenTheServerIsUnavailable(final String error) throws Exception {
        try (TestProxy server = new TestProxy(command -> "-" + error + "\r\n")) {
            assertRefused(error, server, Map.of());
        }
    }

    @Test
    void shouldAskForInfoWhenReplicasCannotBeFoundWithoutIt() throws Exception {
        try (TestProxy proxy = new TestProxy(command -> "-NOPERM\r\n")) {
            assertRefused("grant +info", proxy, Map.of("replica-reads", "true"));
        }
    }

    private void assertRefused(final String part, final TestProxy proxy, final Map<String, String> options) {
        final String message = assertThrows(TargetException.class, () -> connect(proxy, options))
                .getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    @Tag("slow")
    void shouldReadFromReplicasWhenAsked() throws Exception {
        try (TestRedis primary = TestRedis.start("--repl-diskless-sync-delay", "0");
                TestRedis replica = TestRedis.start("--replicaof", "127.0.0.1", "" + primary.port())) {
            Poll.until("the replica is online", () -> primary.run("INFO").contains("state=online"));
            final Target target = connect(primary, Map.of("replica-reads", "true"));
            final Operation operation = new Operation(target);
            operation.put(KEY, new byte[] {1});
            Poll.until("the replica has the key", () -> !replica.run("DBSIZE").equals("0"));

            assertArrayEquals(new byte[] {1}, operation.get(KEY).value());
            assertTrue(replica.run("INFO", "commandstats").contains("cmdstat_get:"));
            assertFalse(primary.run("INFO", "commandstats").contains("cmdstat_get:"));
            assertEquals(Promise.EVENTUAL, target.promise());
        }
    }

    @Test
    @Tag("slow")
    void shouldTellBusyServerFromRefusal() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Operation operation = new Operation(connect(server, Map.of()));
            server.run("LPUSH", "list", "x");
            server.run("CONFIG", "SET", "maxmemory", "1");

            final End busy = operation.put(KEY, new byte[] {1});
            final End refused = operation.get("list".getBytes(StandardCharsets.US_ASCII));

            assertEquals(Outcome.OVERLOADED, busy.outcome());
            assertEquals(Outcome.REFUSED, refused.outcome());
            assertTrue(refused.message().startsWith("WRONGTYPE"));
        }
    }

    @Test
    @Tag("slow")
    void shouldComeBackWhenServerWasKilled() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Operation operation = new Operation(connect(server, Map.of()));
            server.pause();
            operation.call.put(KEY, new byte[] {1}, 1);
            server.kill();
            assertTrue(List.of(Outcome.IN_DOUBT, Outcome.NOT_SENT)
                    .contains(operation.end().outcome()));

            final End down = operation.put(KEY, new byte[] {1});
            server.restart();
            Poll.until(
                    "a put succeeds", () -> operation.put(KEY, new byte[] {1}).outcome() == Outcome.OK);

            assertEquals(Outcome.NOT_SENT, down.outcome());
            assertTrue(events.toString().contains("disconnected"), events.toString());
            assertTrue(events.toString().contains("the server was restarted"), events.toString());
        }
    }

    @Test
    @Tag("slow")
    void shouldEndOperationsInTimeWhenServerIsFrozen() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Target target = target(config("redis", server.address(), "", Map.of(), null, SHORT_TIMEOUT));
            target.connect();
            final Operation put = new Operation(target);
            final Operation get = new Operation(target);
            server.pause();
            put.call.put(KEY, new byte[] {1}, 1);
            get.call.get(KEY);

            assertEquals(Outcome.TIMEOUT, get.end().outcome());
            assertEquals(Outcome.TIMEOUT, put.end().outcome());
        }
    }

    @Test
    @Tag("slow")
    void shouldEndOperationsWhenClosed() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Target target = connect(server, Map.of("connections", "3"));
            final List<Operation> operations = new ArrayList<>();
            server.pause();
            for (int i = 0; i < 30; i++) {
                operations.add(new Operation(target));
                operations.get(i).call.put(KEY, new byte[] {1}, 1);
            }

            target.close();

            for (final Operation operation : operations) {
                assertEquals(1, operation.ends.size(), "an operation had not ended when close returned");
                assertEquals(Outcome.ABORTED, operation.end().outcome());
            }
            assertEquals(
                    Outcome.NOT_SENT, operations.get(0).put(KEY, new byte[] {1}).outcome());
        }
    }

    @Test
    @Tag("slow")
    void shouldRefuseServersThatItCannotUse() throws Exception {
        try (TestRedis cluster = TestRedis.start("--cluster-enabled", "yes");
                TestRedis locked = TestRedis.start("--requirepass", "opensesame")) {
            assertTrue(failure(cluster, null).contains("cluster-enabled no"));
            assertTrue(failure(locked, null).contains("requires a password: name it in the URL"));
            final String wrong = failure(locked, "swordfish");
            assertTrue(wrong.contains("check both"), wrong);
            assertFalse(wrong.contains("swordfish"), wrong);
            cluster.kill();
            assertTrue(failure(cluster, null).contains("is the server running?"));
        }
    }

    @Test
    void shouldExplainOptionsThatAreNotValid() {
        assertInvalid(
                "takes one server, not 2",
                new TargetConfig(
                        "redis",
                        List.of("a:1", "b:2"),
                        "",
                        Map.of(),
                        null,
                        null,
                        null,
                        TIMEOUT,
                        TIMEOUT,
                        1,
                        (a, b, c) -> {},
                        null));
        assertInvalid("db=-1 must be 0", config("redis", "a:1", "", Map.of("db", "-1"), null));
        assertInvalid("/x must be the number", config("redis", "a:1", "x", Map.of(), null));
        assertInvalid("given twice", config("redis", "a:1", "1", Map.of("db", "1"), null));
        assertInvalid(
                "connections=1001 must be 1 to 1000", config("redis", "a:1", "", Map.of("connections", "1001"), null));
        assertInvalid("must be true or false", config("redis", "a:1", "", Map.of("replica-reads", "yes"), null));
        assertInvalid("must be host:port", config("redis", "a:x", "", Map.of(), null));
    }

    @Test
    void shouldBeFoundAsAService() {
        assertTrue(ServiceLoader.load(TargetProvider.class).stream()
                .anyMatch(provider -> provider.get().schemes().contains("valkey")));
    }

    private static void assertInvalid(final String part, final TargetConfig config) {
        final String message = assertThrows(
                        IllegalArgumentException.class, () -> new RedisTargetProvider().create(config))
                .getMessage();
        assertTrue(message.contains(part), message);
    }

    private String failure(final TestRedis server, final @Nullable String password) {
        final Target target = target(config("redis", server.address(), "", Map.of(), password));
        return assertThrows(TargetException.class, target::connect).getMessage();
    }

    private Target connect(final TestRedis server, final Map<String, String> options) throws Exception {
        final Target target = target(config("redis", server.address(), "", options, null));
        target.connect();
        return target;
    }

    private Target connect(final TestProxy proxy, final Map<String, String> options) throws Exception {
        final Target target = target(config("redis", proxy.address(), "", options, null));
        target.connect();
        return target;
    }

    private Target target(final TargetConfig config) {
        final Target target = new RedisTargetProvider().create(config);
        targets.add(target);
        return target;
    }

    private TargetConfig config(
            final String scheme,
            final String server,
            final String path,
            final Map<String, String> options,
            final @Nullable String password) {
        return config(scheme, server, path, options, password, TIMEOUT);
    }

    private TargetConfig config(
            final String scheme,
            final String server,
            final String path,
            final Map<String, String> options,
            final @Nullable String password,
            final Duration timeout) {
        return new TargetConfig(
                scheme,
                List.of(server),
                path,
                options,
                null,
                password,
                null,
                timeout,
                TIMEOUT,
                100,
                (kind, node, detail) -> events.add(kind + " " + detail),
                null);
    }
}
