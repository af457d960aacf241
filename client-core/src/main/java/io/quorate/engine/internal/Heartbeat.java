package io.quorate.engine.internal;

import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.KeyWatches;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.ReadRepairer;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.ring.RingManager;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.window.Overload;
import io.quorate.thread.internal.Ownership;
import io.quorate.time.Env;

/**
 * The periodic work of the timer thread: deadlines, retries and hedges of operations, dials and probes of nodes, read repairs, and callbacks handed over
 * by other threads.
 *
 * <p><b>Threads.</b> {@link #beat} runs on the timer thread, the rest on any. <b>Allocation.</b> None for operations.
 */
final class Heartbeat {

    private static final String TIMER = "the timer";
    private static final long AFTER_FAULT_NS = 10_000_000;

    private final Shards shards;
    private final RingManager rings;
    private final ReadRepairer repairer;
    private final ReadPlanner reads;
    private final AtomicEngine atomic;
    private final OpenBatches batches;
    private final Feeds feeds;
    private final Scans scans;
    private final KeyWatches watches;
    private final Overload overload;

    private final GuardedListener listener;
    private final Env env;
    private final Ownership timer = new Ownership();

    Heartbeat(
            final Shards shards,
            final RingManager rings,
            final ReadRepairer repairer,
            final ReadPlanner reads,
            final AtomicEngine atomic,
            final OpenBatches batches,
            final Feeds feeds,
            final Scans scans,
            final KeyWatches watches,
            final Overload overload,
            final GuardedListener listener,
            final Env env) {
        this.shards = shards;
        this.rings = rings;
        this.repairer = repairer;
        this.reads = reads;
        this.atomic = atomic;
        this.batches = batches;
        this.feeds = feeds;
        this.scans = scans;
        this.watches = watches;
        this.overload = overload;

        this.listener = listener;
        this.env = env;
    }

    /** Taken during a {@link #beat}. */
    Ownership timer() {
        return timer;
    }

    /** Whether the current thread is doing the timer's work. */
    boolean isCurrent() {
        return timer.isMine();
    }

    void beat() {
        final boolean isTaken = timer.tryTake();
        try {
            doDueWork();
        } finally {
            if (isTaken) {
                timer.release();
            }
        }
    }

    /** Also requests the next wake-up. It skips what another thread is doing, so it can stand in for a stuck timer. */
    void doDueWork() {
        final long nowNs = env.nowNs();
        try {
            shards.onTimer(nowNs);
            rings.tick(nowNs);
            overload.tick(nowNs);
            repairer.run(nowNs);
            reads.tick(nowNs);
            atomic.tick();
            batches.tick(nowNs);
            feeds.tick();
            scans.tick();
            watches.tick();
        } catch (final Throwable fault) {
            listener.onFault(TIMER, fault);
            // Wake up again soon, for anything that could not request its next wake-up.
            env.wakeAt(nowNs + AFTER_FAULT_NS);
        }
    }
}
