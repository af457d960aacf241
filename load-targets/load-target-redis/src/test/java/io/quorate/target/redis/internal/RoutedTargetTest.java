package io.quorate.target.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.cluster.SlotHash;
import io.quorate.redis.internal.TestProxy;
import io.quorate.redis.internal.TestRedis;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Redis Cluster and Sentinel, with real servers. */
@Timeout(180)
@Tag("slow")
@Tag("full")
class RoutedTargetTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final TargetProvider CLUSTER = new RedisClusterProvider();
    private static final TargetProvider SENTINEL = new RedisSentinelProvider();

    /** Its slot, 3300, is in the first half. */
    private static final byte[] KEY = {'b'};

    private static final byte[] VALUE = {'v'};

    private final List<Target> open = new ArrayList<>();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> newPrimaries = new LinkedBlockingQueue<>();

    @TempDir
    private Path temp;

    @BeforeEach
    void needRedis() {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
    }

    @AfterEach
    void closeTargets() {
        open.forEach(Target::close);
    }

    private Target connect(
            final TargetProvider provider,
            final String path,
            final Map<String, String> options,
            final String... servers)
            throws Exception {
        final Target target = provider.create(new TargetConfig(
                provider.schemes().get(0),
                List.of(servers),
                path,
                options,
                null,
                null,
                null,
                TIMEOUT,
                TIMEOUT,
                8,
                (kind, node, detail) -> {
                    if (kind.equals("new-primary")) {
                        newPrimaries.add(node);
                    }
                },
                null));
        open.add(target);
        target.connect();
        if (target instanceof NodeReporter reporter) {
            reporter.reportTo(new NodeListener() {
                @Override
                public void onReply(final String node, final Request request, final long serviceNs) {
                    heard.add(request + " " + node);
                }

                @Override
                public void onRedirect(final String node) {
                    heard.add("redirect " + node);
                }
            });
        }
        return target;
    }

    private void assertHeard(final String... expected) {
        assertEquals(List.of(expected), heard);
        heard.clear();
    }

    private void assertRefused(
            final String advice,
            final TargetProvider provider,
            final String path,
            final Map<String, String> options,
            final String server) {
        final String message = assertThrows(TargetException.class, () -> connect(provider, path, options, server))
                .getMessage();
        assertTrue(message.contains(advice), message);
    }

    @Test
    void shouldFindTheSlotThatLettuceFindsWhenKeysHaveBraces() {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        final byte[] alphabet = {'{', '}', 'a', 'b', 0, -1};
        for (int i = 0; i < 100_000; i++) {
            final byte[] key = new byte[random.nextInt(8)];
            for (int at = 0; at < key.length; at++) {
                key[at] = alphabet[random.nextInt(alphabet.length)];
            }
            assertEquals(SlotHash.getSlot(key), Routes.slot(key), () -> "seed " + seed + ": " + Arrays.toString(key));
        }
    }

    @Test
    void shouldFollowAskAndMovedWhenASlotMoves() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(temp, 2, 0)) {
            final String from = cluster.address(0);
            final String to = cluster.address(1);
            final Target target = connect(CLUSTER, "", Map.of(), "127.0.0.1:" + ServerProcess.freePort(), to);
            final TargetCaller caller = new TargetCaller(target, TIMEOUT);
            assertEquals(Promise.LINEARIZABLE, target.promise());
            caller.get(KEY).assertOutcome(Outcome.ABSENT);
            assertHeard("GET " + from);

            RedisServers.call(cluster.node(1), "CLUSTER SETSLOT 3300 IMPORTING " + cluster.id(0));
            RedisServers.call(cluster.node(0), "CLUSTER SETSLOT 3300 MIGRATING " + cluster.id(1));
            caller.put(KEY, VALUE).assertOutcome(Outcome.OK);
            assertHeard("redirect " + from, "PUT " + to);

            RedisServers.call(cluster.node(1), "CLUSTER SETSLOT 3300 NODE " + cluster.id(1));
            RedisServers.call(cluster.node(0), "CLUSTER SETSLOT 3300 NODE " + cluster.id(1));
            do {
                heard.clear();
                assertArrayEquals(VALUE, caller.get(KEY).value());
            } while (heard.contains("redirect " + from));
            assertHeard("GET " + to);
            assertMultiGets(target);
        }
    }

    @Test
    void shouldReturnEveryValueWhenAMultiGetIsLongerThanOneReply() throws Exception {
        try (TestRedis redis = TestRedis.start()) {
            assertMultiGets(connect(new RedisTargetProvider(), "", Map.of(), redis.address()));
        }
    }

    /** Every third key has no value; the others have themselves. */
    private static void assertMultiGets(final Target target) throws Exception {
        final byte[][] keys =
                IntStream.range(0, 129).mapToObj(i -> ("k" + i).getBytes(UTF_8)).toArray(byte[][]::new);
        final byte[][] expected = new byte[keys.length][];
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        for (int i = 0; i < keys.length; i++) {
            if (i % 3 != 1) {
                expected[i] = keys[i];
                caller.put(keys[i], keys[i]).assertOutcome(Outcome.OK);
            }
        }
        final byte[][] found = new byte[keys.length][];
        final CompletableFuture<Outcome> end = new CompletableFuture<>();
        target.newCall(new Target.Completion() {
                    @Override
                    public void onValue(final ByteBuffer source, final int offset, final int length) {
                        end.complete(Outcome.FAULT);
                    }

                    @Override
                    public void onValueAt(
                            final int position, final ByteBuffer source, final int offset, final int length) {
                        found[position] = new byte[length];
                        source.get(offset, found[position]);
                    }

                    @Override
                    public void onDone(final Outcome outcome, final String message) {
                        end.complete(outcome);
                    }
                })
                .multiGet(keys, keys.length);

        assertEquals(Outcome.OK, end.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        assertArrayEquals(expected, found);
    }

    @Test
    void shouldReadFromTheReplicaAndPromiseLessWhenAskedTo() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(temp, 1, 1)) {
            final Target target = connect(CLUSTER, "", Map.of("replica-reads", "true"), cluster.address(0));
            final TargetCaller caller = new TargetCaller(target, TIMEOUT);

            caller.get(KEY).assertOutcome(Outcome.ABSENT);
            caller.put(KEY, VALUE).assertOutcome(Outcome.OK);

            assertHeard("GET " + cluster.address(1), "PUT " + cluster.address(0));
            assertEquals(Promise.EVENTUAL, target.promise());
        }
    }

    @Test
    void shouldWriteToTheNewPrimaryWhenASentinelHasPromotedIt() throws Exception {
        try (ServerProcess primary = RedisServers.start(temp, "--repl-diskless-sync-delay", "0");
                ServerProcess replica = RedisServers.start(temp)) {
            final String old = primary.addresses().get(0);
            final String next = replica.addresses().get(0);
            RedisServers.call(replica, "REPLICAOF " + old.replace(':', ' '));
            RedisCluster.await(replica, "INFO replication", info -> info.contains("master_link_status:up"));
            try (ServerProcess sentinel = TestSentinel.start(
                    temp, old, "sentinel down-after-milliseconds main 2000", "sentinel failover-timeout main 5000")) {
                TestSentinel.awaitReplica(sentinel);
                final String[] sentinels = {
                    "127.0.0.1:" + ServerProcess.freePort(),
                    sentinel.addresses().get(0)
                };
                final TargetCaller caller =
                        new TargetCaller(connect(SENTINEL, "main", Map.of("db", "2"), sentinels), TIMEOUT);
                caller.put(KEY, VALUE).assertOutcome(Outcome.OK);
                assertHeard("PUT " + old);
                RedisCluster.await(replica, "INFO keyspace", info -> info.contains("db2:keys=1"));
                final Target reader = connect(SENTINEL, "main", Map.of("db", "2", "replica-reads", "true"), sentinels);
                assertArrayEquals(
                        VALUE, new TargetCaller(reader, TIMEOUT).get(KEY).value());
                assertHeard("GET " + next);
                reader.close();

                primary.kill();

                assertEquals(next, newPrimaries.poll(2, TimeUnit.MINUTES));
                assertArrayEquals(VALUE, caller.get(KEY).value());
                caller.put(KEY, VALUE).assertOutcome(Outcome.OK);
                assertHeard("GET " + next, "PUT " + next);
            }
        }
    }

    @Test
    void shouldSayWhatToChangeWhenTheUrlDoesNotFitTheServers() throws Exception {
        try (TestRedis plain = TestRedis.start();
                TestRedis empty =
                        TestRedis.start("--cluster-enabled", "yes", "--cluster-port", "" + ServerProcess.freePort());
                ServerProcess sentinel = TestSentinel.start(temp, plain.address())) {
            final String watcher = sentinel.addresses().get(0);

            assertRefused("use redis://", CLUSTER, "", Map.of(), plain.address());
            assertRefused("use redis://", SENTINEL, "main", Map.of(), plain.address());
            assertRefused("use redis-cluster://", new RedisTargetProvider(), "", Map.of(), empty.address());
            assertRefused("use redis-sentinel://", new RedisTargetProvider(), "", Map.of(), watcher);
            assertRefused("has hash slots: assign them", CLUSTER, "", Map.of(), empty.address());
            assertRefused("end the URL with one of [main]", SENTINEL, "other", Map.of(), watcher);
            assertRefused("leave out replica-reads", SENTINEL, "main", Map.of("replica-reads", "true"), watcher);
            assertThrows(IllegalArgumentException.class, () -> connect(SENTINEL, "", Map.of(), watcher));
            assertThrows(IllegalArgumentException.class, () -> connect(CLUSTER, "2", Map.of(), watcher));
        }
    }

    @Test
    void shouldDialThePreferredEndpointWhenAClusterHasOne() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(temp, 2, 0, "--cluster-announce-hostname", "localhost")) {
            final String ip = cluster.address(0);
            final String name = ip.replace("127.0.0.1", "localhost");
            for (final List<String> row : List.of(
                    List.of("ip", name, ip), List.of("hostname", ip, name), List.of("unknown-endpoint", name, name))) {
                RedisServers.call(cluster.node(0), "CONFIG SET cluster-preferred-endpoint-type " + row.get(0));
                new TargetCaller(connect(CLUSTER, "", Map.of(), row.get(1)), TIMEOUT)
                        .get(KEY)
                        .assertOutcome(Outcome.ABSENT);
                assertHeard("GET " + row.get(2));
            }
        }
    }

    @Test
    void shouldAskASentinelAgainWhenItsFirstHandshakeFailsWithoutACause() throws Exception {
        final AtomicInteger handshakes = new AtomicInteger();
        try (TestProxy sentinel = new TestProxy(command -> {
            awaitDialingThread();
            return command.equals("HELLO") && handshakes.incrementAndGet() == 1
                    ? TestProxy.HANG_UP
                    : "-NOAUTH Authentication required.\r\n";
        })) {
            assertRefused("it refuses the login", SENTINEL, "main", Map.of(), sentinel.address());
            assertEquals(3, handshakes.get(), "the broken one, one without a login and one with; a refusal is final");
        }
    }

    /** Lettuce loses a refusal that comes before this thread listens. That would add an attempt. */
    private static void awaitDialingThread() {
        Poll.until("the dialing thread waits for its handshake", () -> Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread ->
                        thread.getName().startsWith("redis-sentinel") && thread.getState() == Thread.State.WAITING));
    }

    /** The two Sentinels never meet, as on the two sides of a partition. */
    @Test
    void shouldFollowTheNewestEpochWhenASentinelStillNamesTheOldPrimary() throws Exception {
        try (TestRedis old = TestRedis.start();
                TestRedis next = TestRedis.start();
                ServerProcess isolated = TestSentinel.start(temp, old.address());
                ServerProcess majority = TestSentinel.start(temp, next.address(), "sentinel config-epoch main 1")) {
            majority.pause();
            final Target target = connect(
                    SENTINEL,
                    "main",
                    Map.of(),
                    isolated.addresses().get(0),
                    majority.addresses().get(0));
            majority.resume();

            assertEquals(next.address(), newPrimaries.poll(2, TimeUnit.MINUTES));
            new TargetCaller(target, TIMEOUT).put(KEY, VALUE).assertOutcome(Outcome.OK);
            assertHeard("PUT " + next.address());
        }
    }

    @Test
    void shouldLogInAndCheckTheRoleWhenASentinelHasItsOwnUser() throws Exception {
        try (ServerProcess server = RedisServers.start(temp);
                ServerProcess sentinel = TestSentinel.start(
                        temp, server.addresses().get(0), "user default off", "user ann on >watch +@all")) {
            final String watcher = sentinel.addresses().get(0);
            final Map<String, String> login = Map.of(
                    "sentinel-user",
                    "ann",
                    "sentinel-password-file",
                    Files.writeString(temp.resolve("word"), "watch\n").toString());
            assertRefused("sentinel-password-file", SENTINEL, "main", Map.of(), watcher);
            new TargetCaller(connect(SENTINEL, "main", login, watcher), TIMEOUT)
                    .put(KEY, VALUE)
                    .assertOutcome(Outcome.OK);

            RedisServers.call(server, "REPLICAOF " + watcher.replace(':', ' '));
            assertRefused("which is a replica", SENTINEL, "main", login, watcher);
        }
    }
}
