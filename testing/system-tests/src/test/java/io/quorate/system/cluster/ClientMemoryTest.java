package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.ClientListener;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.SystemEnv;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.url.internal.Scheme;
import java.io.File;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client takes from the application's memory, on every transport. */
@Tag("slow")
@Timeout(180)
class ClientMemoryTest {
    private static final int THREADS = 64;

    private final List<Runnable> stops = new ArrayList<>();

    @AfterEach
    void stop() {
        Collections.reverse(stops);
        stops.forEach(Runnable::run);
    }

    @ParameterizedTest
    @EnumSource(Scheme.class)
    @Tag("full")
    void shouldKeepNothingWhenItIsClosedAndItsCallersLiveOn(final Scheme scheme) throws Exception {
        final ExecutorService callers = Executors.newFixedThreadPool(THREADS);
        stops.add(callers::shutdownNow);

        assertCollected(useAndClose(scheme.prefix() + serve(scheme) + "?timeout=60s&dial-timeout=60s", callers));
    }

    @Test
    void shouldFreeItsClassesWhenAnApplicationIsRedeployed() throws Exception {
        final WeakReference<?> first = useInOwnLoader();
        // The JDK caches the last record class whose equals it has linked, so it may keep the latest loader.
        useInOwnLoader();

        assertCollected(first);
    }

    /** Returns the client's listener, which its engine and all connections refer to. */
    private static WeakReference<?> useAndClose(final String url, final ExecutorService callers) throws Exception {
        final ClientListener listener = new ClientListener() {};
        try (QuorateClient client =
                QuorateClient.builder(url).listener(listener).connect()) {
            final Runnable put = () -> client.put("k", "v".repeat(40_000));
            put.run();
            final long before = directBuffers();
            for (int i = 0; i < THREADS; i++) {
                // The pool starts a thread for each.
                callers.submit(put).get(90, TimeUnit.SECONDS);
            }
            final long taken = directBuffers() - before;
            assertTrue(taken < THREADS / 4, THREADS + " threads have taken " + taken + " direct buffers");
            client.atomic().increment("n", 1);
        }
        return new WeakReference<>(listener);
    }

    private static WeakReference<?> useInOwnLoader() throws Exception {
        final List<URL> path = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            final Class<?> type = loader.loadClass(QuorateClient.class.getName());
            try (AutoCloseable client = (AutoCloseable) type.getMethod("connect", String.class)
                    .invoke(null, "quorate+embedded://?timeout=60s&dial-timeout=60s")) {
                type.getMethod("put", String.class, String.class).invoke(client, "k", "v");
            }
            return new WeakReference<>(loader);
        }
    }

    private static void assertCollected(final WeakReference<?> reference) throws Exception {
        assertTrue(
                Poll.withinSeconds(30, () -> {
                    System.gc();
                    return reference.refersTo(null);
                }),
                "it is still reachable");
    }

    private static long directBuffers() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getCount)
                .sum();
    }

    /** Starts a cluster of one server, and returns its address. */
    private String serve(final Scheme scheme) throws Exception {
        if (scheme == Scheme.EMBEDDED) {
            return "";
        }
        final SystemEnv env = new SystemEnv("test-node");
        final RingConfig ring = RingConfig.DEFAULT.withReplicationFactor(1);
        stops.add(env::close);
        if (scheme == Scheme.REDIS) {
            final TestRedis redis = TestRedis.start("--appendonly", "yes", "--appendfsync", "always");
            stops.add(redis::close);
            final List<NodeDescriptor> members = List.of(NodeDescriptor.of(redis.address()));
            new RedisRing(members, ring, false, 1, env)
                    .write(members, RedisDurability.CHECKED, RedisTransportOptions.DEFAULT, env);
            return redis.address();
        }
        final String name = "member.invalid:7000";
        final StorageNode node = new StorageNode(
                NodeConfig.of(name, List.of(NodeDescriptor.of(name))).withPlacement(ring, false),
                new MemoryEngine(env),
                env);
        stops.add(node::close);
        final GrpcNodeServer server =
                GrpcNodeServer.start(node, GrpcNodeServerOptions.builder().build());
        stops.add(() -> server.stop(Duration.ZERO));
        return "127.0.0.1:" + server.port();
    }
}
