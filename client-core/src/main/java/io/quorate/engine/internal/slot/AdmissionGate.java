package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits operations once the client is connected, within {@code maxInFlight} and {@code maxInFlightBytes}. A future or
 * a callback is admitted or refused at once. A blocking caller waits in a queue; see {@link WaitingCaller}.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free, so a virtual thread is never pinned. Only {@link #retry} and the
 * {@code await} methods block. <b>Allocation.</b> Only for a wait or a refusal.
 */
public final class AdmissionGate {
    /*
     * Capacity is taken on behalf of the first waiter before it is woken, so nobody can snatch it. No wake-up is lost:
     * a waiter joins and then serves the queue, and an operation leaves and then looks for waiters.
     */

    /** Enough for twice the highest limit of operations. The other bits hold more bytes than a machine has. */
    private static final int OPERATION_BITS = 20;

    private static final long OPERATION_MASK = (1L << OPERATION_BITS) - 1;

    private static final int REPAIR_SHARE = 4;
    private static final String OVERLOAD_ADVICE = Overload.CAUSE + ": slow down";

    private final int maxOperations;
    private final long maxBytes;
    /** Operations in the low bits and their bytes above, so that one atomic step counts both. */
    private final AtomicLong counts = new AtomicLong();

    private final AtomicLong keptForRepair = new AtomicLong();
    private final Env env;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiterCount = new AtomicInteger();
    private final AtomicInteger serveRequests = new AtomicInteger();
    private final CountDownLatch started = new CountDownLatch(1);

    private volatile Credit[] credits = {};
    private @Nullable Overload overload;
    private volatile boolean isOpen = true;
    private volatile Supplier<@Nullable String> startProblem = () -> null;

    /** The counts that last exceeded a limit. By the time of an error's message, the present ones may be far lower. */
    private volatile long refusedCounts;

    /** {@code isSettled} is set by whoever is first: the thread that gives it capacity, or its own as it gives up. */
    private record Waiter(Thread thread, long bytes, AtomicBoolean isSettled) {}

    public AdmissionGate(final int maxOperations, final long maxBytes, final Env env) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
        this.env = env;
    }

    /** Before the client is shared. */
    public void explainBy(final Overload newOverload) {
        overload = newOverload;
    }

    // ---- the client's start

    /** For a client that callers get before it has connected. {@code problem} says why it has not. */
    public void closeUntilStarted(final Supplier<@Nullable String> problem) {
        startProblem = problem;
        isOpen = false;
    }

    /** Opens the gate once the start has ended, even if it ended because the client was closed. */
    public void open() {
        isOpen = true;
        started.countDown();
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** Blocks until the client is connected. Returns false at the deadline, and on an interrupt, which it keeps. */
    public boolean awaitOpen(final long deadlineNs) {
        try {
            return isOpen || started.await(deadlineNs - env.nowNs(), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    // ---- entering and leaving

    /** Admits an operation. One whose caller can wait does not pass those who are waiting. */
    public boolean enter(final long bytes, final @Nullable Object attachment) {
        if (!(attachment instanceof WaitingCaller caller && caller.hasBlockedCaller())) {
            return !(attachment instanceof WaitingCaller key && key.admissionState() == AdmissionState.REFUSED)
                    && enter(bytes);
        }
        if (caller.admissionState() == AdmissionState.HOLDS_CAPACITY) {
            counts.addAndGet(1 + (bytes << OPERATION_BITS));
            return true;
        }
        return caller.admissionState() == AdmissionState.FIRST && !hasWaiters() && enter(bytes);
    }

    /** Returns false, with unchanged counts, if a limit is reached. */
    boolean enter(final long bytes) {
        if (isBeyondLimits(counts.addAndGet(1 + (bytes << OPERATION_BITS)))) {
            final long exact = withoutCredits(counts.get());
            if (isBeyondLimits(exact)) {
                refusedCounts = exact;
                leave(bytes);
                return false;
            }
        }
        return true;
    }

    /** Whether a new batch must fail as a whole. Under overload, those that are admitted in part would pile up, and fail in part. */
    public boolean refusesBatch(final int keyCount) {
        if (overload == null || !overload.pressure().hasLongWaits()) {
            return false;
        }
        final long entered = counts.get() + keyCount;
        if (isBeyondLimits(entered)) {
            refusedCounts = entered;
        }
        return isBeyondLimits(entered);
    }

    /** Whether {@link #enterAll} would succeed now. */
    public boolean hasCapacity(final int operations, final long bytes) {
        return isOpen && !hasWaiters() && !isBeyondLimits(counts.get() + operations + (bytes << OPERATION_BITS));
    }

    /** Admits several operations, or none of them. */
    public boolean enterAll(final int operations, final long bytes) {
        return !hasWaiters() && enterIfFree(operations, bytes);
    }

    public void leave(final long bytes) {
        leaveAll(1, bytes);
    }

    public void leaveAll(final int operations, final long bytes) {
        giveBack(operations + (bytes << OPERATION_BITS));
    }

    /** Frees the bytes of an operation that has left without them, because its slot still held its value. */
    public void freeBytes(final long bytes) {
        giveBack(bytes << OPERATION_BITS);
    }

    /**
     * Lets a decided get keep its value for a read repair. Such values get only what operations in flight leave of the
     * limit, and at most a quarter of it. They never keep an operation out.
     */
    public boolean tryKeepForRepair(final long bytes) {
        final long kept = keptForRepair.addAndGet(bytes);
        if (kept > maxBytes / REPAIR_SHARE || kept + bytes() > maxBytes) {
            endKeepForRepair(bytes);
            return false;
        }
        return true;
    }

    public void endKeepForRepair(final long bytes) {
        keptForRepair.addAndGet(-bytes);
    }

    private void giveBack(final long counted) {
        counts.addAndGet(-counted);
        if (hasWaiters()) {
            serve();
        }
    }

    /** The error of an operation that could not enter, or found the gate closed. */
    public QuorateException refusal(final @Nullable Object attachment, final boolean wasOpen) {
        final AdmissionState wait = attachment instanceof WaitingCaller caller && caller.hasBlockedCaller()
                ? caller.admissionState()
                : null;
        if (wait != null && Thread.currentThread().isInterrupted()) {
            return new OperationCancelledException(
                    "the operation was not started: thread "
                            + Thread.currentThread().getName() + " was interrupted while it waited",
                    ErrorDetails.TRANSIENT);
        }
        if (!wasOpen) {
            final String problem = startProblem.get();
            return new NoNodesException(
                    "the client is not connected yet" + (problem == null ? "" : ": " + problem),
                    ErrorDetails.TRANSIENT);
        }
        final boolean isOverload = overload != null && overload.explainsRefusal();
        final long refused = refusedCounts;
        if (wait == AdmissionState.TOO_LATE || refused == 0) {
            return new OverloadedException(
                    "the call was not started: its timeout had passed when thread "
                            + Thread.currentThread().getName()
                            + " got its turn; "
                            + (isOverload ? OVERLOAD_ADVICE : "use fewer calling threads, or raise the timeout"),
                    ErrorDetails.TRANSIENT);
        }
        final String limit = (refused & OPERATION_MASK) > maxOperations
                ? "operations in flight have reached the limit of maxInFlight=" + maxOperations
                : "keys and values in flight would have " + (refused >> OPERATION_BITS)
                        + " bytes, above the limit of maxInFlightBytes=" + maxBytes;
        return new OverloadedException(
                "the client is full: " + limit + (wait == null ? "" : ", until the call's deadline") + "; "
                        + (isOverload ? OVERLOAD_ADVICE : "slow down, or raise the limit"),
                ErrorDetails.TRANSIENT);
    }

    // ---- callers that wait

    /** Starts an operation that was deferred, after a wait. {@code begin} takes the time that is left. */
    public <T> T retry(
            final WaitingCaller caller, final long bytes, final long timeoutNs, final LongFunction<T> begin) {
        final long deadlineNs = env.nowNs() + timeoutNs;
        final AdmissionState admissionState = await(bytes, deadlineNs);
        try {
            final long leftNs = deadlineNs - env.nowNs();
            caller.noteWait(timeoutNs - leftNs);
            caller.admissionState(
                    leftNs > 0 || admissionState == AdmissionState.GAVE_UP ? admissionState : AdmissionState.TOO_LATE);
            return begin.apply(Math.max(1, leftNs));
        } finally {
            release(admissionState, bytes);
        }
    }

    /** Waits for the start and for capacity. The caller begins its operation, and then calls {@link #release}. */
    public AdmissionState await(final long bytes, final long deadlineNs) {
        return awaitOpen(deadlineNs) && awaitCapacity(bytes, deadlineNs)
                ? AdmissionState.HOLDS_CAPACITY
                : AdmissionState.GAVE_UP;
    }

    public void release(final AdmissionState admissionState, final long bytes) {
        if (admissionState == AdmissionState.HOLDS_CAPACITY) {
            leave(bytes);
        }
    }

    private boolean hasWaiters() {
        return waiterCount.get() != 0;
    }

    /** Returns true with capacity for one operation; false at the deadline, or after an interrupt, which stays set. */
    private boolean awaitCapacity(final long bytes, final long deadlineNs) {
        final Waiter waiter = new Waiter(Thread.currentThread(), bytes, new AtomicBoolean());
        waiters.add(waiter);
        waiterCount.incrementAndGet();
        serve();
        while (!waiter.isSettled.get()) {
            final long leftNs = deadlineNs - env.nowNs();
            if (leftNs > 0 && !waiter.thread.isInterrupted()) {
                LockSupport.parkNanos(this, leftNs);
            } else if (waiter.isSettled.compareAndSet(false, true)) {
                // A smaller operation behind this one may fit.
                serve();
                return false;
            }
        }
        return true;
    }

    /** Hands out the free capacity. If another thread is already doing that, makes that thread repeat it instead. */
    private void serve() {
        if (serveRequests.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            serveFromTheFront();
            seen = serveRequests.addAndGet(-seen);
        } while (seen != 0);
    }

    private void serveFromTheFront() {
        for (Waiter first = waiters.peek(); first != null; first = waiters.peek()) {
            if (!first.isSettled.get()) {
                if (!enterIfFree(1, first.bytes)) {
                    return;
                }
                if (first.isSettled.compareAndSet(false, true)) {
                    LockSupport.unpark(first.thread);
                } else {
                    leave(first.bytes);
                }
            }
            waiters.remove();
            waiterCount.decrementAndGet();
        }
    }

    /** Unlike {@link #enter}, it never exceeds a limit temporarily, since undoing that would have to wake the queue. */
    private boolean enterIfFree(final int operations, final long operationBytes) {
        while (true) {
            final long before = counts.get();
            final long entered = before + operations + (operationBytes << OPERATION_BITS);
            if (isBeyondLimits(entered)) {
                refusedCounts = entered;
                return false;
            }
            if (counts.compareAndSet(before, entered)) {
                return true;
            }
        }
    }

    // ---- counts

    private boolean isBeyondLimits(final long entered) {
        return (entered & OPERATION_MASK) > maxOperations || entered >> OPERATION_BITS > maxBytes;
    }

    public int maxOperations() {
        return maxOperations;
    }

    public long maxBytes() {
        return maxBytes;
    }

    public int operations() {
        return (int) (withoutCredits(counts.get()) & OPERATION_MASK);
    }

    public long bytes() {
        return withoutCredits(counts.get()) >> OPERATION_BITS;
    }

    private long withoutCredits(final long counted) {
        long operations = counted & OPERATION_MASK;
        long bytes = counted >> OPERATION_BITS;
        for (final Credit credit : credits) {
            final long kept = credit.kept.get();
            operations -= kept & OPERATION_MASK;
            bytes -= kept >> OPERATION_BITS;
        }
        return Math.max(0, operations) + (Math.max(0, bytes) << OPERATION_BITS);
    }

    /** Before the client is shared. */
    Credit newCredit() {
        final Credit[] more = Arrays.copyOf(credits, credits.length + 1);
        more[more.length - 1] = new Credit();
        credits = more;
        return more[more.length - 1];
    }

    /**
     * The capacity that a loop's operations have left during one frame. Those that their callbacks start take it over,
     * so neither needs an atomic step. Beyond half of a limit it stays empty, and every operation is counted singly. If
     * callers fill the other half within one frame, each loop can pass the limit by one, or cause a refusal just below it.
     */
    final class Credit {
        /** As {@link #counts}. Only the loop's owner writes it. */
        private final AtomicLong kept = new AtomicLong();

        boolean tryEnter(final long operationBytes) {
            final long before = kept.getPlain();
            if ((before & OPERATION_MASK) == 0 || before >> OPERATION_BITS < operationBytes || !isFarFromLimits()) {
                return false;
            }
            kept.setRelease(before - 1 - (operationBytes << OPERATION_BITS));
            return true;
        }

        boolean tryLeave(final long operationBytes) {
            if (!isFarFromLimits()) {
                return false;
            }
            kept.setRelease(kept.getPlain() + 1 + (operationBytes << OPERATION_BITS));
            return true;
        }

        /** At the end of the frame. */
        void settle() {
            final long rest = kept.getPlain();
            if (rest != 0) {
                kept.setRelease(0);
                giveBack(rest);
            }
        }

        private boolean isFarFromLimits() {
            final long counted = counts.get();
            return (counted & OPERATION_MASK) <= maxOperations / 2
                    && counted >> OPERATION_BITS <= maxBytes / 2
                    && !hasWaiters();
        }
    }
}
