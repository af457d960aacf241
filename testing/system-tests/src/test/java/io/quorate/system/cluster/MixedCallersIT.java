package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Gauges;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** 64 threads use one client in every way at once, on each transport. {@code quorate.callers.seed} chooses their calls. */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MixedCallersIT {
    private static final long SEED = Long.getLong("quorate.callers.seed", System.nanoTime());
    private static final List<Integer> LOOPS = List.of(2, 4);
    private static final int THREADS = 64;
    private static final Duration PATIENCE = Duration.ofSeconds(MixedCaller.PATIENCE_S);

    @Test
    @Tag("full")
    void shouldMatchTheModelWhenNodesAreReachedDirectlyAndByGrpc(@TempDir final Path temp) throws Exception {
        try (NodeProcesses nodes = NodeProcesses.start(temp, OptimizedNodes.ENVIRONMENT, "--stop-with-input")) {
            nodes.awaitVotes();
            for (final NodeTransport transport : NodeTransport.values()) {
                for (final int loops : LOOPS) {
                    run(transport + "-" + loops, transport.client(nodes.target(), loops));
                }
            }
        }
    }

    @Test
    void shouldMatchTheModelWhenReplicasAreRedisServers() throws Exception {
        try (TestRedis a = TestRedis.start();
                TestRedis b = TestRedis.start();
                TestRedis c = TestRedis.start();
                Env env = new SystemEnv("mixed-callers")) {
            final List<String> seeds = List.of(a.address(), b.address(), c.address());
            final List<NodeDescriptor> members =
                    seeds.stream().map(NodeDescriptor::of).toList();
            new RedisRing(members, RingConfig.DEFAULT, false, 1, env)
                    .write(members, RedisDurability.FORGETFUL, RedisTransportOptions.DEFAULT, env);
            for (final int loops : LOOPS) {
                final RedisTransportOptions options = new RedisTransportOptions(
                        null,
                        null,
                        null,
                        "q:",
                        256,
                        1 << 20,
                        20_000,
                        loops,
                        PATIENCE.toNanos(),
                        PATIENCE.toNanos(),
                        null);
                run("redis-" + loops, QuorateClient.builder().seeds(seeds).transport(RedisTransport.create(options)));
            }
        }
    }

    @Test
    void shouldMatchTheModelWhenNodesAreInProcess() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3)) {
            run("in-process", cluster.clientBuilder());
        }
    }

    private static void run(final String name, final QuorateClientBuilder builder) throws Exception {
        System.out.println(name + ", seed " + SEED);
        final List<Throwable> faults = new CopyOnWriteArrayList<>();
        builder.listener(new ClientListener() {
            @Override
            public void onFault(final String where, final Throwable fault) {
                faults.add(fault);
            }
        });
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (QuorateClient client = builder.dialTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .attemptTimeout(PATIENCE)
                .connect()) {
            final Set<Long> counts = ConcurrentHashMap.newKeySet();
            final List<MixedCaller> callers = new ArrayList<>();
            final CountDownLatch ready = new CountDownLatch(THREADS);
            final List<Future<?>> ends = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                final MixedCaller caller = new MixedCaller(client, name + "-" + i, name, counts, SEED);
                callers.add(caller);
                ends.add(threads.submit(() -> {
                    ready.countDown();
                    ready.await();
                    caller.work();
                    return null;
                }));
            }
            for (final Future<?> end : ends) {
                end.get();
            }

            assertEquals(counts.size(), client.atomic().get(name).number(), name);
            final Gauges gauges = client.metrics().gauges();
            assertTrue(
                    Poll.withinSeconds(
                            MixedCaller.PATIENCE_S,
                            () -> gauges.inFlight() == 0 && gauges.inFlightBytes() == 0 && gauges.lingering() == 0),
                    () -> name + ": " + client.metrics());
            callers.forEach(MixedCaller::assertOneCallbackPerCall);
            assertEquals(List.of(), faults, name);
        } finally {
            threads.shutdownNow();
        }
    }
}
