package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients with default options, and real servers that are healthy apart from one pause. */
@Tag("loops")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class PauseAndBurstIT {

    private static final int THREADS = 200;
    private static final long HALF_THE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};

    private static NodeProcesses nodes;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        nodes = NodeProcesses.start(folder, "--warmup=1s");
        nodes.awaitVotes();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate://", "quorate+grpc://"})
    void shouldFailNoCallWhenAllNodesPauseForHalfTheTimeout(final String scheme) throws Throwable {
        callDuringPause(scheme + nodes.target(), () -> nodes.signalAll("STOP"), () -> nodes.signalAll("CONT"));
    }

    @Test
    void shouldFailNoCallWhenAllRedisServersPauseForHalfTheTimeout() throws Throwable {
        try (TestRedis a = TestRedis.start(DURABLE);
                TestRedis b = TestRedis.start(DURABLE);
                TestRedis c = TestRedis.start(DURABLE)) {
            final List<TestRedis> servers = List.of(a, b, c);
            final String target = String.join(",", a.address(), b.address(), c.address());
            assertEquals(0, Cli.run("redis", "init", "--target", target).exitCode());

            callDuringPause(
                    "quorate+redis://" + target,
                    () -> servers.forEach(TestRedis::pause),
                    () -> servers.forEach(TestRedis::resume));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate://", "quorate+grpc://"})
    void shouldLeaveNoPutInDoubtWhenVeryManyStartAtOnce(final String scheme) {
        try (QuorateClient client = QuorateClient.connect(scheme + nodes.target())) {
            // A client that lacks CPU leaves writes in doubt, as docs/overload.md says. Beside three nodes and the
            // compilers, a cold one does.
            for (int round = 0; round < 100; round++) {
                assertEquals(500, putAtOnce(client, "warm-up-", 500));
            }

            final long succeeded = putAtOnce(client, "burst-", 100_000);

            assertTrue(succeeded >= 1_024, "succeeded: " + succeeded);
        }
    }

    /** Returns how many have succeeded. It keeps no exceptions, since the collector would pause the client to copy them. */
    private static long putAtOnce(final QuorateClient client, final String prefix, final int count) {
        final List<CompletableFuture<Boolean>> puts = IntStream.range(0, count)
                .mapToObj(i -> client.async().put(prefix + i, "v").handle((result, failure) -> {
                    if (failure != null) {
                        assertEquals(Outcome.NOT_APPLIED, ((QuorateException) failure).outcome(), failure::getMessage);
                    }
                    return failure == null;
                }))
                .toList();
        return puts.stream().filter(CompletableFuture::join).count();
    }

    private static void callDuringPause(final String url, final Executable pause, final Executable resume)
            throws Throwable {
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (QuorateClient client = QuorateClient.connect(url)) {
            client.put("first", "v");
            final List<Future<?>> calls = new ArrayList<>();
            pause.execute();
            try {
                final long pausedNs = System.nanoTime();
                for (int i = 0; i < THREADS; i++) {
                    final String key = "k" + i;
                    calls.add(
                            i % 2 == 0
                                    ? threads.submit(() -> client.put(key, "v"))
                                    : threads.submit(() -> client.get(key)));
                }
                assertTrue(Poll.withinSeconds(10, () -> System.nanoTime() - pausedNs >= HALF_THE_TIMEOUT_NS));
            } finally {
                resume.execute();
            }

            for (final Future<?> call : calls) {
                call.get(1, TimeUnit.MINUTES);
            }
            assertEquals(0, client.metrics().value(Counter.RETRIES));
        } finally {
            threads.shutdownNow();
        }
    }
}
