package io.quorate.load.internal.engine;

import io.quorate.load.internal.record.Histograms;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the next operation when another one completes, so that the number in flight always equals the in-flight cap. Operations have no
 * intended start: a target that stalls gets fewer of them, and the times hide what independent users would have seen.
 *
 * <p><b>Threads.</b> The thread that ends an operation sends the next one, so no thread has to wake up in between. The
 * pacer's own thread sends the first ones, and follows those that ended before their call had returned.
 *
 * <p><b>Allocation.</b> None per operation.
 */
final class ClosedPacer extends Sender {

    private static final int FEW_ROUNDS = 10;

    private final ClosedOperations operations;
    private final boolean awaitsLastEnd;
    private final boolean hasInserts;
    private final SlotPool pool;
    private final NanoClock clock;
    private final long measureNs;
    private final long windowEndNs;
    /** This pacer's part of the limit of measured operations; the first pacers have the remainder. */
    private final long share;

    private final Histogram lateness = Histograms.empty();

    /** Includes the attempts that found the {@link #share} used up. */
    private final AtomicLong measured = new AtomicLong();

    private final AtomicLong lastSendNs;
    /** When the last operation of the {@link #share} was sent; valid once {@link #isShareSent}. */
    private volatile long shareSentNs;

    private volatile boolean isShareSent;
    private volatile boolean isOver;
    /** What a send has thrown on a target's thread, which would swallow it. */
    private volatile @Nullable Throwable fault;

    ClosedPacer(final LoadPlan plan, final int number, final SlotPool pool, final NanoClock clock, final long startNs) {
        this.operations = new ClosedOperations(plan, number);
        this.hasInserts = plan.workload().mix().hasInserts();
        this.pool = pool;
        this.clock = clock;
        this.measureNs = startNs + plan.warmupNs();
        this.windowEndNs = startNs + plan.totalNs();
        this.share = LoadPlan.partOf(plan.ownOperations(), number, plan.pacers());
        this.lastSendNs = new AtomicLong(startNs);
        this.awaitsLastEnd = plan.ownOperations() / FEW_ROUNDS < plan.maxInFlight();
        this.shareSentNs = startNs;
        this.isShareSent = share == 0;
        pool.window(measureNs, windowEndNs);
        if (awaitsLastEnd) {
            pool.leaveOutWarmup();
        }
        pool.continueWith(this::sendFromCallback);
    }

    @Override
    long run() {
        final long nowNs = clock.nanoTime();
        final Throwable thrown = fault;
        if (thrown != null) {
            throw new IllegalStateException("an operation could not be sent: " + thrown, thrown);
        }
        if (nowNs - windowEndNs >= 0 || isShareSent || isOver) {
            return EXHAUSTED;
        }
        final OperationSlot slot = pool.take();
        if (slot == null) {
            return BLOCKED;
        }
        if (!send(slot)) {
            // The next call reports why nothing was sent. Another thread may still be sending the last operation.
            pool.giveBack(slot);
        }
        return nowNs;
    }

    private boolean sendFromCallback(final OperationSlot slot) {
        try {
            return fault == null && send(slot);
        } catch (final RuntimeException | Error e) {
            fault = e;
            return false;
        }
    }

    /** Sends the next operation in this slot; false if the load is over. */
    private boolean send(final OperationSlot slot) {
        if (!hasInserts) {
            operations.planNext(slot.plan());
        }
        final long sendNs = clock.nanoTime();
        final boolean isMeasured = sendNs - measureNs >= 0;
        if (isOver || sendNs - windowEndNs >= 0) {
            return false;
        }
        final long count = isMeasured ? measured.incrementAndGet() : -1;
        if (count > share) {
            return false;
        }
        if (count == share) {
            // End the measurement now. Operations that complete while the pacer's thread wakes up would inflate the
            // rate.
            if (!awaitsLastEnd) {
                pool.windowEndNs(sendNs);
            }
            shareSentNs = sendNs;
            isShareSent = true;
        }
        lastSendNs.setRelease(sendNs);
        countSent();
        if (hasInserts) {
            // Only now, so that no new key is left out.
            operations.planNextOfInserts(isMeasured, slot.plan());
        }
        final long beginNs = hasInserts ? clock.nanoTime() : sendNs;
        slot.begin(beginNs, beginNs, isMeasured);
        return true;
    }

    @Override
    void giveUp(final long byNs) {
        // Nothing is due that has not been sent.
        isOver = true;
    }

    /** Whether the measurement lasts until the last operation ends. With few, much of the load would still be in flight at the last send. */
    boolean awaitsLastEnd() {
        return awaitsLastEnd;
    }

    /** When the last operation was sent; of several at about the same time, any. */
    long lastSendNs() {
        return isShareSent ? shareSentNs : lastSendNs.get();
    }

    @Override
    long nextIndex() {
        return operations.nextIndex();
    }

    @Override
    long offered() {
        return sentMeasured();
    }

    @Override
    long sentMeasured() {
        return Math.min(share, measured.get());
    }

    @Override
    long overdue() {
        return 0;
    }

    @Override
    long blockedNs() {
        return 0;
    }

    @Override
    Histogram lateness() {
        return lateness;
    }
}
