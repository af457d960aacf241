package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The event queue of a slot. One thread at a time, the drainer, delivers events to the operation; no other thread waits for it.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public abstract class SlotEvents extends Turns.Work {

    /*
     * It is a base class, not a field of the slot, so that events and operation are close together in memory.
     *
     * Events. One word holds a bit per event and the DRAINED bit, so no event can slip in between the drainer's last look and its exit: the
     * thread that sets DRAINED drains, and can clear it only if no other bit is set. A thread drains one slot at a time (see Turns). A slot that
     * becomes due meanwhile keeps DRAINED, and its events, until that thread gets to it.
     *
     * Events that the drainer posts to itself, such as the answer of a transport inside a send, need no atomic step: a plain field holds them.
     *
     * Fences. Once nothing allocates, they dominate an operation's cost. So a field is written with release semantics wherever an atomic step
     * that publishes it follows anyway.
     *
     * Reuse. Operation ids have a generation. A tick for an earlier operation may reach a later one, which is always harmless; a cancel compares
     * the generation.
     */
    private static final VarHandle EVENTS;
    private static final VarHandle DECIDED;
    private static final VarHandle GENERATION;
    private static final VarHandle CANCEL_GENERATION;
    private static final VarHandle DISOWN_GENERATION;

    static {
        try {
            final MethodHandles.Lookup lookup = MethodHandles.lookup();
            EVENTS = lookup.findVarHandle(SlotEvents.class, "events", long.class);
            DECIDED = lookup.findVarHandle(SlotEvents.class, "decided", boolean.class);
            GENERATION = lookup.findVarHandle(SlotEvents.class, "generation", int.class);
            CANCEL_GENERATION = lookup.findVarHandle(SlotEvents.class, "cancelGeneration", int.class);
            DISOWN_GENERATION = lookup.findVarHandle(SlotEvents.class, "disownGeneration", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The lowest bits are for the ends of sends. */
    private static final int SEND_EVENTS = 56;

    protected static final long ENDS = (1L << SEND_EVENTS) - 1;
    protected static final long TICK = 1L << SEND_EVENTS;
    protected static final long CLOSE = TICK << 1;
    private static final long RING = TICK << 2;
    private static final long CANCEL = TICK << 3;
    private static final long DISOWN = TICK << 4;
    private static final long DRAINED = TICK << 5;

    protected final int index;
    protected final Turns turns;

    /** Link of the pool's free list. Owned by the pool while the slot is free, and published by the pool's head. */
    int nextFree;

    /** Pending events, and {@link #DRAINED}. */
    private volatile long events;

    /** Pending events that the drainer has posted to itself. Only the drainer uses it. */
    private long ownEvents;

    private volatile boolean decided;
    private volatile int generation = 1;
    private volatile int cancelGeneration;
    private volatile int disownGeneration;

    protected SlotEvents(final int index, final Turns turns) {
        this.index = index;
        this.turns = turns;
    }

    /** Whether there is an operation. */
    protected abstract boolean isActive();

    /** Whether the operation of an active slot has retired. */
    protected abstract boolean isRetired();

    /** Delivers events to the operation. Does not throw. */
    protected abstract void deliver(long taken);

    /** Ends a retired operation; the slot is then inactive. Does not throw. */
    protected abstract void finish();

    /** Returns the slot to the pool after its operation has ended. */
    protected abstract void release();

    /** Hears of an event that came while there was no operation. Does not throw. */
    protected void deliverToIdle() {}

    /** Whether it has a decided operation that has not ended. */
    final boolean isDecided() {
        return decided;
    }

    protected final void markDecided() {
        DECIDED.setRelease(this, true);
    }

    public final void tick() {
        post(TICK);
    }

    /** Signals a new ring, so that an operation refused for a stale epoch moves to it. */
    public final void ringChanged() {
        post(RING);
    }

    public final void closeClient() {
        post(CLOSE);
    }

    public final void cancel(final long operationId) {
        final int named = generationOf(operationId);
        if (named != 0 && advance(CANCEL_GENERATION, named)) {
            post(CANCEL);
        }
    }

    /** Makes an operation stop waiting for late replies. */
    final void disown(final long operationId) {
        final int named = generationOf(operationId);
        if (named != 0 && advance(DISOWN_GENERATION, named)) {
            post(DISOWN);
        }
    }

    protected final boolean isCancelled(final long taken) {
        return (taken & CANCEL) != 0 && cancelGeneration == generation;
    }

    protected final boolean isDisowned(final long taken) {
        return (taken & DISOWN) != 0 && disownGeneration == generation;
    }

    protected final int generation() {
        return generation;
    }

    /** The id of the current operation. */
    protected final long operationId() {
        return Correlation.operation(generation, index);
    }

    /** Invalidates the current operation's id. */
    protected final void nextGeneration() {
        GENERATION.setRelease(this, generation == Integer.MAX_VALUE ? 1 : generation + 1);
    }

    private int generationOf(final long operationId) {
        final int current = generation;
        return Correlation.operation(current, index) == operationId ? current : 0;
    }

    /** Stores a generation if it is still the current one, otherwise returns false. So a later one, stored in between, is not lost. */
    private boolean advance(final VarHandle field, final int named) {
        while (generation == named) {
            final int before = (int) field.getVolatile(this);
            if (field.compareAndSet(this, before, named)) {
                return true;
            }
        }
        return false;
    }

    protected final void post(final long event) {
        final long before = (long) EVENTS.getAndBitwiseOr(this, event | DRAINED);
        if ((before & DRAINED) == 0) {
            drain();
        }
    }

    /** Posts an event for the drainer itself. */
    protected final void postToSelf(final long event) {
        ownEvents |= event;
    }

    /** Whether there is no drainer and no event. */
    protected final boolean isQuiet() {
        return events == 0;
    }

    /** Makes this thread the drainer if there is none; then there is no pending event either. */
    protected final boolean becomeDrainer() {
        return events == 0 && EVENTS.compareAndSet(this, 0L, DRAINED);
    }

    /** For the drainer: delivers pending events, now or after this thread's current work. */
    protected final void drain() {
        if (!isActive()) {
            // The next owner of a free slot waits for its drainer, and may be on this very thread.
            run();
        } else if (ownEvents != 0 || events != DRAINED || isRetired() || !EVENTS.compareAndSet(this, DRAINED, 0L)) {
            turns.run(this);
        }
    }

    /** For the drainer: drains. */
    @Override
    protected final void run() {
        boolean finished = false;
        do {
            while (ownEvents != 0 || events != DRAINED) {
                final long others = events == DRAINED ? 0 : (long) EVENTS.getAndSet(this, DRAINED) & ~DRAINED;
                final long taken = ownEvents | others;
                ownEvents = 0;
                if (isActive()) {
                    deliver(taken);
                } else {
                    deliverToIdle();
                }
            }
            if (isActive() && isRetired()) {
                finish();
                DECIDED.setRelease(this, false);
                finished = true;
            }
        } while (!EVENTS.compareAndSet(this, DRAINED, 0L));
        if (finished) {
            release();
        }
    }
}
