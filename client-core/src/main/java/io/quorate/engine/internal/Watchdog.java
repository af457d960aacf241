package io.quorate.engine.internal;

import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.StuckShards;
import io.quorate.thread.internal.LoopFaults;
import io.quorate.thread.internal.Pauses;
import io.quorate.thread.internal.SparePools;
import io.quorate.thread.internal.StallWatch;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the client's deadlines when user code blocks one of its threads. It has a thread of its own, since the timer
 * runs callbacks too. That thread runs no user code, not even a logger: all of that goes to {@link SparePools}.
 *
 * <ul>
 *   <li>A stuck <b>shard</b> gets no new operations, and its overdue callers are answered: {@link StuckShards}.
 *   <li>The worker of the <b>atomic keys</b> is replaced: {@link AtomicEngine#evictWorker}.
 *   <li>For a stuck <b>timer</b>, spare threads run the {@link Heartbeat}.
 * </ul>
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None while nothing is stuck.
 */
public final class Watchdog {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** While it stands in for the timer, has just replaced a worker, or may have to add spare threads. */
    private static final long SHORT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Code that has blocked once is likely to block in further calls, and must not cost a whole detection each time. */
    private static final long OFFLOAD_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final StuckShards shards;
    private final AtomicEngine atomic;
    private final AdmissionGate gate;
    private final StuckThreads report;
    private final Env env;
    private final StallWatch timer;
    private final StallWatch atomicWorker;
    private final List<StallWatch> watches = new ArrayList<>();
    private final SparePools spare = new SparePools();
    private final Runnable leaveStuckShards;
    private final Runnable timersWork;
    private final LoopFaults faults = new LoopFaults(Watchdog.class);

    private volatile @Nullable Thread thread;
    private volatile boolean isClosed;
    private long offloadLeftNs;

    Watchdog(
            final StuckShards shards,
            final AtomicEngine atomic,
            final Heartbeat heartbeat,
            final AdmissionGate gate,
            final StuckThreads report,
            final Env env) {
        this.shards = shards;
        this.atomic = atomic;
        this.leaveStuckShards = atomic::leaveStuckShards;
        this.timersWork = heartbeat::doDueWork;
        this.gate = gate;
        this.report = report;
        this.env = env;
        this.timer = new StallWatch(heartbeat.timer());
        this.atomicWorker = new StallWatch(atomic.worker());
        watches.addAll(shards.watches());
        watches.addAll(List.of(timer, atomicWorker));
    }

    /** Starts its thread. A simulation, which has only one thread, leaves that out. */
    public void start() {
        final Thread started = new Thread(this::run, "quorate-watchdog");
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    private void run() {
        while (!isClosed || hasOpenCalls()) {
            final long pauseNs = timer.isStuck() || offloadLeftNs > 0 || spare.hasWaitingTasks() || isClosed
                    ? SHORT_PAUSE_NS
                    : PAUSE_NS;
            Pauses.onOwnThread(pauseNs);
            try {
                check(pauseNs);
            } catch (final Throwable fault) {
                faults.report("the watchdog continues after a fault", fault, env.nowNs());
            }
        }
        spare.endWatch();
    }

    private boolean hasOpenCalls() {
        return gate.operations() > 0 || atomic.worker().isTaken();
    }

    /** One round of checks, after a pause. */
    void check(final long pauseNs) {
        for (int i = 0; i < watches.size(); i++) {
            watches.get(i).check(pauseNs);
        }
        final boolean isSpareStalled = spare.growIfStalled();
        final boolean hasStuckShards = shards.rescue(spare);
        if (offloadLeftNs > 0 && (isSpareStalled || hasStuckShards || timer.isStuck())) {
            // Otherwise the next continuation could block a stand-in, or a loop that is still free.
            offloadLeftNs = OFFLOAD_NS;
        }
        if (evictAtomicWorker(pauseNs)) {
            spare.standIns().execute(atomic::resumeAfterEviction);
        } else if (hasStuckShards) {
            spare.standIns().executeUnlessWaiting(leaveStuckShards);
        }
        if (timer.isStuck()) {
            spare.standIns().executeUnlessWaiting(timersWork);
        }
        report.update(watches, spare.standIns());
    }

    private boolean evictAtomicWorker(final long pauseNs) {
        final boolean isStuck =
                atomicWorker.isStuck() || (offloadLeftNs > 0 && atomicWorker.stalledNs() > SHORT_PAUSE_NS);
        if (isStuck && atomic.evictWorker(spare)) {
            offloadLeftNs = OFFLOAD_NS;
            return true;
        }
        if (offloadLeftNs > 0) {
            offloadLeftNs -= pauseNs;
            if (offloadLeftNs <= 0) {
                atomic.endOffloading();
            }
        }
        return false;
    }

    /** Its thread ends once every caller has an answer. */
    void close() {
        isClosed = true;
        final Thread running = thread;
        if (running != null) {
            LockSupport.unpark(running);
            try {
                running.join(CLOSE_TIMEOUT_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
