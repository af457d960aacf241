package io.quorate.load.internal.engine;

import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.target.Outcome;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;

/**
 * Sends each operation as soon as it is due and the in-flight cap allows it. Intended starts never move, so any wait counts in the response
 * time.
 *
 * <p><b>Threads.</b> One thread. <b>Allocation.</b> None per operation.
 */
final class Pacer extends Sender {

    private final LoadPlan plan;
    private final SlotPool pool;
    private final RunRecorder recorder;
    private final NanoClock clock;
    private final TraceCursor cursor;
    private final long windowEndNs;
    private final Histogram lateness = Histograms.empty();
    private final long startNs;
    private long offered;
    private long sentMeasured;
    private long overdue;
    private boolean blocked;
    private long blockedSinceNs;
    private long blockedNs;
    private long unblockedNs;

    Pacer(
            final LoadPlan plan,
            final int number,
            final SlotPool pool,
            final RunRecorder recorder,
            final NanoClock clock,
            final long startNs) {
        this(plan, new TraceCursor(plan, number, plan.pacers()), pool, recorder, clock, startNs);
    }

    Pacer(
            final LoadPlan plan,
            final TraceCursor cursor,
            final SlotPool pool,
            final RunRecorder recorder,
            final NanoClock clock,
            final long startNs) {
        this.plan = plan;
        this.pool = pool;
        this.recorder = recorder;
        this.clock = clock;
        this.startNs = startNs;
        this.unblockedNs = startNs;
        this.cursor = cursor;
        this.windowEndNs = startNs + plan.totalNs();
        pool.window(startNs + plan.warmupNs(), windowEndNs);
    }

    @Override
    long run() {
        if (cursor.isEnded()) {
            return EXHAUSTED;
        }
        final long dueNs = startNs + cursor.offsetNs();
        final long nowNs = clock.nanoTime();
        if (dueNs - nowNs > 0) {
            return dueNs;
        }
        if (blocked && !unblock()) {
            return overload(dueNs, nowNs);
        }
        final OperationSlot slot = pool.take();
        if (slot == null) {
            return overload(dueNs, nowNs);
        }
        send(slot, dueNs);
        return nextDueNs();
    }

    private long nextDueNs() {
        return cursor.isEnded() ? EXHAUSTED : startNs + cursor.offsetNs();
    }

    private long overload(final long dueNs, final long nowNs) {
        switch (cursor.mayWaitAt(nowNs - startNs) ? Overload.QUEUE : plan.overload()) {
            case ABORT -> {
                return ABORTED;
            }
            case SHED -> {
                if (cursor.isMeasured()) {
                    offered++;
                    recordNotSent(Outcome.SHED, nowNs - dueNs);
                }
                cursor.next();
                return nextDueNs();
            }
            case QUEUE -> {
                if (!blocked) {
                    blocked = true;
                    blockedSinceNs = nowNs;
                }
            }
        }
        return BLOCKED;
    }

    private void send(final OperationSlot slot, final long dueNs) {
        final boolean measured = cursor.isMeasured();
        cursor.plan(slot.plan());
        final long sendNs = clock.nanoTime();
        if (measured) {
            offered++;
            sentMeasured++;
            if (isOwnFault(dueNs)) {
                lateness.recordValue(Math.min(sendNs - dueNs, Histograms.HIGHEST_NS));
                if (sendNs - windowEndNs > GRACE_NS) {
                    overdue++;
                }
            }
        }
        countSent();
        slot.begin(dueNs, sendNs, measured);
        cursor.next();
    }

    @Override
    void giveUp(final long byNs) {
        if (blocked && !unblock()) {
            unblock(clock.nanoTime());
        }
        final long nowNs = clock.nanoTime();
        // If the load was stopped early, its unsent operations do not count as overdue.
        final boolean isWhole = byNs == windowEndNs;
        while (!cursor.isEnded() && startNs + cursor.offsetNs() - byNs <= 0) {
            if (cursor.isMeasured()) {
                final long dueNs = startNs + cursor.offsetNs();
                offered++;
                overdue += isWhole && isOwnFault(dueNs) ? 1 : 0;
                recordNotSent(Outcome.UNSENT, nowNs - dueNs);
            }
            cursor.next();
        }
    }

    private void recordNotSent(final Outcome outcome, final long soFarNs) {
        recorder.recordNotSent(cursor.type(), outcome, soFarNs);
        recorder.steps().record(cursor.offsetNs() - plan.warmupNs(), outcome, soFarNs);
    }

    /** What was due while the cap was full is late because of the target, not of this program. */
    private boolean isOwnFault(final long dueNs) {
        return dueNs - unblockedNs > 0;
    }

    /** Ends the blocked period, backdated to when a slot became free. Returns false if no slot is free. */
    private boolean unblock() {
        if (!pool.hasCapacity()) {
            return false;
        }
        final long freeSinceNs = pool.freeSinceNs();
        // The operation may have ended just before the pool was found empty, and returned its slot just after.
        unblock(freeSinceNs - blockedSinceNs < 0 ? blockedSinceNs : freeSinceNs);
        return true;
    }

    private void unblock(final long atNs) {
        blocked = false;
        unblockedNs = atNs;
        final long measureNs = startNs + plan.warmupNs();
        final long fromNs = blockedSinceNs - measureNs < 0 ? measureNs : blockedSinceNs;
        blockedNs += Math.max(0, atNs - fromNs);
    }

    @Override
    long nextIndex() {
        return cursor.index() + 1;
    }

    @Override
    long offered() {
        return offered;
    }

    @Override
    long sentMeasured() {
        return sentMeasured;
    }

    @Override
    long overdue() {
        return overdue;
    }

    @Override
    long blockedNs() {
        return blockedNs;
    }

    @Override
    Histogram lateness() {
        return lateness;
    }
}
