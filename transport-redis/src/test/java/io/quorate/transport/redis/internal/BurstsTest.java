package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.TestReply;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that are sent at the same time share a command on a real server, and each ends as it would alone. */
@Timeout(120)
@Tag("slow")
class BurstsTest {
    /** With one event loop, so that a scheduled task runs on that of the connection. */
    private static final RedisTransportOptions OPTIONS = new RedisTransportOptions(
            null, null, null, "q:", 256, 1 << 20, 20_000, 1, Link.PATIENCE_NS, Link.PATIENCE_NS, null);

    private static final String REFUSED = "fate " + ReplicaListener.REFUSED;
    private static final String OVERLOADED = "fate " + ReplicaListener.OVERLOADED;

    private final TestRedis server = TestRedis.start();
    private final NodeDescriptor node = NodeDescriptor.of(server.address());
    private final Env env = new SystemEnv("test");
    private final RedisRuntime runtime = new RedisRuntime(OPTIONS.withLogin("app", "secret"));
    private final Link link = new Link(node, runtime::open);

    @BeforeEach
    void connect() throws Exception {
        writeRing(1);
        server.run("ACL", "SETUSER", "app", "on", ">secret", "+@all", "~*");
        link.dial();
    }

    @AfterEach
    void close() {
        runtime.close();
        env.close();
        server.close();
    }

    @Test
    void shouldSendFewCommandsOfBoundedLengthWhenManyRequestsComeTogether() throws Exception {
        final int count = 2 * Bursts.MAX_READS;
        final TestRequest[] stores =
                IntStream.range(0, count).mapToObj(i -> store("k" + i, 1)).toArray(TestRequest[]::new);
        final TestRequest[] reads =
                IntStream.range(0, count).mapToObj(i -> read("k" + i)).toArray(TestRequest[]::new);

        assertEquals(Collections.nCopies(count, "stored after 0"), together(stores));
        assertEquals(count / Bursts.MAX_STORES, calls("evalsha"));

        final int before = calls("mget");
        assertEquals(Collections.nCopies(count, "v1"), together(reads));
        assertEquals(2, calls("mget") - before);
    }

    @Test
    void shouldOverwriteWithOneCommandWhenServerAllowsIt() throws Exception {
        assumeFalse(server.run("INFO", "server").contains("redis_version:6."));
        together(store("a", 1), store("b", 1));

        assertEquals(List.of("stored after 1", "stored after 1"), together(store("a", 2), store("b", 2)));

        assertEquals(1, calls("mset"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+mset", "-mset"})
    void shouldKeepTheNewestWhenAKeyIsInABurstSeveralTimes(final String right) throws Exception {
        server.run("ACL", "SETUSER", "app", right);
        together(store("a", 2), store("b", 2));

        assertEquals(
                List.of("stored after 2", "kept 5", "equal", "kept 2", "stored after 2", "stored after 5"),
                together(store("a", 5), store("a", 4), store("a", 5), store("b", 1), store("b", 3), store("a", 6)));

        assertEquals(List.of("v6", "v3"), together(read("a"), read("b")));
        assertEquals("", server.run("ACL", "LOG"), "something was refused");
    }

    @Test
    void shouldNotStoreAVersionWhenItWasPurged() throws Exception {
        together(store("a", 1), store("b", 1));
        // Only a version from the far future can be purged.
        final long future = HybridLogicalClock.of(HybridLogicalClock.MAX_WALL_MS - 1_000, 0);
        link.ask(TestRequest.store(bytes("a"), new byte[0], new Version(future, 1))
                .withFlags(ReplicaRequest.FLAG_PURGE));

        assertEquals(List.of("kept 1", "stored after 1"), together(store("a", future), store("b", 2)));

        assertEquals(List.of("v1", "v2"), together(read("a"), read("b")));
    }

    @Test
    void shouldRefuseOnlyItsOwnRequestsWhenAKeyIsSomebodyElses() throws Exception {
        together(store("a", 1));
        server.run("SET", "q:text", "somebody else's, and longer than a header");
        server.run("RPUSH", "q:list", "item");

        assertEquals(
                List.of("stored after 1", REFUSED, REFUSED, "stored after 0"),
                together(store("a", 2), store("text", 2), store("list", 2), store("b", 2)));

        assertEquals(List.of("v2", REFUSED, "v2"), together(read("a"), read("text"), read("b")));
        assertEquals("somebody else's, and longer than a header", server.run("GET", "q:text"));
        assertEquals("item", server.run("LINDEX", "q:list", "0"));
    }

    @Test
    void shouldRefuseOnlyItsOwnRequestsWhenUserHasNoRightToAKey() throws Exception {
        server.run("ACL", "SETUSER", "app", "resetkeys", "~quorate.*", "~q:a");

        assertEquals(List.of("stored after 0", REFUSED), together(store("a", 1), store("b", 1)));
        assertEquals(List.of("v1", REFUSED), together(read("a"), read("b")));
    }

    @Test
    void shouldApplyNothingWhenServerIsFull() throws Exception {
        together(store("a", 1));
        server.run("CONFIG", "SET", "maxmemory", "1");

        assertEquals(List.of(OVERLOADED, OVERLOADED), together(store("a", 2), store("b", 2)));

        assertEquals(List.of("v1", "absent"), together(read("a"), read("b")));
    }

    @Test
    void shouldTellExactlyWhatWasStoredWhenServerBecomesFullDuringBursts() throws Exception {
        final int count = 6 * Bursts.MAX_STORES;
        final byte[] value = bytes("v".repeat(1_000));
        server.run("CONFIG", "SET", "maxmemory", Long.toString(number("memory", "used_memory:") + 200_000));

        final List<String> ends = together(IntStream.range(0, count)
                .mapToObj(i -> TestRequest.store(bytes("k" + i), value, new Version(1, 1)))
                .toArray(TestRequest[]::new));

        server.run("CONFIG", "SET", "maxmemory", "0");
        final List<String> found =
                together(IntStream.range(0, count).mapToObj(i -> read("k" + i)).toArray(TestRequest[]::new));
        assertTrue(ends.contains(OVERLOADED) && ends.contains("stored after 0"), ends::toString);
        for (int i = 0; i < count; i++) {
            assertEquals(found.get(i).equals("absent") ? OVERLOADED : "stored after 0", ends.get(i));
        }
    }

    @Test
    void shouldGoOnWithBurstsWhenServerForgetsItsScripts() throws Exception {
        server.run("SCRIPT", "FLUSH");
        assertEquals(List.of("stored after 0", "stored after 0"), together(store("a", 1), store("b", 1)));

        final int before = calls("evalsha");
        assertEquals(List.of("stored after 1", "stored after 1"), together(store("a", 2), store("b", 2)));
        assertEquals(1, calls("evalsha") - before);
    }

    @Test
    void shouldStoreOnlyForTheNewRingWhenEpochWasRaised() throws Exception {
        writeRing(2);
        final int before = calls("evalsha");

        assertEquals(
                List.of("fate " + ReplicaListener.STALE_EPOCH, "stored after 0"),
                together(store("a", 1).withRingEpoch(1), store("b", 1).withRingEpoch(2)));

        assertEquals(2, calls("evalsha") - before, "the burst, then b with the identity that the burst has learned");
        assertEquals(List.of("absent", "v1"), together(read("a"), read("b")));
    }

    @Test
    void shouldCountNothingWhenServerHasLostItsData() throws Exception {
        server.run("FLUSHALL");

        final List<String> ends = together(store("a", 1), store("b", 1), read("c"), read("d"));

        assertTrue(ends.stream().allMatch(end -> end.startsWith("fate")), ends::toString);
        assertEquals("0", server.run("DBSIZE"));
    }

    /** Together they are longer than the longest reply that a connection takes. */
    @Test
    void shouldReadLargeValuesWhenTheyAreAskedForTogether() throws Exception {
        final String large = "v".repeat(1 << 20);
        link.ask(TestRequest.store(bytes("a"), bytes(large), new Version(1, 1)));

        assertTrue(together(read("a"), read("a"), read("a"), read("a")).stream().allMatch(large::equals));
    }

    /** Sends from the event loop, which therefore writes nothing before it has all requests. */
    private List<String> together(final TestRequest... requests) throws Exception {
        final CompletableFuture<List<Long>> sends = new CompletableFuture<>();
        runtime.threads()
                .schedule(
                        () -> sends.complete(
                                Arrays.stream(requests).map(link::post).toList()),
                        0);
        final List<Long> ids = sends.get(Link.PATIENCE_NS, TimeUnit.NANOSECONDS);
        return IntStream.range(0, requests.length)
                .mapToObj(i -> text(requests[i], link.listener.await(ids.get(i), Link.PATIENCE_NS)))
                .toList();
    }

    private static String text(final TestRequest request, final CallEnd end) {
        final TestReply reply = end.reply();
        if (reply == null) {
            return "fate " + end.fate();
        }
        if (request.kind() == ReplicaRequest.READ) {
            return reply.result() == ReplicaReply.ABSENT ? "absent" : new String(reply.value(), StandardCharsets.UTF_8);
        }
        return switch (reply.result()) {
            case ReplicaReply.STORED -> "stored after " + reply.previousTimestamp();
            case ReplicaReply.EQUAL -> "equal";
            default -> "kept " + reply.timestamp();
        };
    }

    private int calls(final String command) {
        return (int) number("commandstats", "cmdstat_" + command + ":calls=");
    }

    private long number(final String section, final String name) {
        final Matcher found = Pattern.compile(name + "(\\d+)").matcher(server.run("INFO", section));
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    private void writeRing(final long epoch) throws Exception {
        new RedisRing(List.of(node), RingConfig.DEFAULT, false, epoch, env)
                .write(List.of(node), RedisDurability.FORGETFUL, OPTIONS, env);
    }

    private static TestRequest store(final String key, final long timestamp) {
        return TestRequest.store(bytes(key), bytes("v" + timestamp), new Version(timestamp, 1));
    }

    private static TestRequest read(final String key) {
        return TestRequest.read(bytes(key));
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
