package io.quorate.load.internal.engine;

import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.trace.TraceException;
import io.quorate.target.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a load against a target: pacers send operations, and the target's threads record them. In a closed
 * loop, those threads also send.
 *
 * <p><b>Threads.</b> {@link #run} blocks until the load has ended, and calls its observer on the calling thread once a second;
 * {@link #stop} may be called by any thread.
 *
 * <p><b>Allocation.</b> None per operation in steady state.
 *
 * <p><b>Guarantee.</b> Every operation that was due is recorded once: ended, unfinished or unsent. Nothing is sent later than the drain time, or
 * 100 ms if that is longer, after the last arrival; then the run ends, even when this program or the target cannot keep up with the rate.
 */
public final class LoadEngine {

    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TRACE_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PARK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long BLOCKED_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LoadPlan plan;
    private final NanoClock clock;
    private final List<Lane> lanes = new ArrayList<>();
    private final List<TraceCursor> cursors = new ArrayList<>();
    private final TraceCursor walked;
    private final long startNs;
    private final CountDownLatch ended;
    private long walkedDue;
    private long lastElapsedNs;
    private boolean threadInterrupted;
    private volatile boolean stopping;
    private volatile long stoppedNs;
    private volatile boolean interrupted;
    private volatile boolean aborted;
    private volatile @Nullable Throwable fault;

    /**
     * Prepares a load. It starts at once, so {@link #run} should follow.
     *
     * @param target what is put under load
     * @param check judges what it answers
     */
    public LoadEngine(
            final LoadPlan plan,
            final Target target,
            final OperationCheck check,
            final RunRecorder recorder,
            final NanoClock clock) {
        this(plan, List.of(target), check, recorder, clock);
    }

    /** Prepares a load that the first {@link LoadPlan#clients} of these clients send. */
    public LoadEngine(
            final LoadPlan plan,
            final List<? extends Target> clients,
            final OperationCheck check,
            final RunRecorder recorder,
            final NanoClock clock) {
        this.plan = plan;
        this.clock = clock;
        this.ended = new CountDownLatch(plan.pacers());
        final List<SlotPool> pools = new ArrayList<>();
        for (int i = 0; i < plan.pacers(); i++) {
            pools.add(new SlotPool(plan, i, clients, check, recorder, clock));
            // Before the start, since it may have to open a file.
            cursors.add(new TraceCursor(plan, i, plan.pacers()));
        }
        this.walked = new TraceCursor(plan, 0, 1);
        this.startNs = clock.nanoTime();
        for (int i = 0; i < pools.size(); i++) {
            final Sender sender = plan.closed()
                    ? new ClosedPacer(plan, i, pools.get(i), clock, startNs)
                    : new Pacer(plan, cursors.get(i), pools.get(i), recorder, clock, startNs);
            lanes.add(new Lane(sender, pools.get(i), i));
        }
    }

    /** {@return the instant at which it started, on its own clock, in nanoseconds} */
    public long startNs() {
        return startNs;
    }

    /** {@return an index that is above those of all operations sent; ask after {@link #run}} */
    public long nextIndex() {
        return lanes.stream().mapToLong(lane -> lane.sender.nextIndex()).max().orElse(0);
    }

    /** {@return the measured operations that have succeeded, for each client; ask after {@link #run}} */
    public List<Long> succeededByClient() {
        final long[] counts = new long[plan.clients()];
        for (int pacer = 0; pacer < lanes.size(); pacer++) {
            final SlotPool pool = lanes.get(pacer).pool;
            for (int slot = 0; slot < pool.capacity(); slot++) {
                counts[plan.clientOf(pacer, slot)] += pool.succeededIn(slot);
            }
        }
        return Arrays.stream(counts).boxed().toList();
    }

    /**
     * Runs the load.
     *
     * @param onSecond told how far it is, at every full second after the warm-up and before, and once at the end
     */
    public LoadResult run(final Consumer<LoadProgress> onSecond) {
        try (walked) {
            return runLanes(onSecond);
        } finally {
            cursors.forEach(TraceCursor::close);
        }
    }

    private LoadResult runLanes(final Consumer<LoadProgress> onSecond) {
        lanes.forEach(Lane::start);
        try {
            observe(onSecond);
        } finally {
            // If the observer has thrown, the pacers must not run on unattended.
            stop();
        }
        if (threadInterrupted) {
            Thread.currentThread().interrupt();
        }
        onSecond.accept(progress());
        final Throwable failure = fault;
        if (failure instanceof TraceException changed) {
            throw changed;
        }
        if (failure != null) {
            throw new IllegalStateException("the pacer failed: " + failure, failure);
        }
        return result();
    }

    private LoadResult result() {
        final Histogram lateness = Histograms.empty();
        long lastDueNs = startNs;
        long offered = 0;
        long sent = 0;
        long overdue = 0;
        long blockedNs = 0;
        for (final Lane lane : lanes) {
            lateness.add(lane.sender.lateness());
            lastDueNs = Math.max(lastDueNs - startNs, lane.lastDueNs - startNs) + startNs;
            offered += lane.sender.offered();
            sent += lane.sender.sentMeasured();
            overdue += lane.sender.overdue();
            blockedNs = Math.max(blockedNs, lane.sender.blockedNs());
        }
        final long measuredNs = Math.max(0, lastDueNs - startNs - plan.warmupNs());
        return new LoadResult(
                measuredNs, offered, sent, overdue, blockedNs, lateness, interrupted && !aborted, aborted);
    }

    /** Stops sending; operations in flight still get the drain time. Idempotent. */
    public void stop() {
        if (!stopping) {
            stoppedNs = clock.nanoTime();
            stopping = true;
        }
        lanes.forEach(Lane::wake);
    }

    private void observe(final Consumer<LoadProgress> onSecond) {
        final long firstNs = plan.warmupNs() % TICK_NS;
        long tickNs = startNs + (firstNs == 0 ? TICK_NS : firstNs);
        // Reading a whole second of a trace at its end would delay the report of that second.
        final long stepNs = plan.workload().replay() == null ? TICK_NS : TRACE_STEP_NS;
        while (!awaitEnd(tickNs, stepNs)) {
            if (clock.nanoTime() - tickNs >= 0) {
                onSecond.accept(progress());
                tickNs += TICK_NS;
            } else if (!plan.closed()) {
                countDue(clock.nanoTime() - startNs);
            }
        }
    }

    private boolean awaitEnd(final long untilNs, final long longestNs) {
        try {
            return ended.await(Math.max(0, Math.min(longestNs, untilNs - clock.nanoTime())), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            // Keep waiting for the pacers: they end soon after the stop.
            threadInterrupted = true;
            stop();
            return false;
        }
    }

    private LoadProgress progress() {
        final long elapsedNs = clock.nanoTime() - startNs;
        int inFlight = 0;
        long sent = 0;
        boolean atCap = false;
        for (final Lane lane : lanes) {
            final int ownInFlight = lane.pool.inFlight();
            inFlight += ownInFlight;
            sent += lane.sender.sent();
            atCap |= ownInFlight >= lane.pool.capacity();
        }
        if (plan.closed()) {
            walkedDue = sent;
        } else {
            countDue(elapsedNs);
        }
        // The progress covers the interval since the last report, so use the phase at its midpoint.
        final LoadProgress.Phase phase = phase(lastElapsedNs + (elapsedNs - lastElapsedNs) / 2);
        lastElapsedNs = elapsedNs;
        return new LoadProgress(phase, elapsedNs, walkedDue, sent, inFlight, atCap && !plan.closed());
    }

    private void countDue(final long elapsedNs) {
        while (!walked.isEnded() && walked.offsetNs() <= elapsedNs) {
            walkedDue++;
            walked.next();
        }
    }

    private LoadProgress.Phase phase(final long elapsedNs) {
        if (elapsedNs <= plan.warmupNs()) {
            return LoadProgress.Phase.WARMUP;
        }
        return elapsedNs <= plan.totalNs() ? LoadProgress.Phase.LOAD : LoadProgress.Phase.DRAIN;
    }

    /** A pacer's thread, and what it sends with. */
    private final class Lane implements Runnable {

        private final Sender sender;
        private final SlotPool pool;
        private final Thread thread;
        private long lastDueNs;
        private boolean awaitsLastEnd;

        Lane(final Sender sender, final SlotPool pool, final int number) {
            this.sender = sender;
            this.pool = pool;
            this.lastDueNs = startNs + plan.totalNs();
            this.thread = new Thread(this, "quorate-pacer-" + number);
            this.thread.setDaemon(true);
        }

        void start() {
            thread.start();
        }

        void wake() {
            LockSupport.unpark(thread);
        }

        @Override
        public void run() {
            try {
                sendAll();
                sender.giveUp(lastDueNs);
                final long drainEndNs = lastDueNs + plan.drainNs();
                int inFlight = pool.inFlight();
                while (inFlight > 0 && clock.nanoTime() - drainEndNs < 0) {
                    pool.awaitEnd(inFlight, BLOCKED_PARK_NS);
                    inFlight = pool.inFlight();
                }
                pool.abandonAll();
                if (awaitsLastEnd) {
                    lastDueNs = startNs + Math.min(plan.totalNs(), pool.lastEndNs(lastDueNs) - startNs);
                }
            } catch (final RuntimeException | Error failure) {
                fault = failure;
                if (sender instanceof ClosedPacer) {
                    // A closed loop sends from its callbacks, which would otherwise continue.
                    sender.giveUp(lastDueNs);
                }
            } finally {
                ended.countDown();
            }
        }

        private void sendAll() {
            while (true) {
                if (stopping) {
                    interrupted = true;
                    endAt(stoppedNs);
                    return;
                }
                final long next = sender.run();
                if (next == Sender.EXHAUSTED) {
                    // The plan of an open loop knows when its last operation is due.
                    if (sender instanceof ClosedPacer closed && plan.operations() != Long.MAX_VALUE) {
                        awaitsLastEnd = closed.awaitsLastEnd();
                        if (awaitsLastEnd) {
                            lastDueNs = closed.lastSendNs();
                        } else {
                            endAt(closed.lastSendNs());
                        }
                    }
                    return;
                }
                if (next == Sender.ABORTED) {
                    aborted = true;
                    endAt(clock.nanoTime());
                    LoadEngine.this.stop();
                    return;
                }
                final long overNs = clock.nanoTime() - lastDueNs;
                if (next == Sender.BLOCKED) {
                    if (overNs >= (plan.closed() ? 0 : plan.drainNs())) {
                        return;
                    }
                    // A closed loop continues without this thread, which would only take a processor from it.
                    pool.awaitEnd(
                            pool.capacity(), plan.closed() ? Math.min(LONGEST_PARK_NS, -overNs) : BLOCKED_PARK_NS);
                } else if (overNs >= Math.max(plan.drainNs(), Sender.GRACE_NS)) {
                    // The pacer cannot keep up with the rate, so give up. The last arrivals get a grace period even
                    // without a drain time.
                    return;
                } else {
                    waitUntil(next);
                }
            }
        }

        /** Ends the load early. A time after the planned end changes nothing. */
        private void endAt(final long ns) {
            lastDueNs = Math.min(lastDueNs - startNs, ns - startNs) + startNs;
            pool.windowEndNs(lastDueNs);
        }

        private void waitUntil(final long dueNs) {
            final long remainingNs = dueNs - clock.nanoTime();
            final long spinNs = plan.waiting().spinNs();
            if (remainingNs > spinNs) {
                LockSupport.parkNanos(LoadEngine.this, Math.min(remainingNs - spinNs, LONGEST_PARK_NS));
            } else {
                while (dueNs - clock.nanoTime() > 0 && !stopping) {
                    Thread.onSpinWait();
                }
            }
        }
    }
}
