package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Cli;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.OperationKind;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers and their code can do to a client, on every transport. {@code -Dquorate.seed} repeats the choices of a run. */
@Tag("timed")
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class UserCodeIT {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static NodeProcesses nodes;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        System.out.println("UserCodeIT: -Dquorate.seed=" + SEED);
        nodes = NodeProcesses.start(folder, "--warmup=1s");
        nodes.awaitVotes();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @AfterEach
    void stopThreads() {
        mayReturn.complete(null);
        threads.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void shouldEndEveryOtherCallWhenUserCodeMisbehavesOnLoops(final int loops) throws Exception {
        misbehaveEverywhere(() -> direct(loops));
    }

    @Test
    @Tag("full")
    void shouldEndEveryOtherCallWhenUserCodeMisbehavesOverGrpc() throws Exception {
        misbehaveEverywhere(() -> QuorateClient.builder("quorate+grpc://" + nodes.target()));
    }

    @Test
    @Tag("full")
    void shouldEndEveryOtherCallWhenUserCodeMisbehavesInProcess() throws Exception {
        misbehaveEverywhere(() -> QuorateClient.builder("quorate+embedded://"));
    }

    @Test
    @Tag("full")
    void shouldEndEveryOtherCallWhenUserCodeMisbehavesOnRedis() throws Exception {
        final String[] durable = {"--appendonly", "yes", "--appendfsync", "always"};
        try (TestRedis a = TestRedis.start(durable);
                TestRedis b = TestRedis.start(durable);
                TestRedis c = TestRedis.start(durable)) {
            final String target = String.join(",", a.address(), b.address(), c.address());
            assertEquals(0, Cli.run("redis", "init", "--target", target).exitCode());
            misbehaveEverywhere(() -> QuorateClient.builder("quorate+redis://" + target));
        }
    }

    private void misbehaveEverywhere(final Supplier<QuorateClientBuilder> builder) throws Exception {
        try (QuorateClient warming =
                builder.get().requestTimeout(Duration.ofSeconds(30)).connect()) {
            warming.put(
                    "warm",
                    warming.atomic().update("warm", before -> "v").value().text());
        }
        final SplittableRandom seeds = new SplittableRandom(SEED);
        for (final UserCodeRun.Behaviour behaviour : UserCodeRun.Behaviour.values()) {
            final List<Callable<Void>> runs = new ArrayList<>();
            for (final UserCodeRun.Place place : UserCodeRun.Place.values()) {
                final UserCodeRun run = new UserCodeRun(place, behaviour, seeds.nextLong());
                runs.add(() -> {
                    run.run(builder.get(), threads);
                    return null;
                });
            }
            for (final Future<Void> run : threads.invokeAll(runs)) {
                run.get();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"continuation", "atomic continuation", "update function"})
    @Tag("full")
    void shouldServeAndKeepLeasesWhenAnotherLoopIsFree(final String place) {
        try (QuorateClient client = direct(2).connect();
                Lease lease = client.atomic()
                        .acquire(place, Duration.ofMillis(1_500), Duration.ofSeconds(5))
                        .orElseThrow()) {
            blockALoop(code -> switch (place) {
                case "continuation" -> client.async().put("blocks", "v").thenRun(code);
                case "atomic continuation" ->
                    client.atomic().async().put("blocks", "v").thenRun(code);
                default ->
                    client.atomic().async().update(UUID.randomUUID().toString(), before -> {
                        code.run();
                        return "v";
                    });
            });

            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
            for (int i = 0; System.nanoTime() - untilNs < 0; i++) {
                client.put("beside-" + i % 64, "v");
                client.atomic().increment("beside-" + i % 64, 1);
            }

            assertTrue(lease.isHeld());
            assertEquals(1, client.metrics().gauges().stuckThreads());
            assertFalse(client.ringHealth().healthy());
            mayReturn.complete(null);
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the burst only fills the window
    void shouldServeOnAFreeLoopWhenAStuckOneHoldsTheSendWindow() throws Exception {
        try (QuorateClient client =
                direct(2).requestTimeout(Duration.ofSeconds(30)).connect()) {
            final AtomicBoolean hasBlocked = new AtomicBoolean();
            whileNodesPause(() -> IntStream.range(0, 9_000)
                    .forEach(i -> client.async().get("burst-" + i).thenRun(() -> {
                        if (!hasBlocked.getAndSet(true)) {
                            mayReturn.join();
                        }
                    })));
            Poll.until("the loop is stuck", () -> client.metrics().gauges().stuckThreads() == 1);

            assertEquals(
                    "v",
                    client.async()
                            .put("behind", "v")
                            .thenCompose(put -> client.async().get("behind"))
                            .get(5, TimeUnit.SECONDS)
                            .text());
            mayReturn.complete(null);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Tag("full")
    void shouldBoundItsThreadsAndKeepDeadlinesWhenThousandsOfContinuationsBlock(final int loops) throws Exception {
        // With a listener, the answers of blocking calls take the way of user code.
        final ClientListener listener = new ClientListener() {
            @Override
            public void onSuccess(final OperationKind operation, final long latencyNs) {}
        };
        Poll.until("other clients have no spare threads", () -> spareThreads() == 0);
        try (QuorateClient client = direct(loops).listener(listener).connect();
                Lease lease = client.atomic()
                        .acquire("bound-" + loops, Duration.ofSeconds(2), Duration.ofSeconds(5))
                        .orElseThrow()) {
            final List<CompletableFuture<?>> calls = new ArrayList<>();
            whileNodesPause(() -> IntStream.range(0, 2_000)
                    .forEach(i -> calls.add(
                            client.atomic().async().increment("bound", 1).handle((result, error) -> {
                                mayReturn.join();
                                return result;
                            }))));
            Poll.until("the pool is at its limit", () -> spareThreads() >= 64);

            final CallOptions options = CallOptions.DEFAULT.withTimeout(UserCodeRun.TIMEOUT);
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
            while (System.nanoTime() - untilNs < 0) {
                for (final Runnable call : List.<Runnable>of(
                        () -> client.put(new byte[] {'k'}, new byte[] {'v'}, options),
                        () -> client.putAll(Map.of("a", "v", "b", "v"), options)
                                .get("a")
                                .orElseThrow(),
                        () -> client.atomic().with(options).increment("beside", 1),
                        () -> client.atomic().with(options).update("beside", same -> same))) {
                    final Throwable error = CompletableFuture.runAsync(call, threads)
                            .handle((none, fault) -> fault)
                            .get(UserCodeRun.TIMEOUT.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS);
                    assertTrue(error == null || loops == 1, () -> "although a loop is free: " + error);
                }
                assertTrue(spareThreads() <= 128);
            }
            if (loops == 1) {
                lease.lost().get(1, TimeUnit.SECONDS);
            }
            assertEquals(loops > 1, lease.isHeld());

            mayReturn.complete(null);
            calls.forEach(CompletableFuture::join);
        }
    }

    private static long spareThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("quorate-spare"))
                .count();
    }

    @Test
    void shouldConnectWhenAListenerIsSlowForEveryConnection() {
        final ClientListener slow = new ClientListener() {
            @Override
            public void onConnected(final String node) {
                new CompletableFuture<>()
                        .completeOnTimeout(node, 500, TimeUnit.MILLISECONDS)
                        .join();
            }
        };
        try (QuorateClient client = direct(2).listener(slow).connect()) {
            assertNull(client.get("never written").text());
        }
    }

    @Test
    @Tag("full")
    void shouldKeepDeadlinesAndLeasesWhenTheTimerIsBlocked() throws Exception {
        try (QuorateClient client = QuorateClient.connect("quorate+grpc://" + nodes.target());
                Lease lease = client.atomic()
                        .acquire("timer", Duration.ofSeconds(3), Duration.ofSeconds(5))
                        .orElseThrow()) {
            final CallOptions soon = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(20));
            whileNodesPause(() -> block(
                    "quorate-timer",
                    code -> client.async().get(new byte[] {'k'}, soon).whenComplete((result, error) -> code.run())));

            assertThrows(TimeoutException.class, () -> lease.lost().get(3, TimeUnit.SECONDS));

            assertTrue(lease.isHeld());
            mayReturn.complete(null);
        }
    }

    @Test
    void shouldApplyAnUpdateOnceWhenItsFunctionOutlastsAnEviction() {
        try (QuorateClient client =
                direct(2).requestTimeout(Duration.ofSeconds(20)).connect()) {
            final CompletableFuture<Void> hasBegun = new CompletableFuture<>();
            final var slow = CompletableFuture.supplyAsync(
                    () -> client.atomic().update("slow", before -> {
                        hasBegun.complete(null);
                        mayReturn.join();
                        return before == null ? "10" : "twice";
                    }),
                    threads);
            hasBegun.join();
            final var next = client.atomic().async().increment("slow", 1);

            client.atomic().increment("another key", 1);
            mayReturn.complete(null);

            assertEquals(10, slow.join().value().number());
            assertEquals(11, next.join().value().number());
        }
    }

    @Test
    void shouldNeverParkWhenFuturesOfABusyLoopAreCancelled() {
        try (QuorateClient client = direct(1).connect()) {
            blockALoop(code -> client.async().get("blocks").thenRun(code));
            final LongSupplier parks = () -> ManagementFactory.getThreadMXBean()
                    .getThreadInfo(Thread.currentThread().getId())
                    .getWaitedCount();
            final long before = parks.getAsLong();
            for (int i = 0; i < 100; i++) {
                assertTrue(client.async().put("cancelled", "v").cancel(true));
                assertTrue(client.atomic().async().get("cancelled").cancel(true));
            }
            assertEquals(before, parks.getAsLong());
            mayReturn.complete(null);
            assertNull(client.get("cancelled").text());
        }
    }

    @Test
    void shouldReturnEveryResultWhenAPoolCannotReplaceItsWaitingThreads() throws Exception {
        final ForkJoinPool pool = new ForkJoinPool(
                4, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 4, 4, 4, null, 1, TimeUnit.MINUTES);
        try (QuorateClient client =
                direct(1).requestTimeout(Duration.ofSeconds(20)).connect()) {
            final List<Callable<Object>> calls = List.of(
                    () -> client.put("pool", "v"),
                    () -> client.putAll(Map.of("pool", "v")),
                    () -> client.atomic().increment("pool", 1),
                    () -> client.atomic().async().increment("pool", 1).join());
            final List<Future<Object>> results = new ArrayList<>();
            whileNodesPause(() -> {
                for (int i = 0; i < 100; i++) {
                    calls.forEach(call -> results.add(pool.submit(call)));
                }
                Poll.until("the threads wait", () -> client.metrics().gauges().inFlight() >= 4);
            });
            for (final Future<Object> result : results) {
                result.get();
            }
            assertEquals(200, client.atomic().get("pool").number());
        } finally {
            pool.shutdownNow();
        }
    }

    private void blockALoop(final Function<Runnable, CompletableFuture<?>> call) {
        block("quorate-direct", call);
    }

    /** Repeats a call until its code happens to run on such a thread. */
    private void block(final String threadName, final Function<Runnable, CompletableFuture<?>> call) {
        final CompletableFuture<Void> isBlocked = new CompletableFuture<>();
        Poll.until(threadName + " is blocked", () -> {
            final CompletableFuture<?> end = call.apply(() -> {
                if (Thread.currentThread().getName().startsWith(threadName) && isBlocked.complete(null)) {
                    mayReturn.join();
                }
            });
            CompletableFuture.anyOf(isBlocked, end).exceptionally(error -> null).join();
            return isBlocked.isDone();
        });
    }

    private static void whileNodesPause(final Runnable action) throws Exception {
        nodes.signalAll("STOP");
        try {
            action.run();
        } finally {
            nodes.signalAll("CONT");
        }
    }

    private static QuorateClientBuilder direct(final int loops) {
        return QuorateClient.builder("quorate://" + nodes.target())
                .transport(DirectTransport.create(
                        DirectTransportOptions.builder().eventLoopThreads(loops).build()));
    }
}
