package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.check.Lifetimes;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * What the checks of locks and of rate limits share: one operation creates a key, which then lives for a TTL.
 *
 * <p>The key surely lives from that operation's end until the shortest lifetime after its start. It is surely gone the longest lifetime after its
 * end. A pause of the generator only widens an operation, and so only makes the check know less.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Units.</b> Nanoseconds since the check's creation, so 0 is no time. <b>Allocation.</b> Only for violations.
 *
 * <p><b>Guarantee.</b> No false alarms, as long as nobody else uses these keys.
 */
public abstract sealed class ExpiringCheck implements OperationCheck permits LockCheck, LimitCheck {
    /** The most memory that a key takes. */
    public static final int BYTES_PER_KEY = 5 * Long.BYTES + Integer.BYTES;

    private static final int MONITORS = 256;

    final CounterFindings findings;
    final long shortestLifeNs;
    final LongAdder answered = new LongAdder();

    // For each key, guarded by its monitor: the time in which it surely lives.
    final long[] aliveFrom;
    final long[] aliveUntil;

    private final OperationType type;
    private final long originNs;
    private final long longestLifeNs;
    private final Object[] monitors = new Object[MONITORS];
    private final long[] lastCreated;

    /** Operations without an answer. One that has failed may create the key at any time. */
    private final int[] open;

    ExpiringCheck(
            final OperationType type,
            final Workload workload,
            final Consumer<CounterViolation> sink,
            final long nowNs) {
        this.type = type;
        this.findings = new CounterFindings(key -> workload.keyOf(type, key), sink, nowNs);
        this.originNs = nowNs - 1;
        this.shortestLifeNs = Lifetimes.shortestNs(workload.windowMs());
        this.longestLifeNs = Lifetimes.longestNs(workload.windowMs());
        this.aliveFrom = new long[workload.keyCount()];
        this.aliveUntil = new long[workload.keyCount()];
        this.lastCreated = new long[workload.keyCount()];
        this.open = new int[workload.keyCount()];
        Arrays.setAll(monitors, i -> new Object());
    }

    /** {@return those that a workload needs} */
    public static List<ExpiringCheck> of(
            final Workload workload, final Consumer<CounterViolation> sink, final long nowNs) {
        final List<ExpiringCheck> checks = new ArrayList<>();
        if (workload.mix().includes(OperationType.LOCK)) {
            checks.add(new LockCheck(workload, sink, nowNs));
        }
        if (workload.mix().includes(OperationType.LIMIT)) {
            checks.add(new LimitCheck(workload, sink, nowNs));
        }
        return checks;
    }

    /** {@return its name in text and in {@code run.json}} */
    public final String name() {
        return type.label() + "s";
    }

    /** {@return what it has found} */
    public final CounterFindings findings() {
        return findings;
    }

    /** {@return what it has seen, by names that can follow a number} */
    public abstract Map<String, Long> counts();

    /** {@return what it could not tell} */
    public final List<Gap> gaps() {
        final List<Gap> gaps = new ArrayList<>(ownGaps());
        final long inDoubt = Arrays.stream(open).filter(count -> count > 0).count();
        if (inDoubt > 0) {
            gaps.add(new Gap("the expiry of " + name(), "a failed request may create them at any time", inDoubt));
        }
        return gaps;
    }

    abstract List<Gap> ownGaps();

    /** {@return the check of a whole load} */
    public final OperationCheck beside(final OperationCheck others) {
        return new MixedCheck(EnumSet.of(type), this, others);
    }

    /** Returns the time. */
    @Override
    public final long begin(final PlannedOperation operation, final long nowNs) {
        if (operation.action() == type) {
            synchronized (monitorOf(operation.keyIndex())) {
                open[operation.keyIndex()]++;
            }
        }
        return timeOf(nowNs);
    }

    @Override
    public final void onEnd(
            final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (operation.action() == type && (outcome.isSuccess() || outcome == Outcome.NOT_SENT)) {
            synchronized (monitorOf(operation.keyIndex())) {
                open[operation.keyIndex()]--;
            }
        }
    }

    final Object monitorOf(final int key) {
        return monitors[key % MONITORS];
    }

    final long timeOf(final long nowNs) {
        return nowNs - originNs;
    }

    final void onCreated(final int key, final long ended) {
        lastCreated[key] = Math.max(lastCreated[key], ended);
    }

    /** An operation has met the key. Before this load has created it, it may have another's TTL. */
    final void onMet(final int key, final long number, final long began, final long nowNs) {
        if (open[key] == 1 && lastCreated[key] != 0 && began - lastCreated[key] > longestLifeNs) {
            findings.add(CounterViolation.Kind.UNEXPIRED, key, number, "its TTL had ended long before", nowNs);
        }
    }
}
