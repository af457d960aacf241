package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.testkit.check.AtomicChecker;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.check.AtomicOperation.End;
import io.quorate.testkit.check.AtomicOperation.Kind;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Callers that compete for atomic keys until they are judged: one counter, names that all of them claim at the same time,
 * and a few registers with conditions, deletes and expiry. Each caller has a thread.
 */
final class AtomicLoad implements AutoCloseable {

    private static final String COUNTER = "counter";
    private static final String CLAIM = "claim-";
    private static final int CALLERS_PER_CLIENT = 3;
    private static final int REGISTERS = 3;
    private static final long MEAN_THINK_NS = 40_000_000;
    private static final long NS_PER_CLAIM = 400_000_000;
    private static final long PATIENCE_S = 120;

    /** All processes share this machine's clock, so only rounding is early. A busy machine makes everything late. */
    private static final AtomicChecker.Expiry EXPIRY =
            new AtomicChecker.Expiry(20_000_000, TimeUnit.SECONDS.toNanos(60));

    private final List<AtomicKeys> keysOfClients;
    private final long seed;
    private final long startNs = System.nanoTime();
    private final Queue<AtomicOperation> history = new ConcurrentLinkedQueue<>();
    private final Map<String, Version> lastSeen = new ConcurrentHashMap<>();
    private final Map<AtomicKeys, CallTally> tallies = new ConcurrentHashMap<>();
    private final AtomicLong valueCount = new AtomicLong();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> callers = new ArrayList<>();
    private volatile CallOptions options = CallOptions.DEFAULT;

    /** Starts the callers. The clients stay open. */
    AtomicLoad(final List<QuorateClient> clients, final long seed) {
        this.keysOfClients = clients.stream().map(QuorateClient::atomic).toList();
        keysOfClients.forEach(keys -> tallies.put(keys, new CallTally()));
        this.seed = seed;
        System.out.println("seed " + seed);
        for (int i = 0; i < clients.size() * CALLERS_PER_CLIENT; i++) {
            final AtomicKeys keys = keysOfClients.get(i % clients.size());
            final SeededRandom random = new SeededRandom(seed).split("caller-" + i);
            callers.add(threads.submit(() -> work(keys, random)));
        }
    }

    /** For the calls that start from now on. */
    void use(final CallOptions newOptions) {
        options = newOptions;
    }

    /** Lets the callers work for a time. */
    void runFor(final Duration time) throws InterruptedException {
        assertFalse(stop.await(time.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Waits until some more operations have had a result. */
    void awaitProgress() throws InterruptedException {
        final long enough = resultCount() + 50L;
        assertTrue(Poll.withinSeconds(PATIENCE_S, () -> resultCount() >= enough), "the callers do not go on");
    }

    private int resultCount() {
        return tallies.values().stream().mapToInt(CallTally::successes).sum();
    }

    CallTally tally(final int client) {
        return tallies.get(keysOfClients.get(client));
    }

    private Void work(final AtomicKeys keys, final SeededRandom random) throws InterruptedException {
        while (!stop.await(random.exponential(MEAN_THINK_NS), TimeUnit.NANOSECONDS)) {
            final String register = "register-" + random.below(REGISTERS);
            final long ttlMs = random.below(3) == 0 ? random.between(1, 500) : 0;
            final Version expected = lastSeen.get(register);
            switch (random.below(13)) {
                case 10, 11, 12 -> call(keys, "register-" + (1 + random.below(REGISTERS - 1)), Kind.SET, null, ttlMs);
                case 0, 1, 2 -> call(keys, COUNTER, Kind.INCREMENT, null, 0);
                case 3, 4 ->
                    call(keys, CLAIM + (System.nanoTime() - startNs) / NS_PER_CLAIM, Kind.PUT_IF_ABSENT, null, 0);
                case 5 -> call(keys, random.below(2) == 0 ? COUNTER : register, Kind.GET, null, 0);
                case 6 -> call(keys, register, random.below(2) == 0 ? Kind.PUT : Kind.PUT_IF_ABSENT, null, ttlMs);
                case 7 -> call(keys, register, expected == null ? Kind.DELETE : Kind.DELETE_IF, expected, 0);
                default ->
                    call(
                            keys,
                            register,
                            expected == null ? Kind.GET : Kind.REPLACE,
                            expected,
                            expected == null ? 0 : ttlMs);
            }
        }
        return null;
    }

    private AtomicOperation call(
            final AtomicKeys keys, final String key, final Kind kind, final Version expected, final long ttlMs) {
        final boolean writes =
                kind == Kind.PUT || kind == Kind.SET || kind == Kind.PUT_IF_ABSENT || kind == Kind.REPLACE;
        final String value = writes ? "value-" + valueCount.incrementAndGet() : null;
        final AtomicKeys view = (ttlMs == 0 ? keys : keys.withTtl(Duration.ofMillis(ttlMs))).with(options);
        final long invokedNs = System.nanoTime() - startNs;
        AtomicResult result = new AtomicResult(false, AtomicValue.ABSENT, AtomicValue.ABSENT);
        End end;
        try {
            result = switch (kind) {
                case GET -> unchanged(view.get(key));
                case PUT -> view.put(key, value);
                case SET ->
                    new AtomicResult(
                            true,
                            new AtomicValue(value.getBytes(StandardCharsets.UTF_8), view.set(key, value), null),
                            AtomicValue.ABSENT);
                case PUT_IF_ABSENT -> view.putIfAbsent(key, value);
                case REPLACE -> view.replace(key, value, expected);
                case DELETE -> view.delete(key);
                case DELETE_IF -> view.delete(key, expected);
                case INCREMENT -> view.increment(key, 1);
            };
            end = result.applied() ? End.APPLIED : End.UNCHANGED;
            tallies.get(keys).succeeded();
        } catch (final InDoubtException doubt) {
            // A rival's set or an expiry causes that doubt in a healthy cluster too.
            if (!doubt.getMessage().contains(" was overtaken by ")) {
                tallies.get(keys).failed(doubt);
            }
            end = settle(keys, key, doubt);
        } catch (final QuorateException e) {
            tallies.get(keys).failed(e);
            assertEquals(Outcome.NOT_APPLIED, e.outcome(), e::toString);
            assertTrue(e.retryable(), e::toString);
            end = End.NOT_APPLIED;
        }
        final AtomicOperation operation = new AtomicOperation(
                key,
                kind,
                value,
                expected,
                TimeUnit.MILLISECONDS.toNanos(ttlMs),
                invokedNs,
                System.nanoTime() - startNs,
                end,
                seen(result.previous()),
                seen(result.value()));
        history.add(operation);
        if (result.value().found() && !key.startsWith(CLAIM)) {
            lastSeen.put(key, result.value().version());
        }
        return operation;
    }

    private static End settle(final AtomicKeys keys, final String key, final InDoubtException doubt) {
        try {
            return switch (keys.fateOf(key, doubt.attempts())) {
                case APPLIED -> End.SETTLED_AS_APPLIED;
                case NOT_APPLIED -> End.NOT_APPLIED;
                case UNKNOWN -> End.IN_DOUBT;
            };
        } catch (final QuorateException e) {
            return End.IN_DOUBT;
        }
    }

    private static AtomicResult unchanged(final AtomicValue value) {
        return new AtomicResult(false, value, value);
    }

    private static AtomicOperation.Seen seen(final AtomicValue value) {
        return value.found() ? new AtomicOperation.Seen(value.text(), value.version()) : null;
    }

    /** Ends the callers, reads every key once more, exports the history to {@code target/histories}, and checks the export. */
    void judge(final String name) throws Exception {
        stop.countDown();
        for (final Future<?> caller : callers) {
            caller.get(PATIENCE_S, TimeUnit.SECONDS);
        }
        final AtomicKeys keys = keysOfClients.get(0);
        for (final String key :
                history.stream().map(AtomicOperation::key).distinct().toList()) {
            assertTrue(
                    Poll.withinSeconds(
                            PATIENCE_S, () -> call(keys, key, Kind.GET, null, 0).hasResult()),
                    key + " cannot be read");
        }
        final List<AtomicOperation> exported = export(name);
        final Map<String, List<AtomicOperation>> byKey =
                exported.stream().collect(Collectors.groupingBy(AtomicOperation::key));
        System.out.println(exported.size() + " operations: "
                + exported.stream()
                        .collect(Collectors.groupingBy(AtomicOperation::end, TreeMap::new, Collectors.counting())));

        assertEquals(List.of(), AtomicChecker.check(exported, EXPIRY), "seed " + seed);
        judgeCounter(byKey.get(COUNTER));
        byKey.keySet().removeIf(key -> !key.startsWith(CLAIM));
        judgeClaims(byKey.values());
    }

    private List<AtomicOperation> export(final String name) throws IOException {
        final Gson gson = new Gson();
        final Path file =
                Files.createDirectories(Path.of("target", "histories")).resolve(name + "-" + seed + ".jsonl");
        Files.write(file, history.stream().map(gson::toJson).toList());
        return Files.readAllLines(file).stream()
                .map(line -> gson.fromJson(line, AtomicOperation.class))
                .toList();
    }

    private static void judgeCounter(final List<AtomicOperation> operations) {
        final long applied = count(operations, End.APPLIED) + count(operations, End.SETTLED_AS_APPLIED);
        final long inDoubt = count(operations, End.IN_DOUBT);
        final long total =
                Long.parseLong(operations.get(operations.size() - 1).after().value());
        System.out.println("counter " + total + ": " + applied + " increments applied, " + inDoubt + " in doubt");
        assertTrue(applied > 0 && total >= applied && total <= applied + inDoubt);
    }

    private static void judgeClaims(final Collection<List<AtomicOperation>> claims) {
        int contested = 0;
        for (final List<AtomicOperation> claim : claims) {
            final AtomicOperation.Seen last = claim.get(claim.size() - 1).after();
            final List<String> winners = claim.stream()
                    .filter(one -> one.end() == End.APPLIED
                            || one.end() == End.SETTLED_AS_APPLIED
                            || (one.end() == End.IN_DOUBT
                                    && last != null
                                    && last.value().equals(one.written())))
                    .map(AtomicOperation::written)
                    .toList();
            assertEquals(last == null ? List.of() : List.of(last.value()), winners, claim::toString);
            contested += last != null && claim.size() > 2 ? 1 : 0;
        }
        System.out.println(contested + " contested claims, each with one winner");
        assertTrue(contested > 0);
    }

    private static long count(final List<AtomicOperation> operations, final End end) {
        return operations.stream().filter(one -> one.end() == end).count();
    }

    @Override
    public void close() {
        stop.countDown();
        threads.shutdownNow();
    }
}
