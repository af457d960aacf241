package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.check.History;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** Clients of several releases that read, write and delete the same few keys, beside many keys that are written once. One history has it all. */
final class MixedLoad implements AutoCloseable {

    private static final long PATIENCE_S = 120;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONNECT_ATTEMPTS = 3;
    private static final int LOADED_KEYS = 300;
    private static final int DELETED_ONE_IN = 10;
    private static final int SUCCESSES_PER_STEP = 50;
    private static final int LONGEST_THINK_MS = 20;
    private static final List<Kind> KINDS = List.of(Kind.GET, Kind.GET, Kind.GET, Kind.PUT, Kind.PUT, Kind.DELETE);

    /** The clients move on to a new key after so many operations, so that each step of a test leaves keys that nobody overwrites. */
    private static final int OPERATIONS_PER_KEY = 30;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final History history = new History();
    private final List<ReleasedClient> clients = new ArrayList<>();
    private final List<FutureTask<Boolean>> callers = new ArrayList<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicInteger operations = new AtomicInteger();
    private final AtomicIntegerArray successes;

    /** Connects the client of each jar. */
    MixedLoad(final List<Path> jars, final String target, final boolean onRedis)
            throws IOException, ReflectiveOperationException {
        System.out.println("-Dseed=" + seed);
        this.successes = new AtomicIntegerArray(jars.size());
        for (final Path jar : jars) {
            clients.add(connect(jar, target, onRedis));
        }
    }

    /** A release has its own deadline for connecting, and on a busy machine it can spend all of it on loading classes. */
    private static ReleasedClient connect(final Path jar, final String target, final boolean onRedis)
            throws IOException, ReflectiveOperationException {
        for (int attempt = 1; ; attempt++) {
            try {
                return ReleasedClient.connect(jar, target, onRedis, TIMEOUT);
            } catch (final IOException e) {
                if (attempt == CONNECT_ATTEMPTS) {
                    throw e;
                }
                System.out.println(e.getMessage());
            }
        }
    }

    /** Loads the keys with the first client, and then lets all clients work. */
    void start() {
        for (int i = 0; i < LOADED_KEYS; i++) {
            succeed(0, Kind.PUT, "loaded-" + i);
            if (i % DELETED_ONE_IN == 0) {
                succeed(0, Kind.DELETE, "loaded-" + i);
            }
        }
        for (int i = 0; i < clients.size(); i++) {
            final int number = i;
            callers.add(new FutureTask<>(() -> work(number)));
            new Thread(callers.get(i), "caller-" + i).start();
        }
    }

    private boolean work(final int number) throws InterruptedException {
        final SplittableRandom random = new SplittableRandom(seed + number);
        while (!stop.await(random.nextInt(LONGEST_THINK_MS), TimeUnit.MILLISECONDS)) {
            final String key = random.nextBoolean() ? "lasting" : "passing-" + operations.get() / OPERATIONS_PER_KEY;
            if (call(number, KINDS.get(random.nextInt(KINDS.size())), key) == End.OK) {
                successes.incrementAndGet(number);
            }
        }
        return true;
    }

    private End call(final int number, final Kind kind, final String key) {
        final String value = "value-" + operations.incrementAndGet();
        final Operation operation = clients.get(number).call(number, kind, key, kind == Kind.PUT ? value : null);
        history.add(operation);
        return operation.end();
    }

    private void succeed(final int number, final Kind kind, final String key) {
        assertEquals(End.OK, call(number, kind, key), clients.get(number)::lastError);
    }

    /** Waits until every client reaches every node, and has then completed some more operations. */
    void awaitProgress() throws InterruptedException {
        assertTrue(
                Poll.withinSeconds(PATIENCE_S, () -> clients.stream().allMatch(ReleasedClient::reachesAllNodes)),
                this::lastErrors);
        final int[] before =
                IntStream.range(0, clients.size()).map(successes::get).toArray();
        assertTrue(
                Poll.withinSeconds(PATIENCE_S, () -> IntStream.range(0, before.length)
                        .allMatch(i -> successes.get(i) >= before[i] + SUCCESSES_PER_STEP)),
                this::lastErrors);
    }

    /** Ends the load, reads every key once more, and checks that the whole history is linearizable: so nothing was lost, and nothing came back. */
    void finish() throws InterruptedException, ExecutionException, TimeoutException {
        stop.countDown();
        for (final FutureTask<Boolean> caller : callers) {
            caller.get(PATIENCE_S, TimeUnit.SECONDS);
        }
        int turn = 0;
        for (final String key : history.byKey().keySet()) {
            succeed(turn++ % clients.size(), Kind.GET, key);
        }
        final long failedCount = history.operations().stream()
                .filter(operation -> operation.end() != End.OK)
                .count();
        System.out.println(history.operations().size() + " operations, " + failedCount + " failed " + lastErrors());
        assertEquals(List.of(), history.checkLinearizable(), "seed " + seed);
    }

    private String lastErrors() {
        return clients.stream().map(ReleasedClient::lastError).toList().toString();
    }

    @Override
    public void close() {
        stop.countDown();
        clients.forEach(ReleasedClient::close);
    }
}
