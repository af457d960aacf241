package io.quorate.engine;

import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.OperationSlot;
import io.quorate.engine.internal.operation.ReadRepairer;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.ring.RingManager;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.slot.Turns;
import io.quorate.time.Env;
import org.jspecify.annotations.Nullable;

/**
 * The periodic work of the timer thread: deadlines, retries and hedges of operations, dials and probes of nodes, read repairs, and callbacks handed over
 * by other threads.
 *
 * <p><b>Threads.</b> {@link #beat} runs on the timer thread, {@link #isCurrent} on any. <b>Allocation.</b> None for operations.
 */
final class Heartbeat {

    private static final String TIMER = "the timer";
    private static final long AFTER_FAULT_NS = 10_000_000;

    private final SlotPool<OperationSlot> slots;
    private final RingManager rings;
    private final ReadRepairer repairer;
    private final ReadPlanner reads;
    private final AtomicEngine atomic;
    private final Turns turns;
    private final GuardedListener listener;
    private final Env env;
    private volatile @Nullable Thread thread;

    Heartbeat(
            final SlotPool<OperationSlot> slots,
            final RingManager rings,
            final ReadRepairer repairer,
            final ReadPlanner reads,
            final AtomicEngine atomic,
            final Turns turns,
            final GuardedListener listener,
            final Env env) {
        this.slots = slots;
        this.rings = rings;
        this.repairer = repairer;
        this.reads = reads;
        this.atomic = atomic;
        this.turns = turns;
        this.listener = listener;
        this.env = env;
    }

    /** Whether the current thread is the timer thread inside {@link #beat}. */
    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Does all due work and requests the next wake-up. */
    void beat() {
        thread = Thread.currentThread();
        final long nowNs = env.nowNs();
        boolean faultless = true;
        for (int i = 0; i < slots.size(); i++) {
            faultless &= wake(slots.getIfMade(i), nowNs);
        }
        try {
            rings.tick(nowNs);
            repairer.run(nowNs);
            reads.tick(nowNs);
            atomic.tick();
        } catch (final Throwable fault) {
            faultless = false;
            listener.onFault(TIMER, fault);
        }
        turns.runHandedOver();
        if (!faultless) {
            // Wake up again soon, for anything that could not request its next wake-up.
            env.wakeAt(nowNs + AFTER_FAULT_NS);
        }
        thread = null;
    }

    private boolean wake(final @Nullable OperationSlot slot, final long nowNs) {
        if (slot == null || !slot.isWakeWanted()) {
            return true;
        }
        try {
            final long wakeNs = slot.wakeNs();
            if (wakeNs - nowNs <= 0) {
                slot.tick();
            } else {
                env.wakeAt(wakeNs);
            }
            return true;
        } catch (final Throwable fault) {
            listener.onFault(TIMER, fault);
            return false;
        }
    }
}
