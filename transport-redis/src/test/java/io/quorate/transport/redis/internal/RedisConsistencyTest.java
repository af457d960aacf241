package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.Consistency;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Linearizable registers over real servers that are paused, killed and started again, judged by their history. Runs for
 * {@code -Dquorate.redis.seconds}. Four clients take their event loops in turn from {@code quorate.redis.loops}, a list
 * with commas, and share {@code quorate.redis.threads} callers.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Tag("slow")
class RedisConsistencyTest {
    private static final int SECONDS = Integer.getInteger("quorate.redis.seconds", 5);
    private static final int SERVERS = 3;
    private static final int CLIENTS = 4;
    private static final int THREADS = Integer.getInteger("quorate.redis.threads", CLIENTS);
    private static final String[] LOOPS =
            System.getProperty("quorate.redis.loops", "1,2").split(",", -1);
    private static final int KEYS = 20;
    private static final long CALM_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(700);

    private final long seed = System.nanoTime();
    private final History history = new History();
    private final AtomicLong values = new AtomicLong();
    private final AtomicLong successes = new AtomicLong();
    private volatile boolean stopped;
    private int rebuilds;

    @Test
    void shouldStayLinearizableWhileServersArePausedAndKilled() throws Exception {
        run(this::disturb);
    }

    /** Over and over, one server loses all it had, works without a vote, and is filled again while clients write. */
    @Test
    @Tag("full")
    void shouldStayLinearizableWhileServersLoseTheirData() throws Exception {
        run(servers -> {
            final SeededRandom random = new SeededRandom(seed);
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SECONDS)) {
                final TestRedis lost = servers.get(random.below(SERVERS));
                lost.run("FLUSHALL");
                LockSupport.parkNanos(random.below(2) * CALM_NS);
                rebuild(servers);
                rebuilds++;
                LockSupport.parkNanos(random.below(2) * CALM_NS);
                disturbOnce(servers, random);
            }
        });
        System.out.println(rebuilds + " times a server lost its data and was rebuilt");
    }

    private void rebuild(final List<TestRedis> servers) throws Exception {
        final List<NodeDescriptor> members = servers.stream()
                .map(server -> NodeDescriptor.of(server.address()))
                .toList();
        try (Env env = new SystemEnv("rebuild")) {
            new RedisRebuild(RingConfig.DEFAULT, 2, RedisDurability.CHECKED, RedisTransportOptions.DEFAULT, env)
                    .run(members, Map.of(), false, line -> {});
        }
    }

    /** What happens to servers during a test. */
    private interface Disturbance {
        void on(List<TestRedis> servers) throws Exception;
    }

    private void run(final Disturbance disturbance) throws Exception {
        final List<TestRedis> servers = new ArrayList<>();
        final List<QuorateClient> clients = new ArrayList<>();
        final List<Thread> threads = new ArrayList<>();
        try (Env env = new SystemEnv("test")) {
            for (int i = 0; i < SERVERS; i++) {
                servers.add(TestRedis.start("--appendonly", "yes", "--appendfsync", "always"));
            }
            final List<NodeDescriptor> members = servers.stream()
                    .map(server -> NodeDescriptor.of(server.address()))
                    .toList();
            new RedisRing(members, RingConfig.DEFAULT, true, 1, env)
                    .write(members, RedisDurability.CHECKED, RedisTransportOptions.DEFAULT, env);
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(connect(members, Integer.parseInt(LOOPS[i % LOOPS.length])));
            }
            for (int i = 0; i < THREADS; i++) {
                final int number = i;
                threads.add(new Thread(() -> run(number, clients.get(number % CLIENTS)), "client-" + i));
            }
            threads.forEach(Thread::start);

            disturbance.on(servers);

            stopped = true;
            for (final Thread thread : threads) {
                thread.join(TimeUnit.SECONDS.toMillis(30));
                assertTrue(!thread.isAlive(), "a client hangs");
            }
            // A write that was acknowledged and lost shows at the latest now.
            for (int key = 0; key < KEYS; key++) {
                get(THREADS, clients.get(0), "key-" + key);
            }
            System.out.println(history.operations().size() + " operations, " + successes + " succeeded, seed " + seed);
            assertEquals(List.of(), history.checkLinearizable(), "seed " + seed);
            assertTrue(successes.get() > 100L * SECONDS, successes + " operations succeeded");
        } finally {
            stopped = true;
            clients.forEach(QuorateClient::close);
            servers.forEach(TestRedis::close);
        }
    }

    private static QuorateClient connect(final List<NodeDescriptor> members, final int loops) {
        return QuorateClient.builder()
                .seeds(members.stream().map(NodeDescriptor::address).toList())
                .transport(RedisTransport.create(RedisHarness.options(loops)))
                .consistency(Consistency.LINEARIZABLE)
                .dialTimeout(Duration.ofSeconds(20))
                .requestTimeout(Duration.ofSeconds(2))
                .connect();
    }

    private void disturb(final List<TestRedis> servers) {
        final SeededRandom random = new SeededRandom(seed);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SECONDS)) {
            disturbOnce(servers, random);
        }
    }

    private static void disturbOnce(final List<TestRedis> servers, final SeededRandom random) {
        final TestRedis server = servers.get(random.below(SERVERS));
        switch (random.below(4)) {
            case 0 -> server.run("CLIENT", "KILL", "TYPE", "normal");
            case 1 -> server.run("SCRIPT", "FLUSH");
            case 2 -> {
                server.pause();
                LockSupport.parkNanos(PAUSE_NS);
                server.resume();
            }
            default -> {
                server.kill();
                LockSupport.parkNanos(CALM_NS);
                server.restart();
            }
        }
        LockSupport.parkNanos(CALM_NS);
    }

    private void run(final int number, final QuorateClient client) {
        final SeededRandom random = new SeededRandom(seed + 1 + number);
        while (!stopped) {
            final String key = "key-" + random.below(KEYS);
            if (random.below(2) == 0) {
                put(number, client, key);
            } else {
                get(number, client, key);
            }
        }
    }

    private void put(final int number, final QuorateClient client, final String key) {
        final String value = "value-" + values.incrementAndGet();
        final long invokedNs = System.nanoTime();
        Version version;
        Operation.End end;
        try {
            version = client.put(key, value).version();
            end = Operation.End.OK;
            successes.incrementAndGet();
        } catch (final QuorateException e) {
            version = e.version();
            end = e.outcome() == Outcome.INDETERMINATE ? Operation.End.INDETERMINATE : Operation.End.FAILED;
        }
        history.add(new Operation(number, key, Operation.Kind.PUT, value, version, invokedNs, System.nanoTime(), end));
    }

    private void get(final int number, final QuorateClient client, final String key) {
        final long invokedNs = System.nanoTime();
        try {
            final GetResult found = client.get(key);
            final long returnedNs = System.nanoTime();
            successes.incrementAndGet();
            history.add(new Operation(
                    number,
                    key,
                    Operation.Kind.GET,
                    found.found() ? found.text() : null,
                    found.version(),
                    invokedNs,
                    returnedNs,
                    Operation.End.OK));
        } catch (final QuorateException e) {
            // Tells nothing about the key.
        }
    }
}
