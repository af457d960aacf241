package io.quorate.engine.internal.slot;

import io.quorate.thread.internal.Pauses;
import io.quorate.thread.internal.PerThread;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes each thread work on one operation at a time, so that callbacks never nest. If a callback starts or cancels another operation, the
 * resulting work waits until the callback has returned. So a chain of callbacks that each start the next operation needs no more stack than one.
 *
 * <p><b>Threads.</b> Thread-safe; each thread has its own turn. After {@value #MAX_IN_A_ROW} pieces of work in a row, a thread hands the rest
 * to the timer thread, so that a chain of instant answers cannot monopolise an event loop or a caller.
 *
 * <p><b>Allocation.</b> Two small objects per thread. Work items are linked directly, without wrappers.
 *
 * <p><b>Guarantee.</b> All submitted work runs exactly once, even after {@link #close}.
 */
public final class Turns {

    /** A piece of work that never runs inside other work of the same thread. */
    public abstract static class Work {

        private @Nullable Work next;
        /**
         * The turn of the thread that ran this last. Usually the same thread runs it again, and this check is cheaper than a thread-local
         * lookup.
         */
        private @Nullable Turn lastTurn;

        /** Does the work. Exceptions are lost. */
        protected abstract void run();
    }

    /** The work of one thread. */
    public static final class Turn {

        private final Thread thread = Thread.currentThread();
        private boolean taken;
        private @Nullable Work first;
        private @Nullable Work last;

        void add(final Work work) {
            final Work before = last;
            if (before == null) {
                first = work;
            } else {
                before.next = work;
            }
            last = work;
        }

        @Nullable
        Work poll() {
            final Work work = first;
            if (work != null) {
                first = work.next;
                work.next = null;
                if (first == null) {
                    last = null;
                }
            }
            return work;
        }
    }

    private static final int MAX_IN_A_ROW = 100;
    private static final long PAUSE_AFTER_CLOSE_NS = 1_000_000;

    private final PerThread<Turn> turns;
    private final Runnable wakeTimer;
    /** Work handed over by other threads: a stack, latest on top. */
    private final AtomicReference<@Nullable Work> handedOver = new AtomicReference<>();

    /**
     * Work handed over earlier. Null while a thread is running it: the timer thread, or its replacement after the close. Both may exist at once
     * for a while.
     */
    private final AtomicReference<@Nullable Turn> backlog = new AtomicReference<>(new Turn());

    private final AtomicBoolean ownThread = new AtomicBoolean();
    private volatile boolean closed;

    /** {@code wakeTimer} must make the timer thread call {@link #runHandedOver} soon. */
    public Turns(final Runnable wakeTimer) {
        this(wakeTimer, Turn::new);
    }

    /** Also takes what creates each thread's turn. */
    Turns(final Runnable wakeTimer, final Supplier<Turn> newTurn) {
        this.wakeTimer = wakeTimer;
        this.turns = new PerThread<>(newTurn);
    }

    /** Whether the current thread is inside a piece of work, so that other work has to wait for it to return. */
    public boolean isTaken() {
        return turns.get().taken;
    }

    /** Runs the work now, or after the current thread's current work. */
    public void run(final Work work) {
        final Turn turn = turnFor(work);
        if (turn == null) {
            handOver(work);
            return;
        }
        if (turn.taken) {
            turn.add(work);
            return;
        }
        turn.taken = true;
        try {
            work.run();
        } finally {
            pass(turn);
        }
    }

    /**
     * Takes the current thread's turn for work that the caller does itself; call {@link #end} afterwards. Returns null
     * if it is taken.
     */
    public @Nullable Turn begin(final Work work) {
        final Turn turn = turnFor(work);
        if (turn == null || turn.taken) {
            return null;
        }
        turn.taken = true;
        return turn;
    }

    /** Ends the turn from {@link #begin}, and runs the work that became due meanwhile. */
    public void end(final Turn turn) {
        pass(turn);
    }

    /** The current thread's turn. Null if there is no memory to create it; the work must not be lost even then. */
    private @Nullable Turn turnFor(final Work work) {
        final Turn last = work.lastTurn;
        if (last != null && last.thread == Thread.currentThread()) {
            return last;
        }
        try {
            final Turn turn = turns.get();
            work.lastTurn = turn;
            return turn;
        } catch (final OutOfMemoryError e) {
            return null;
        }
    }

    private void pass(final Turn turn) {
        if (turn.first == null) {
            turn.taken = false;
        } else {
            runWaiting(turn);
        }
    }

    private void runWaiting(final Turn turn) {
        try {
            int done = 0;
            for (Work work = turn.poll(); work != null; work = turn.poll()) {
                if (done++ < MAX_IN_A_ROW) {
                    runGuarded(work);
                } else {
                    handOver(work);
                }
            }
        } finally {
            turn.taken = false;
        }
    }

    /**
     * Runs work and swallows errors. Work handles its own exceptions; this is for an exhausted stack or heap, which must not stop the remaining
     * work.
     */
    @SuppressWarnings("EmptyCatch") // nothing can be relied on here, not even a log
    private static void runGuarded(final Work work) {
        try {
            work.run();
        } catch (final Throwable exhausted) {
            // The operation will end by its deadline.
        }
    }

    /** Hands work over to the timer thread. */
    void handOver(final Work work) {
        Work top = handedOver.get();
        work.next = top;
        while (!handedOver.compareAndSet(top, work)) {
            top = handedOver.get();
            work.next = top;
        }
        summon();
    }

    /** Makes a thread run the work that was handed over. */
    private void summon() {
        if (closed) {
            runOnOwnThread();
        } else {
            wakeTimer.run();
        }
    }

    /** Runs part of the work that was handed over, and summons a thread for the rest; false if there was none. */
    public boolean runHandedOver() {
        final Turn turn = turns.get();
        final Turn waiting = backlog.getAndSet(null);
        if (waiting == null) {
            return true;
        }
        boolean isMoreLeft = false;
        try {
            collect(waiting);
            if (waiting.first == null) {
                return false;
            }
            runSome(waiting, turn);
            isMoreLeft = waiting.first != null;
        } finally {
            backlog.set(waiting);
        }
        if (isMoreLeft) {
            summon();
        }
        return true;
    }

    private void runSome(final Turn waiting, final Turn turn) {
        turn.taken = true;
        try {
            Work work = waiting.poll();
            for (int done = 1; work != null; done++) {
                runGuarded(work);
                work = done < MAX_IN_A_ROW ? waiting.poll() : null;
            }
        } finally {
            pass(turn);
        }
    }

    /** Whether there is work left that was handed over, or a thread is running it. That thread summons another one for what it leaves. */
    private boolean isAnythingLeft() {
        final Turn waiting = backlog.get();
        return waiting == null || waiting.first != null || handedOver.get() != null;
    }

    /** Moves newly handed-over work to the end of the backlog, oldest first. */
    private void collect(final Turn waiting) {
        Work work = handedOver.get() == null ? null : handedOver.getAndSet(null);
        Work oldest = null;
        while (work != null) {
            final Work older = work.next;
            work.next = oldest;
            oldest = work;
            work = older;
        }
        while (oldest != null) {
            final Work newer = oldest.next;
            oldest.next = null;
            waiting.add(oldest);
            oldest = newer;
        }
    }

    /** Tells that the timer thread has stopped. */
    public void close() {
        closed = true;
        if (isAnythingLeft()) {
            runOnOwnThread();
        }
    }

    /**
     * Runs remaining work after the close. Callbacks that keep starting operations on a closed client still get each refusal. They run on a
     * separate, mostly sleeping thread, because they must not hold up the closing thread or a transport thread.
     */
    private void runOnOwnThread() {
        if (ownThread.compareAndSet(false, true)) {
            final Thread thread = new Thread(this::runUntilNothingIsLeft, "quorate-after-close");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void runUntilNothingIsLeft() {
        do {
            while (runHandedOver()) {
                Pauses.onOwnThread(PAUSE_AFTER_CLOSE_NS);
            }
            ownThread.set(false);
        } while (isAnythingLeft() && ownThread.compareAndSet(false, true));
    }
}
