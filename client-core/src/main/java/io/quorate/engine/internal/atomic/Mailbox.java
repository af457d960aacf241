package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.StepAborted;
import io.quorate.thread.internal.Ownership;
import io.quorate.thread.internal.SparePools;
import io.quorate.time.Env;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks and timers one at a time, without a thread or a lock. The thread that posts a task runs it, unless another
 * one is at work already; that one runs it then. So all state of atomic keys is confined to the thread that is running
 * tasks.
 *
 * <p><b>User code</b> may block, and leases must be renewed all the same. So it runs only between {@link #beginUserCode}
 * and {@link #endUserCode}, where all state is consistent. The watchdog can {@link #evict} a worker that stays there.
 * Another thread then continues, and the evicted one leaves by {@link Evicted} without touching anything.
 *
 * <p>A thread of the application may hold locks, and has a deadline of its own. So it runs only the user code of the
 * call that it is making, its <i>origin</i>, and leaves the rest to the timer.
 *
 * <p><b>Threads.</b> Only within a task, but for the methods that are marked for any thread.
 */
final class Mailbox {

    /** After so many passes a thread leaves the rest to the timer thread, since it has work of its own. */
    private static final int MAX_PASSES = 16;

    private static final int MAX_TASKS_PER_PASS = 4_096;

    /** Whoever catches it is no longer the worker, and must throw it on. */
    static final class Evicted extends StepAborted {
        private static final long serialVersionUID = 1L;
    }

    /** Decides where a task runs while user code is offloaded. */
    enum TaskKind {
        CONTINUATION,
        /** For a listener. It is dropped while the mailbox {@linkplain #isCongested is congested}. */
        EVENT,
        UPDATE_FUNCTION,
        LOSS_NOTICE,
        /** It starts the next keys of a blocking batch, which calls the listener but no continuation. */
        BATCH_STEP,
        /** It only wakes a blocked caller, and so needs no thread. */
        WAKE_UP
    }

    private record UserTask(@Nullable Object origin, TaskKind kind, Runnable code) {}

    /** Made ahead, since an evicted thread must leave even without memory. */
    private final Evicted evicted = new Evicted();

    private final Env env;
    private final Consumer<Throwable> onFault;
    private final Runnable afterPass;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<UserTask> userTasks = new ArrayDeque<>();
    private final Ownership worker = new Ownership();

    /** The number of the user code that the worker is in, or 0. Whoever resets it owns the mailbox. */
    private final AtomicLong userCode = new AtomicLong();

    private final Timers timers;
    private long userCodeCount;

    /** What the worker is here for; null if it is a thread of the client. */
    private @Nullable Object workerOrigin;

    /** Runs all user code for a while after an eviction. */
    private volatile @Nullable SparePools offload;

    private volatile boolean needsTick;
    private volatile boolean isClosing;
    private boolean isClosed;

    /** {@code afterPass} runs after each series of tasks, so that it can do their work together. */
    Mailbox(final Env env, final Runnable afterPass, final Consumer<Throwable> onFault) {
        this.env = env;
        this.timers = new Timers(env.nowNs());
        this.afterPass = afterPass;
        this.onFault = onFault;
    }

    // ---- for any thread

    /** For a thread of the client. */
    void post(final Runnable task) {
        submit(null, task);
    }

    void postAsCaller(final Object origin, final Runnable task) {
        submit(origin, task);
    }

    /** Posts the task that closes. The timer thread is about to stop, so no thread may leave work to it. */
    void postLast(final Runnable task) {
        isClosing = true;
        post(task);
    }

    /** The origin of a new call: itself, unless it follows from what a caller is doing here. */
    Object originOf(final Object call) {
        return Objects.requireNonNullElse(worker.isMine() ? workerOrigin : null, call);
    }

    /** The timer thread has woken up, and has cleared all wake-up requests. */
    void onTick() {
        if (needsTick) {
            post(() -> {});
        } else {
            work(null);
        }
    }

    Ownership worker() {
        return worker;
    }

    /** Takes the mailbox from its worker, if that is in user code. A task must follow that resumes its work. */
    boolean evict(final SparePools spare) {
        if (userCode.getAndSet(0) == 0) {
            return false;
        }
        offload = spare;
        worker.release();
        return true;
    }

    void endOffloading() {
        offload = null;
    }

    /** Whether so much user code waits for a thread that no more futures should be started. */
    boolean isCongested() {
        final SparePools spare = offload;
        return spare != null && spare.callbacks().isFull();
    }

    // ---- within a task

    Timers.Timer schedule(final long atNs, final Runnable task) {
        return timers.schedule(atNs, env.nowNs(), task);
    }

    void cancel(final Timers.@Nullable Timer timer) {
        if (timer != null) {
            timers.cancel(timer);
        }
    }

    /** There is no timer thread from now on, so every timer is due at once. */
    void close() {
        isClosed = true;
    }

    /** Runs user code after the present task, possibly on another thread. In order, unless some has blocked. */
    void tell(final @Nullable Object origin, final TaskKind kind, final Runnable code) {
        userTasks.add(new UserTask(origin, kind, code));
    }

    boolean mayRunUserCode(final @Nullable Object origin) {
        return offload == null && isOwnOrigin(origin);
    }

    private boolean isOwnOrigin(final @Nullable Object origin) {
        return workerOrigin == null || workerOrigin == origin || isClosing;
    }

    /** Until {@link #endUserCode}, this thread must use nothing that is confined to the mailbox. */
    long beginUserCode() {
        final long number = ++userCodeCount;
        userCode.setRelease(number);
        return number;
    }

    /** Throws {@link Evicted} if this thread is no longer the worker. */
    void endUserCode(final long number) {
        if (!userCode.compareAndSet(number, 0)) {
            // Until the watchdog has released it, this thread counts as the worker, which must not block for a result.
            worker.awaitRelease();
            throw evicted;
        }
    }

    void runUserCode(final Runnable code) {
        final long number = beginUserCode();
        try {
            run(code);
        } finally {
            endUserCode(number);
        }
    }

    private void submit(final @Nullable Object origin, final Runnable task) {
        // Mostly the mailbox is free, and the task needs no place in the queue.
        if (!tasks.isEmpty() || !worker.tryTake()) {
            tasks.add(task);
            work(origin);
        } else if (passAndLeave(origin, task)) {
            work(origin);
        }
    }

    /** Returns false if this thread was evicted. */
    private boolean passAndLeave(final @Nullable Object origin, final @Nullable Runnable first) {
        try {
            workerOrigin = origin;
            if (first != null) {
                runAndTell(first);
            }
            pass();
        } catch (final Evicted e) {
            return false;
        } catch (final Throwable fault) {
            worker.release();
            throw fault;
        }
        // It would keep a finished call, and its values, in memory.
        workerOrigin = null;
        worker.release();
        return true;
    }

    private void work(final @Nullable Object origin) {
        int passes = 0;
        // Check again after leaving: a thread that posted just before has left its task to this one.
        while (!tasks.isEmpty() && worker.tryTake() && passAndLeave(origin, null)) {
            if (++passes >= MAX_PASSES && !isClosing && !tasks.isEmpty()) {
                env.wakeAt(env.nowNs());
                return;
            }
        }
    }

    private void pass() {
        for (int i = 0; i < MAX_TASKS_PER_PASS && !tasks.isEmpty(); i++) {
            runAndTell(tasks.remove());
        }
        for (Runnable due = nextTimer(); due != null; due = nextTimer()) {
            runAndTell(due);
        }
        runAndTell(afterPass);
        needsTick = !timers.isEmpty() || !userTasks.isEmpty();
        if (needsTick) {
            env.wakeAt(userTasks.isEmpty() ? timers.nextPollNs() : env.nowNs());
        }
    }

    private @Nullable Runnable nextTimer() {
        if (isClosed) {
            timers.expireAll();
        }
        return timers.isEmpty() ? null : timers.poll(env.nowNs());
    }

    private void runAndTell(final Runnable task) {
        run(task);
        while (!userTasks.isEmpty()) {
            final SparePools spare = offload;
            if (spare == null && !isOwnOrigin(userTasks.element().origin())) {
                return;
            }
            final UserTask next = userTasks.remove();
            if (spare == null) {
                runUserCode(next.code());
            } else {
                offload(next, spare);
            }
        }
    }

    private void offload(final UserTask task, final SparePools spare) {
        final Executor executor =
                switch (task.kind()) {
                    case CONTINUATION -> spare.callbacks();
                    case EVENT -> isCongested() ? dropped -> {} : spare.callbacks();
                    case UPDATE_FUNCTION -> spare.functions();
                    case LOSS_NOTICE -> spare.losses();
                    case BATCH_STEP -> spare.standIns();
                    case WAKE_UP -> Runnable::run;
                };
        executor.execute(() -> run(task.code()));
    }

    private void run(final Runnable task) {
        try {
            task.run();
        } catch (final Evicted e) {
            throw e;
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }
}
