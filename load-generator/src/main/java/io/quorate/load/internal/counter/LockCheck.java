package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Finds a lock that has two holders.
 *
 * <p>A winner that frees its lock at once holds it for no time that the generator could prove. So a few keep theirs until it
 * expires, as long jobs do. They are spread evenly over time, so that some hold a lock during any failover.
 */
final class LockCheck extends ExpiringCheck {
    private static final int MAX_KEPT = 100;
    private static final int KEYS_PER_KEPT = 10;

    /** With hot keys, even a few kept locks could turn most tries away. No more is kept while they stop one in so many. */
    private static final int TRIES_PER_BLOCKED = 5;

    private final long keepEveryNs;
    private final AtomicLong nextKept;
    private final LongAdder taken = new LongAdder();
    private final LongAdder kept = new LongAdder();
    private final LongAdder metKept = new LongAdder();

    LockCheck(final Workload workload, final Consumer<CounterViolation> sink, final long nowNs) {
        super(OperationType.LOCK, workload, sink, nowNs);
        final int atOnce = Math.min(MAX_KEPT, workload.keyCount() / KEYS_PER_KEPT);
        this.keepEveryNs = TimeUnit.MILLISECONDS.toNanos(workload.windowMs()) / Math.max(1, atOnce);
        this.nextKept = new AtomicLong(atOnce == 0 ? Long.MAX_VALUE : 0);
    }

    @Override
    public boolean onLock(
            final PlannedOperation operation, final long began, final boolean isAcquired, final long nowNs) {
        final int key = operation.keyIndex();
        final long ended = timeOf(nowNs);
        answered.increment();
        synchronized (monitorOf(key)) {
            final boolean isHeld = Math.max(ended, aliveFrom[key]) < Math.min(began + shortestLifeNs, aliveUntil[key]);
            metKept.add(isHeld ? 1 : 0);
            if (!isAcquired) {
                taken.increment();
                onMet(key, 0, began, nowNs);
                return false;
            }
            onCreated(key, ended);
            if (isHeld) {
                findings.markUndone(key);
                findings.add(
                        CounterViolation.Kind.TWO_HOLDERS,
                        key,
                        1,
                        "another owner held it for " + TimeUnit.NANOSECONDS.toMillis(aliveUntil[key] - ended)
                                + " ms more",
                        nowNs);
            }
            if (isHeld || !takesTurnToKeep(ended)) {
                return true;
            }
            kept.increment();
            aliveFrom[key] = ended;
            aliveUntil[key] = began + shortestLifeNs;
            return false;
        }
    }

    private boolean takesTurnToKeep(final long time) {
        final long due = nextKept.get();
        return time >= due
                && nextKept.compareAndSet(due, time + keepEveryNs)
                && TRIES_PER_BLOCKED * metKept.sum() < answered.sum();
    }

    @Override
    public Map<String, Long> counts() {
        final Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("won", answered.sum() - taken.sum());
        counts.put("refused", taken.sum());
        counts.put("kept", kept.sum());
        counts.put("judged", metKept.sum());
        return counts;
    }

    @Override
    List<Gap> ownGaps() {
        return metKept.sum() > 0
                ? List.of()
                : List.of(new Gap(
                        "second holders of locks",
                        "no try met a kept lock; use at least " + KEYS_PER_KEPT + " keys, and more tries for each"));
    }
}
