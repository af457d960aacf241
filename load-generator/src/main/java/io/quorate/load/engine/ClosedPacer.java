package io.quorate.load.engine;

import io.quorate.load.record.Histograms;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;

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

    private final LoadPlan plan;
    private final int number;
    private final SlotPool pool;
    private final NanoClock clock;
    private final long measureNs;
    private final long windowEndNs;
    /** This pacer's part of the limit of measured operations; the first pacers have the remainder. */
    private final long share;

    private final Histogram lateness = Histograms.empty();
    private final AtomicLong planned = new AtomicLong();
    /** Includes the attempts that found the {@link #share} used up. */
    private final AtomicLong measured = new AtomicLong();

    private final AtomicLong lastSendNs;
    private volatile boolean isOver;

    ClosedPacer(final LoadPlan plan, final int number, final SlotPool pool, final NanoClock clock, final long startNs) {
        this.plan = plan;
        this.number = number;
        this.pool = pool;
        this.clock = clock;
        this.measureNs = startNs + plan.warmupNs();
        this.windowEndNs = startNs + plan.totalNs();
        this.share = plan.operations() / plan.pacers() + (number < plan.operations() % plan.pacers() ? 1 : 0);
        this.lastSendNs = new AtomicLong(startNs);
        pool.window(measureNs, windowEndNs);
        pool.continueWith(this::send);
    }

    @Override
    long run() {
        final long nowNs = clock.nanoTime();
        if (nowNs - windowEndNs >= 0 || measured.get() >= share) {
            return EXHAUSTED;
        }
        final OperationSlot slot = pool.take();
        if (slot == null) {
            return BLOCKED;
        }
        if (!send(slot)) {
            pool.giveBack(slot);
            return EXHAUSTED;
        }
        return nowNs;
    }

    /** Sends the next operation in this slot; false if the load is over. */
    private boolean send(final OperationSlot slot) {
        plan.workload().plan(number + planned.getAndIncrement() * plan.pacers(), slot.plan());
        final long sendNs = clock.nanoTime();
        final boolean isMeasured = sendNs - measureNs >= 0;
        if (isOver || sendNs - windowEndNs >= 0 || (isMeasured && measured.incrementAndGet() > share)) {
            return false;
        }
        lastSendNs.setRelease(sendNs);
        countSent();
        slot.begin(sendNs, sendNs, isMeasured);
        return true;
    }

    @Override
    void giveUp(final long byNs) {
        // Nothing is due that has not been sent.
        isOver = true;
    }

    /** When the last operation was sent; of several at about the same time, any. */
    long lastSendNs() {
        return lastSendNs.get();
    }

    @Override
    long nextIndex() {
        return number + planned.get() * plan.pacers();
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
