package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Power losses under counters and leases. New counters keep coming, and old ones are met again after a restart, so both the filter of names and
 * the lookups ahead of a commit decide. {@code testing/long-suite atomic-crashes} runs it for many kills.
 */
@Tag("slow")
@Tag("full")
@Timeout(value = 120, unit = TimeUnit.MINUTES)
final class AtomicCrashIT {
    private static final int KILLS = Integer.getInteger("quorate.crash.kills", 6);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final int CALLERS = 8;
    private static final int LEASES = 20;
    private static final long PATIENCE_S = 120;

    /** What the callers know of a counter or a lease. */
    private static final class Key {
        private final AtomicLong highest = new AtomicLong();
        private final Set<Long> results = ConcurrentHashMap.newKeySet();
        private final AtomicLong doubtCount = new AtomicLong();
        private final AtomicReference<Lease> holder = new AtomicReference<>();

        /** Takes a count or a token, and the highest that was known before its call. */
        void note(final String name, final long before, final long result) {
            assertTrue(result > before, () -> name + " went from " + before + " to " + result + ", seed " + SEED);
            assertTrue(results.add(result), () -> name + " gave " + result + " twice, seed " + SEED);
            highest.accumulateAndGet(result, Math::max);
        }
    }

    private final Map<String, Key> counters = new ConcurrentHashMap<>();
    private final Map<String, Key> leases = new ConcurrentHashMap<>();
    private final AtomicInteger counterCount = new AtomicInteger(1);
    private final AtomicLong successCount = new AtomicLong();
    private final CountDownLatch stop = new CountDownLatch(1);

    @Test
    void shouldLoseAndRepeatNoChangeWhenThePowerFails(@TempDir final Path temp) throws Exception {
        System.out.println("seed " + SEED);
        OWN_LOG.setLevel(Level.OFF);
        final SeededRandom random = new SeededRandom(SEED);
        final ExecutorService threads = Executors.newCachedThreadPool();
        try (Crashes nodes = new Crashes(temp, new PowerLoss(temp), "always", random.split("crashes"), 0.2);
                QuorateClient one = NodeProcesses.client(nodes.target()).connect();
                QuorateClient other = NodeProcesses.client(nodes.target()).connect()) {
            final List<Future<?>> callers = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                final AtomicKeys keys = (i % 2 == 0 ? one : other).atomic();
                final SeededRandom own = random.split("caller-" + i);
                callers.add(threads.submit(() -> work(keys, own)));
            }
            while (nodes.count() < KILLS && callers.stream().noneMatch(Future::isDone)) {
                final long wanted = successCount.get() + random.between(20, 300);
                assertTrue(
                        Poll.withinSeconds(PATIENCE_S, () -> successCount.get() >= wanted),
                        "the cluster does not work");
                nodes.crash();
            }
            stop.countDown();
            for (final Future<?> caller : callers) {
                caller.get(PATIENCE_S, TimeUnit.SECONDS);
            }
            counters.forEach((name, key) -> checkTotal(one.atomic(), name, key));
            System.out.println(nodes.summary() + "; " + successCount + " changes of " + counters.size()
                    + " counters and " + leases.size() + " leases");
        } finally {
            threads.shutdownNow();
            OWN_LOG.setLevel(null);
        }
    }

    private Void work(final AtomicKeys keys, final SeededRandom random) throws InterruptedException {
        // The pause leaves processor time to the nodes that start.
        while (!stop.await(random.between(0, 40), TimeUnit.MILLISECONDS)) {
            try {
                switch (random.below(8)) {
                    case 0 -> increment(keys, counterCount.getAndIncrement());
                    case 1, 2 -> lock(keys, "lease/" + random.below(LEASES));
                    case 3, 4 -> increment(keys, Math.max(0, counterCount.get() - 1 - random.below(CALLERS)));
                    default -> increment(keys, random.below(counterCount.get()));
                }
            } catch (final QuorateException e) {
                assertTrue(e.retryable() || e instanceof InDoubtException, e::toString);
            }
        }
        return null;
    }

    private void increment(final AtomicKeys keys, final int number) {
        final String name = "counter/" + number;
        final Key key = counters.computeIfAbsent(name, absent -> new Key());
        final long before = key.highest.get();
        try {
            key.note(name, before, keys.increment(name, 1).value().number());
            successCount.incrementAndGet();
        } catch (final InDoubtException e) {
            key.doubtCount.incrementAndGet();
        }
    }

    private void lock(final AtomicKeys keys, final String name) {
        final Key key = leases.computeIfAbsent(name, absent -> new Key());
        final long before = key.highest.get();
        keys.acquire(name, Duration.ofSeconds(2), Duration.ZERO).ifPresent(lease -> {
            try (lease) {
                key.note(name, before, lease.token());
                final Lease other = key.holder.getAndSet(lease);
                assertFalse(other != null && other.isHeld() && lease.isHeld(), name + " has two holders, seed " + SEED);
                successCount.incrementAndGet();
                increment(keys, 0);
            }
        });
    }

    private static void checkTotal(final AtomicKeys keys, final String name, final Key key) {
        final AtomicLong total = new AtomicLong();
        Poll.until(name + " is read", () -> {
            try {
                final AtomicValue value = keys.get(name);
                total.set(value.found() ? value.number() : 0);
                return true;
            } catch (final QuorateException e) {
                return false;
            }
        });
        assertTrue(
                total.get() >= key.highest.get() && total.get() <= key.results.size() + key.doubtCount.get(),
                () -> name + " is " + total + " after " + key.results + ", with " + key.doubtCount + " in doubt, seed "
                        + SEED);
    }
}
