package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.read.FrameCosts;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.Decision;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A share of a client's operations, with their deadlines. It delivers their events one at a time.
 *
 * <p>Events never nest. What a callback starts, and what a transport answers inside a send, waits in a queue. So a
 * chain of callbacks needs the stack of one, and the operations that a frame of replies has started leave together.
 *
 * <p><b>Threads.</b> Only its owner, unless a method says otherwise. {@link ShardAccess} sees to that.
 * <b>Allocation.</b> None in steady state.
 */
public final class Shard {
    /**
     * A long batch is flushed after this many events, so that the nodes can work while the shard starts more
     * operations. Otherwise all operations of a closed loop travel together, and client and nodes wait for each other.
     */
    private static final int EVENTS_PER_FLUSH = 64;

    /** Decided operations share one tick every 17 ms, since a silent node keeps thousands of them waiting. */
    public static final long COARSE_TICK_MASK_NS = (1L << 24) - 1;

    /**
     * From 100,000 starts a second on, an event loop rarely sleeps. It is then cheaper for the loop to schedule ticks
     * than for the timer thread.
     */
    private static final long HIGH_RATE_GAP_NS = 10_000;

    private final int index;
    private final SlotPool<?> slots;
    private final Env env;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final Traffic traffic;
    private final Reserves reserves;

    /** Two, so that one fills while the other is delivered. */
    private final Messages[] queues = {new Messages(), new Messages()};

    /** A bit for each slot, set while it has an undecided operation of this shard. Only those need fine ticks. */
    private final long[] undecidedSlots;

    /** The coarse tick at which the decided operations are checked next. */
    private long coarseTickNs;

    /** A bit for each slot, set while it has any operation of this shard. */
    private final long[] runningSlots;

    private final FrameCosts readCosts = new FrameCosts();

    /** Requests a sweep from the shard's loop after a delay; false if that cannot. */
    private LongPredicate loopTimer = delayNs -> false;

    private long sweptNs;
    private long startsSinceSweep;
    private boolean hasHighRate;
    private int filling;
    private long nowNs;
    private boolean isClockStale = true;

    // Only the owner writes these, so they need no atomic step. Any thread reads them.
    private final AtomicInteger undecided = new AtomicInteger();
    private final AtomicInteger decided = new AtomicInteger();
    private volatile boolean wantsTick;
    private volatile long tickNs;
    private volatile boolean isTickOnLoop;

    /**
     * Operations that have ended, but still count in {@link #decided} until the metrics are published. So a client that
     * looks idle has complete metrics.
     */
    private int endedCount;

    private volatile boolean isClosed;
    private volatile boolean hasSweptClosed;

    Shard(
            final int index,
            final Reserves reserves,
            final SlotPool<?> slots,
            final Env env,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        this.index = index;
        this.reserves = reserves;
        this.slots = slots;
        this.undecidedSlots = new long[slots.capacity() / Long.SIZE + 1];
        this.runningSlots = new long[undecidedSlots.length];
        this.env = env;
        this.sweptNs = env.nowNs();
        this.metrics = metrics;
        this.listener = listener;
        this.traffic = new Traffic(index, metrics);
    }

    /** Before its first operation. */
    void useLoopTimer(final LongPredicate timer) {
        loopTimer = timer;
    }

    // ---- for any thread

    int index() {
        return index;
    }

    int undecidedCount() {
        return undecided.get();
    }

    int decidedCount() {
        return decided.get();
    }

    /** For the timer thread, which has cleared all wake-up requests: repeats this shard's request, unless it is due. */
    boolean isTickDue(final long atNs) {
        if (!wantsTick) {
            return false;
        }
        final long wantedNs = tickNs;
        if (wantedNs - atNs > 0 && !isTickOnLoop) {
            env.wakeAt(wantedNs);
        }
        return wantedNs - atNs <= 0;
    }

    /** From now on it starts nothing, and a send that fails ends its operation as closed. */
    void close() {
        isClosed = true;
    }

    boolean hasClosed() {
        return hasSweptClosed || undecidedCount() + decidedCount() == 0;
    }

    boolean isClosed() {
        return isClosed;
    }

    // ---- for its operations

    /** The time of the present frame, or batch of events. */
    public long nowNs() {
        if (isClockStale) {
            setClock(env.nowNs());
        }
        return nowNs;
    }

    public Reserves reserves() {
        return reserves;
    }

    /**
     * The read costs that the gets of one frame share; null unless the shard is busy enough to start many gets per
     * frame.
     */
    public @Nullable FrameCosts readCosts() {
        return hasHighRate ? readCosts : null;
    }

    public Traffic traffic() {
        return traffic;
    }

    /** Requests a tick. The earliest request wins, and the tick clears it. */
    public void wakeAt(final Slot slot, final long atNs) {
        if (!slot.wantsTick || atNs - slot.tickNs < 0) {
            slot.wantsTick = true;
            slot.tickNs = atNs;
            wakeAt(atNs);
        }
    }

    /** Queues the failure of a send that the slot no longer expects. */
    public void failLater(
            final Slot slot, final long correlationId, final int fate, final int code, final @Nullable String detail) {
        if (fate != ReplicaListener.MAYBE_APPLIED) {
            // So that a decision at the first of several failures takes the others into account.
            slot.noteNotApplied(correlationId);
        }
        try {
            queue().addFailure(null, correlationId, fate, code, detail);
        } catch (final OutOfMemoryError e) {
            slot.noteLost(correlationId);
        }
    }

    /** Adds an operation that continues the work of another, which gives it its first events. Returns its id. */
    public long adopt(final Slot slot) {
        final long id = slot.assignTo(index);
        register(slot);
        return id;
    }

    public void onDecided(final Slot slot) {
        undecidedSlots[slot.index / Long.SIZE] &= ~(1L << slot.index);
        slot.tickNs |= COARSE_TICK_MASK_NS;
        decided.setRelease(decided.getPlain() + slot.weight);
        undecided.setRelease(undecided.getPlain() - 1);
    }

    /** Returns the slot of an operation that has ended to the pool. Another thread may have it at once. */
    public void onEnded(final Slot slot) {
        endedCount += slot.weight;
        runningSlots[slot.index / Long.SIZE] &= ~(1L << slot.index);
        reserves.release(slot);
    }

    // ---- events

    void setClock(final long newNowNs) {
        nowNs = newNowNs;
        isClockStale = false;
    }

    /** Makes the next event read the clock. */
    void expireClock() {
        isClockStale = true;
    }

    Messages queue() {
        return queues[filling];
    }

    void start(final Slot slot) {
        register(slot);
        slot.onStart(
                this, slot.isCancelledBeforeStart ? Decision.CANCELLED : isClosed ? Decision.CLOSED : Decision.NONE);
    }

    private void register(final Slot slot) {
        slot.isRunning = true;
        startsSinceSweep++;
        runningSlots[slot.index / Long.SIZE] |= 1L << slot.index;
        undecidedSlots[slot.index / Long.SIZE] |= 1L << slot.index;
        undecided.setRelease(undecided.getPlain() + 1);
    }

    /** The slot that has expected this reply; null if none has. */
    @Nullable
    Slot claimReply(final Node node, final long correlationId) {
        final Slot slot = claim(correlationId);
        if (slot == null) {
            node.answered(nowNs());
        }
        return slot;
    }

    @Nullable
    Slot claimFailure(final Node node, final long correlationId, final int code) {
        final Slot slot = claim(correlationId);
        if (slot == null && code == ReplicaListener.CODE_DEADLINE) {
            // The operation has already ended, as is usual at high rates. The timeout still counts against the node's
            // health.
            node.unanswered(nowNs(), nowNs());
        }
        return slot;
    }

    /** The slot of a send's operation, if that is one of this shard's. */
    public @Nullable Slot find(final long correlationId) {
        return Correlation.shard(correlationId) == index
                ? slots.findOperation(Correlation.operationOf(correlationId))
                : null;
    }

    private @Nullable Slot claim(final long correlationId) {
        final Slot slot = find(correlationId);
        if (slot != null && slot.claim(correlationId)) {
            return slot;
        }
        metrics.increment(Counter.STRAY_REPLIES);
        return null;
    }

    /** Delivers the events in the shard's own queue. Events that they cause wait for the next call. */
    void deliverQueued() {
        final Messages batch = queue();
        filling ^= 1;
        deliver(batch);
    }

    /** Delivers a batch, and clears it. Never throws. */
    void deliver(final Messages batch) {
        if (batch.hasCancels()) {
            markCancelled(batch);
        }
        expireClock();
        for (int i = 0; i < batch.size(); i++) {
            try {
                if (batch.kind(i) == Messages.START) {
                    start(slots.get(Correlation.slot(batch.id(i))));
                } else if (batch.kind(i) < Messages.REPLY) {
                    deliverSignal(batch.kind(i), batch.id(i));
                } else {
                    deliverContent(batch.kind(i), batch.id(i), batch.content(i));
                }
            } catch (final Throwable fault) {
                listener.onFault("an event of an operation", fault);
            }
            if ((i + 1) % EVENTS_PER_FLUSH == 0 && batch.size() - i > EVENTS_PER_FLUSH / 2) {
                if (!batch.hasBurst()) {
                    traffic.flush();
                }
                expireClock();
            }
        }
        batch.clear();
    }

    /** So that an operation whose start is in the same batch sends nothing. */
    private void markCancelled(final Messages batch) {
        for (int i = 0; i < batch.size(); i++) {
            final Slot slot = batch.kind(i) == Messages.CANCEL ? slots.findOperation(batch.id(i)) : null;
            if (slot != null) {
                slot.isCancelledBeforeStart = true;
            }
        }
    }

    private void deliverSignal(final int kind, final long operationId) {
        final Slot slot = slots.findOperation(operationId);
        if (slot == null || !slot.isRunning) {
            return;
        }
        if (kind == Messages.CANCEL) {
            slot.onAbandon(Decision.CANCELLED);
        } else if (kind == Messages.DISOWN) {
            slot.onDisown();
        } else if (isClosed) {
            slot.onAbandon(Decision.CLOSED);
        } else {
            tick(slot);
        }
    }

    private void deliverContent(final int kind, final long correlationId, final Message message) {
        if (kind == Messages.TASK) {
            Objects.requireNonNull(message.task).run();
            return;
        }
        final Node node = message.node;
        final Slot slot;
        if (node == null) {
            slot = slots.findOperation(Correlation.operationOf(correlationId));
        } else {
            slot = kind == Messages.REPLY
                    ? claimReply(node, correlationId)
                    : claimFailure(node, correlationId, message.code);
        }
        if (slot != null && kind == Messages.REPLY) {
            slot.onReply(correlationId, message);
        } else if (slot != null) {
            if (isClosed) {
                // Closing the client has broken the connection, so fail the operation as closed. The slot stays valid,
                // since this send has not ended yet.
                slot.onAbandon(Decision.CLOSED);
            }
            slot.onFailure(correlationId, message.fate, message.code, message.detail);
        }
    }

    /** Gives every operation the tick that is due, and tells it of a close, or of a new ring. */
    void sweep(final boolean hasRingChanged) {
        final boolean wasClosed = isClosed;
        expireClock();
        wantsTick = false;
        hasHighRate = startsSinceSweep * HIGH_RATE_GAP_NS > nowNs() - sweptNs;
        startsSinceSweep = 0;
        sweptNs = nowNs();
        final long nextCoarseNs = (nowNs() + 1) | COARSE_TICK_MASK_NS;
        final boolean isCoarse = nextCoarseNs != coarseTickNs;
        coarseTickNs = nextCoarseNs;
        if (!isCoarse && decided.getPlain() > endedCount) {
            wakeAt(nextCoarseNs);
        }
        for (int first = 0; first < slots.size(); first += Long.SIZE) {
            for (long rest = (isCoarse ? runningSlots : undecidedSlots)[first / Long.SIZE];
                    rest != 0;
                    rest &= rest - 1) {
                final Slot slot = slots.find(first + Long.numberOfTrailingZeros(rest));
                if (slot != null && runs(slot)) {
                    sweep(slot, hasRingChanged);
                }
            }
        }
        hasSweptClosed = wasClosed;
    }

    private void sweep(final Slot slot, final boolean hasRingChanged) {
        if (isClosed) {
            slot.onAbandon(Decision.CLOSED);
        } else if (hasRingChanged) {
            slot.onRingChanged();
        }
        if (runs(slot) && slot.wantsTick) {
            if (slot.tickNs - nowNs() <= 0) {
                tick(slot);
            } else {
                wakeAt(slot.tickNs);
            }
        }
    }

    private boolean runs(final Slot slot) {
        final long id = slot.id();
        return id != Slot.FREE && Correlation.shard(id) == index && slot.isRunning;
    }

    private static void tick(final Slot slot) {
        slot.wantsTick = false;
        slot.onTick();
    }

    /** Requests a tick, unless an earlier one is pending. Usually one is, since deadlines mostly rise. */
    void wakeAt(final long atNs) {
        if (!wantsTick || atNs - tickNs < 0) {
            requestTick(atNs);
        }
    }

    private void requestTick(final long atNs) {
        final long delayNs = hasHighRate ? atNs - env.nowNs() : Long.MAX_VALUE;
        isTickOnLoop = delayNs <= COARSE_TICK_MASK_NS && loopTimer.test(delayNs);
        tickNs = atNs;
        wantsTick = true;
        if (!isTickOnLoop) {
            env.wakeAt(atNs);
        }
    }

    /** Writes what was sent, and publishes the counts. */
    void flush() {
        reserves.settle(nowNs);
        traffic.flush();
        if (endedCount != 0) {
            decided.setRelease(decided.getPlain() - endedCount);
            endedCount = 0;
        }
    }
}
