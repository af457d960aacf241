package io.quorate.comparison.internal.jobs;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Instances that share popular keys. A wrong answer fails the measurement. */
final class Fleet implements AutoCloseable {
    private static final int ROWS = 1_000;
    private static final int USERS = 100_000;
    private static final int CALLS_PER_WRITE = 1_000;
    private static final long HOLD_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Instance> instances;
    private final AtomicInteger holders = new AtomicInteger();
    private int measurements;

    /** Writes the rows, and owns the instances. */
    Fleet(final List<Instance> instances) throws InterruptedException {
        this.instances = instances;
        Lanes.forEach(ROWS, number -> {
            final Instance writer = instances.get(number % instances.size());
            writer.remote().put().accept("row/" + number, JobInputs.VALUE);
            writer.cached().put().accept("row/" + number, JobInputs.VALUE);
        });
    }

    /** Spreads the threads over the instances. */
    TimedRate measure(final FleetJob job, final int threads, final Duration length) throws InterruptedException {
        // No measurement inherits the used-up windows of another.
        final String users = "user/" + measurements++ + "/";
        final List<Runnable> calls =
                instances.stream().map(instance -> callOf(job, instance, users)).toList();
        return TimedRate.of(
                threads, length, lane -> calls.get(lane % calls.size()).run());
    }

    private Runnable callOf(final FleetJob job, final Instance instance, final String users) {
        return switch (job) {
            case READ -> readsOf(instance.remote());
            case CACHED_READ -> readsOf(instance.cached());
            case COUNTER -> () -> instance.increment("counter");
            case LIMITS_BY_INCREMENT -> () -> instance.allowsByIncrement(users + popular(USERS));
            case LIMITS_BY_LIMITER -> () -> instance.allowsByLimiter(users + popular(USERS));
            case FLOODED_LIMITER -> () -> instance.allowsByLimiter(users);
            case FAIR_LOCK -> () -> instance.withFairLock("lock", this::hold);
        };
    }

    private static Runnable readsOf(final Instance.Rows rows) {
        return () -> {
            final String key = "row/" + popular(ROWS);
            if (ThreadLocalRandom.current().nextInt(CALLS_PER_WRITE) == 0) {
                rows.put().accept(key, JobInputs.VALUE);
            } else if (!JobInputs.VALUE.equals(rows.get().apply(key))) {
                throw new IllegalStateException("a get has not found the value of " + key);
            }
        };
    }

    /** Close to Zipf's law: each doubling of the rank gets the same share of the calls. */
    private static int popular(final int count) {
        return (int) Math.pow(count, ThreadLocalRandom.current().nextDouble()) - 1;
    }

    private void hold() {
        final boolean isAlone = holders.incrementAndGet() == 1;
        final long endNs = System.nanoTime() + HOLD_NS;
        while (endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        holders.decrementAndGet();
        if (!isAlone) {
            throw new IllegalStateException("the lock has had two holders");
        }
    }

    @Override
    public void close() {
        instances.forEach(Instance::close);
    }
}
