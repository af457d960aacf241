package io.quorate.load.internal.counter;

import io.quorate.load.internal.counter.CounterViolation.Kind;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Knows the highest number that each counter of a load has shown. A compare-and-set expects that number, and every result
 * is checked against it, in constant time.
 *
 * <p>Each change adds 1. So on a linearizable counter, a change returns more than was known when it began, no two changes
 * return the same, and the counter grows by the changes applied, plus at most those in doubt. Growth counts from the
 * load's lowest change: until then, what an earlier run has left in doubt may still take effect.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None per operation, except for violations.
 *
 * <p><b>Guarantee.</b> No false alarms, as long as nobody else changes these counters. A repeated number may be missed if
 * many other changes end in between.
 */
public final class Counters implements OperationCheck {

    /** The memory that each key takes. */
    public static final int BYTES_PER_KEY = 4 * Long.BYTES;

    private static final int RECENT_CHANGES = 1 << 20;

    /** Odd, so that the numbers of different keys begin at different places among the recent changes. */
    private static final int KEY_SPREAD = 0x9E3779B9;

    private static final long NO_CHANGE = Long.MAX_VALUE;

    private final CounterFindings findings;
    private final AtomicLongArray known;
    private final AtomicLongArray lowestChange;
    private final AtomicLongArray applied;

    /** The changes that were sent, without those that are known to have had no effect. */
    private final AtomicLongArray possible;

    private final AtomicLongArray recentChanges = new AtomicLongArray(RECENT_CHANGES);

    /**
     * Creates counters that are taken to be 0.
     *
     * @param findings takes the violations
     */
    public Counters(final int keyCount, final CounterFindings findings) {
        this.findings = findings;
        this.known = new AtomicLongArray(keyCount);
        this.lowestChange = new AtomicLongArray(keyCount);
        this.applied = new AtomicLongArray(keyCount);
        this.possible = new AtomicLongArray(keyCount);
        for (int key = 0; key < keyCount; key++) {
            lowestChange.setPlain(key, NO_CHANGE);
        }
    }

    /**
     * Returns the check of a whole load.
     *
     * @param plain the check of the operations on plain keys
     * @return a check that passes those on, and all others to these counters
     */
    public OperationCheck beside(final OperationCheck plain) {
        return new MixedCheck(EnumSet.of(OperationType.CAS, OperationType.INCREMENT), this, plain);
    }

    /** Returns the number that is known before the change is sent. */
    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        return beginChange(operation.keyIndex());
    }

    @Override
    public void onCounter(
            final PlannedOperation operation,
            final long token,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        onResult(operation.type(), operation.keyIndex(), token, number, isChanged, nowNs);
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (!outcome.isSuccess()) {
            onFailure(operation.keyIndex(), outcome);
        }
    }

    long beginChange(final int key) {
        possible.incrementAndGet(key);
        return known.get(key);
    }

    void onFailure(final int key, final Outcome outcome) {
        if (outcome == Outcome.NOT_SENT || outcome == Outcome.REFUSED) {
            possible.decrementAndGet(key);
        }
    }

    void onResult(
            final OperationType type,
            final int key,
            final long before,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        if (isChanged) {
            applied.incrementAndGet(key);
            lowestChange.accumulateAndGet(key, number, Math::min);
        } else {
            possible.decrementAndGet(key);
        }
        final boolean isRepeated = isChanged && isRepeated(key, number);
        if (number < (isChanged ? before + 1 : before)) {
            goBack(key, before, number, nowNs);
            return;
        }
        known.accumulateAndGet(key, number, Math::max);
        if (isRepeated) {
            findings.add(Kind.REPEATED, key, number, "another change has returned the same", nowNs);
        } else if (type == OperationType.CAS && (isChanged ? number != before + 1 : number == before)) {
            final String result = isChanged ? "won" : "lost";
            findings.add(
                    Kind.CONDITION, key, number, "a compare-and-set that expected " + before + " has " + result, nowNs);
        }
    }

    private boolean isRepeated(final int key, final long number) {
        final long change = ((key + 1L) << Integer.SIZE) | Integer.toUnsignedLong((int) number);
        return recentChanges.getAndSet((key * KEY_SPREAD + (int) number) & (RECENT_CHANGES - 1), change) == change;
    }

    /** The highest number that a counter has shown. */
    long known(final int key) {
        return known.get(key);
    }

    /** Takes the result of a read during the load. One that is not atomic tells nothing about later reads. */
    void onRacingRead(final int key, final long before, final long number, final boolean isAtomic, final long nowNs) {
        if (number < before) {
            goBack(key, before, number, nowNs);
        } else if (isAtomic) {
            known.accumulateAndGet(key, number, Math::max);
        }
    }

    /** Takes the result of a read, while no change is being sent. */
    void onRead(final int key, final long number, final long nowNs) {
        final long before = known.get(key);
        if (number < before) {
            goBack(key, before, number, nowNs);
        } else {
            known.set(key, number);
        }
    }

    /** The load continues from the lower number. Otherwise no compare-and-set would win again. */
    private void goBack(final int key, final long before, final long number, final long nowNs) {
        known.set(key, number);
        findings.markUndone(key);
        findings.add(Kind.BACKWARDS, key, number, "it had reached " + before + " before the operation began", nowNs);
    }

    /**
     * Says whether the load may have changed a counter.
     *
     * @param key index of the key
     * @return true if a change of it was applied or is in doubt
     */
    public boolean isUsed(final int key) {
        return possible.get(key) > 0;
    }

    /**
     * Compares each counter's growth with its changes. Call it once, after the load and the last reads.
     *
     * @return the changes of all counters
     */
    public Changes judgeTotals(final long nowNs) {
        long allApplied = 0;
        long allInDoubt = 0;
        for (int key = 0; key < known.length(); key++) {
            final long least = applied.get(key);
            final long inDoubt = possible.get(key) - least;
            allApplied += least;
            allInDoubt += inDoubt;
            final long growth = least == 0 ? 0 : known.get(key) - lowestChange.get(key) + 1;
            if (growth < least) {
                findings.markUndone(key);
            }
            if (growth < least || growth > least + inDoubt) {
                findings.add(
                        Kind.MISCOUNTED,
                        key,
                        known.get(key),
                        "it has grown by " + growth + ", with " + least + " changes applied and " + inDoubt
                                + " in doubt",
                        nowNs);
            }
        }
        return new Changes(allApplied, allInDoubt);
    }

    /**
     * The changes of a load, warm-up included.
     *
     * @param applied those that were reported as applied
     * @param inDoubt those that failed or did not end, and may have been applied
     */
    public record Changes(long applied, long inDoubt) {}
}
