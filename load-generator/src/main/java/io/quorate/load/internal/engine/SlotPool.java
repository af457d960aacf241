package io.quorate.load.internal.engine;

import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The operations in flight: as many slots as the in-flight cap allows.
 *
 * <p><b>Threads.</b> The pacer takes slots, any thread gives them back. <b>Allocation.</b> None after creation.
 *
 * <p>Free slots are stacks of indices, each of one client. They take turns, or a light load would use only one client.
 * Only one thread pops, so that the head that it has read cannot leave and come back in between:
 * a compare-and-set of the head suffices.
 */
final class SlotPool {

    private static final int EMPTY = -1;

    /** How long to wait for an operation that has ended and is about to be recorded, which takes moments. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long SETTLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final NanoClock clock;
    private final OperationCheck check;
    private final RunRecorder recorder;
    private final OperationSlot[] slots;
    private final AtomicIntegerArray below;
    private final AtomicIntegerArray heads;
    private final int[] stackOfSlot;
    private final AtomicInteger inFlight = new AtomicInteger();
    private Predicate<OperationSlot> next = slot -> false;
    private int nextStack;
    private boolean countsWarmup = true;
    private volatile @Nullable Thread waiter;
    private volatile long windowStartNs;
    private volatile long windowEndNs;

    SlotPool(
            final LoadPlan plan,
            final Target target,
            final OperationCheck check,
            final RunRecorder recorder,
            final NanoClock clock) {
        this(plan, 0, List.of(target), check, recorder, clock);
    }

    /** The part of a load's slots that one pacer has. */
    SlotPool(
            final LoadPlan plan,
            final int pacer,
            final List<? extends Target> clients,
            final OperationCheck check,
            final RunRecorder recorder,
            final NanoClock clock) {
        this.check = check;
        this.clock = clock;
        this.recorder = recorder;
        this.slots = new OperationSlot[plan.capOf(pacer)];
        this.below = new AtomicIntegerArray(slots.length);
        this.heads = new AtomicIntegerArray(Math.min(plan.clients(), slots.length));
        this.stackOfSlot = new int[slots.length];
        for (int stack = 0; stack < heads.length(); stack++) {
            heads.set(stack, EMPTY);
        }
        for (int i = slots.length - 1; i >= 0; i--) {
            slots[i] = new OperationSlot(
                    this,
                    i,
                    plan.workload()
                            .newOperation(
                                    plan.maxInFlight(), Runtime.getRuntime().maxMemory()),
                    clients.get(plan.clientOf(pacer, i)));
            stackOfSlot[i] = i % heads.length();
            push(i);
        }
    }

    /** Says when the measurement begins and ends; before anything is sent. */
    void window(final long startNs, final long endNs) {
        windowStartNs = startNs;
        windowEndNs = endNs;
    }

    /** Offers each slot whose operation ends to a sender, which returns whether it has used it; before anything is sent. */
    void continueWith(final Predicate<OperationSlot> sender) {
        next = sender;
    }

    /** Operations of the warm-up that end in the measurement stand in for those that outlast it. This says that none does. */
    void leaveOutWarmup() {
        countsWarmup = false;
    }

    /** Ends the measurement before its time. */
    void windowEndNs(final long endNs) {
        windowEndNs = endNs;
    }

    /** A free slot, which counts as in flight from now on; null if the cap is reached. */
    @Nullable
    OperationSlot take() {
        for (int tried = 0; tried < heads.length(); tried++) {
            final OperationSlot slot = pop(nextStack);
            nextStack = nextStack + 1 == heads.length() ? 0 : nextStack + 1;
            if (slot != null) {
                return slot;
            }
        }
        return null;
    }

    private @Nullable OperationSlot pop(final int stack) {
        while (true) {
            final int top = heads.get(stack);
            if (top == EMPTY) {
                return null;
            }
            if (heads.compareAndSet(stack, top, below.get(top))) {
                inFlight.incrementAndGet();
                return slots[top];
            }
        }
    }

    /** Whether {@link #take} would find a slot. By the thread that takes. */
    boolean hasCapacity() {
        for (int stack = 0; stack < heads.length(); stack++) {
            if (heads.get(stack) != EMPTY) {
                return true;
            }
        }
        return false;
    }

    /**
     * When the oldest free slot became free; it is at the bottom of a stack. Call it only while a slot is free, and
     * on the thread that takes slots, so that none is popped during the walk.
     */
    long freeSinceNs() {
        int oldest = EMPTY;
        for (int stack = 0; stack < heads.length(); stack++) {
            int bottom = EMPTY;
            for (int slot = heads.get(stack); slot != EMPTY; slot = below.get(slot)) {
                bottom = slot;
            }
            if (bottom != EMPTY && (oldest == EMPTY || slots[bottom].endNs() - slots[oldest].endNs() < 0)) {
                oldest = bottom;
            }
        }
        return slots[oldest].endNs();
    }

    /** The measured operations that have succeeded in a slot; after {@link #abandonAll}. */
    long succeededIn(final int slot) {
        return slots[slot].succeeded();
    }

    OperationCheck check() {
        return check;
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    int capacity() {
        return slots.length;
    }

    int inFlight() {
        return inFlight.get();
    }

    /** Waits until an operation ends, or for the given time. May return early. */
    void awaitEnd(final int inFlightSeen, final long maxNs) {
        waiter = Thread.currentThread();
        // No lost wake-up: a thread that ends an operation after this check sees the waiter.
        if (inFlight.get() >= inFlightSeen) {
            LockSupport.parkNanos(this, maxNs);
        }
        waiter = null;
    }

    /** Records an operation that has ended. */
    void record(final OperationSlot slot, final Outcome outcome, final @Nullable String message) {
        final OperationType type = slot.plan().type();
        final long endNs = slot.endNs();
        if (outcome.isSuccess()) {
            recorder.noteSuccess(endNs);
        }
        // No branch of its own for those that began in the warm-up: its first use would make the JVM discard this
        // method's optimised code, just as the measurement begins.
        if (endNs - windowStartNs >= 0
                && endNs - windowEndNs <= 0
                && outcome.isSuccess()
                && (countsWarmup || slot.measured())) {
            recorder.countInWindow(type);
            recorder.steps().countSuccess(endNs - windowStartNs);
        }
        if (slot.measured()) {
            recorder.record(type, outcome, endNs - slot.intendedNs(), endNs - slot.sentNs(), false);
            recorder.steps().record(slot.intendedNs() - windowStartNs, outcome, endNs - slot.intendedNs());
            slot.count(outcome);
            if (message != null) {
                recorder.example(type, outcome, message);
            }
        } else {
            recorder.recordWarmup(type, outcome, endNs - slot.sentNs());
        }
    }

    void countFailedCondition() {
        recorder.countFailedCondition();
    }

    void countLock(final boolean isWon) {
        recorder.locks().add(1, isWon ? 1 : 0);
    }

    void countMultiGet(final int asked, final int found) {
        recorder.multiGetKeys().add(asked, found);
    }

    /** When the last operation has ended, if that was after a time; after {@link #abandonAll}. */
    long lastEndNs(final long sinceNs) {
        return sinceNs
                + Arrays.stream(slots)
                        .filter(OperationSlot::measured)
                        .filter(slot -> slot.endNs() != 0)
                        .mapToLong(slot -> slot.endNs() - sinceNs)
                        .reduce(0, Math::max);
    }

    void continueOrGiveBack(final OperationSlot slot) {
        if (!next.test(slot)) {
            giveBack(slot);
        }
    }

    void giveBack(final OperationSlot slot) {
        push(slot.number());
        inFlight.decrementAndGet();
        final Thread waiting = waiter;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }

    /**
     * Records operations still in flight as unfinished; later completions are ignored. Earlier ones have been recorded when this
     * returns.
     */
    void abandonAll() {
        int abandoned = abandon();
        // A slot that is neither free nor given up belongs to a thread that is about to record its operation, or to
        // send its next step.
        final long settledNs = clock.nanoTime() + SETTLE_NS;
        while (inFlight.get() > abandoned && clock.nanoTime() - settledNs < 0) {
            awaitEnd(abandoned + 1, SETTLE_PARK_NS);
            abandoned += abandon();
        }
    }

    /** How many it found in flight. */
    private int abandon() {
        int abandoned = 0;
        for (final OperationSlot slot : slots) {
            if (slot.abandon()) {
                abandoned++;
                if (slot.measured()) {
                    final long nowNs = clock.nanoTime();
                    recorder.record(
                            slot.plan().type(),
                            Outcome.UNFINISHED,
                            nowNs - slot.intendedNs(),
                            nowNs - slot.sentNs(),
                            false);
                    recorder.steps()
                            .record(slot.intendedNs() - windowStartNs, Outcome.UNFINISHED, nowNs - slot.intendedNs());
                }
            }
        }
        return abandoned;
    }

    private void push(final int number) {
        final int stack = stackOfSlot[number];
        int top;
        do {
            top = heads.get(stack);
            below.set(number, top);
        } while (!heads.compareAndSet(stack, top, number));
    }
}
