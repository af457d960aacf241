package io.quorate.thread.internal;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Says which thread may use some state that is not thread-safe. An event loop owns its state for as long as it is
 * awake, so it pays nothing per operation. While it sleeps, a caller may borrow the state, which is cheaper than waking it.
 *
 * <p><b>Guarantee.</b> An owner sees all that earlier owners have written. <b>Allocation.</b> None.
 */
public final class Ownership {
    /**
     * The loop yields before it parks: a borrower usually has only a few system calls left, and may be waiting for this
     * processor.
     */
    private static final int YIELDS_BEFORE_PARKING = 16;

    private static final long LONGEST_PARK_NS = 100_000_000;

    private static final VarHandle OWNER = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "owner", VarHandle.class, Ownership.class, Thread.class);

    private static final VarHandle PROGRESS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "progress", VarHandle.class, Ownership.class, int.class);

    private int progress;
    private @Nullable Thread owner;
    private volatile @Nullable Thread waiter;
    private volatile boolean isStuck;

    public boolean isMine() {
        // A plain read is enough: only this thread stores itself, and it either removes itself or calls awaitRelease.
        return owner == Thread.currentThread();
    }

    public boolean isTaken() {
        return OWNER.getVolatile(this) != null;
    }

    @Nullable
    Thread owner() {
        return (Thread) OWNER.getVolatile(this);
    }

    /** An owner that stays for long calls this whenever it has looked at all its work. */
    public void noteProgress() {
        PROGRESS.setOpaque(this, progress + 1);
    }

    int progress() {
        return (int) PROGRESS.getOpaque(this);
    }

    /** Whether the owner has stopped making progress, so that other threads should avoid this state. */
    public boolean isStuck() {
        return isStuck;
    }

    /** For a {@link StallWatch}. */
    public void markStuck(final boolean isNowStuck) {
        isStuck = isNowStuck;
    }

    /** Never waits, and never passes the thread that waits in {@link #take}. */
    public boolean tryTake() {
        return !isTaken() && waiter == null && OWNER.compareAndSet(this, (Thread) null, Thread.currentThread());
    }

    /** Waits for a borrower. Only for the one event loop that the state belongs to. */
    @SuppressWarnings("ThreadPriorityCheck") // see YIELDS_BEFORE_PARKING
    public void take() {
        if (tryTake()) {
            return;
        }
        final Thread self = Thread.currentThread();
        waiter = self;
        for (int tries = 0; !OWNER.compareAndSet(this, (Thread) null, self); tries++) {
            if (tries < YIELDS_BEFORE_PARKING) {
                Thread.yield();
            } else {
                Pauses.onOwnThread(LONGEST_PARK_NS);
            }
        }
        waiter = null;
    }

    /** For an owner that another thread has begun to evict. That one's next step is {@link #release}, which nothing can block. */
    @SuppressWarnings("ThreadPriorityCheck") // the other thread may be waiting for this processor
    public void awaitRelease() {
        while (owner() == Thread.currentThread()) {
            Thread.yield();
        }
    }

    /**
     * Releases the ownership with a full fence. The caller then sees all work that was added by threads which failed to
     * take it.
     */
    public void release() {
        noteProgress();
        OWNER.setVolatile(this, (Thread) null);
        final Thread waiting = waiter;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }
}
