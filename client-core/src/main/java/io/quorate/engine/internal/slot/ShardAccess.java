package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.thread.internal.Ownership;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gets work to the one thread that owns a {@link Shard}.
 *
 * <ol>
 *   <li>The owner does the work itself, without an atomic step.
 *   <li>If the shard has no owner, because its loop sleeps or it has none, a thread can take it for the moment.
 *   <li>Otherwise the work goes into the {@link Inbox}. Only a loop that wakes up ever waits, for a borrower.
 * </ol>
 *
 * <p>A thread of the application may hold locks. So it does only its own work, and leaves the inbox, with other callers'
 * callbacks, to the threads of the transport and the timer.
 *
 * <p><b>No work is lost.</b> A thread adds its work and then looks for an owner. An owner releases the shard and then looks
 * for work. A loop, which keeps its shard, gets a task instead.
 */
final class ShardAccess implements FrameListener.Replies {
    /** Asks for a {@link Shard#sweep}. */
    static final int SWEEP = 1;

    static final int RING_CHANGED = 2;

    /** The last owner has left events in the shard's own queue. */
    private static final int LEFT_OVER = 4;

    /** So that a chain of instant answers cannot keep an event loop or a caller for ever. */
    private static final int MAX_ROUNDS = 100;

    private static final long STOPPING_LOOP_NS = 1_000_000;

    final Shard shard;
    final Inbox inbox = new Inbox();
    final Ownership ownership;

    private final @Nullable LentLoop loop;

    private final LongConsumer wakeTimer;
    private final AtomicInteger signals = new AtomicInteger();
    private final AtomicBoolean isLoopCalled = new AtomicBoolean();
    private final Runnable onCalled = this::onCalled;
    private final Runnable afterFrame = this::afterFrame;

    /** The callbacks of refused operations. They have no slot, so this is where the watchdog finds them. */
    private final Queue<Runnable> refusals = new ConcurrentLinkedQueue<>();

    // Only for the owner.
    /** Whether an event is being delivered, or a burst collected, so that further events must wait in the queue. */
    private boolean isDelivering;

    /** Whether the loop will call {@link #afterFrame}. */
    private boolean isInFrame;

    /** Whether the owner has taken this shard, which has no loop, for a burst. */
    boolean isBursting;

    /** Whose frame is being read. */
    private @Nullable Node frameNode;

    ShardAccess(final Shard shard, final @Nullable LentLoop loop, final LongConsumer wakeTimer) {
        this.shard = shard;
        this.loop = loop;
        this.ownership = loop == null ? new Ownership() : loop.ownership();
        this.wakeTimer = wakeTimer;
        if (loop != null) {
            final Runnable onTick = this::onTick;
            shard.useLoopTimer(delayNs -> loop.schedule(onTick, delayNs));
        }
    }

    boolean hasLoop() {
        return loop != null;
    }

    boolean isMine() {
        return ownership.isMine();
    }

    /** Whether work has been handed over that no owner has taken yet. */
    boolean hasWork() {
        return !inbox.isEmpty() || signals.get() != 0;
    }

    void signal(final int bits) {
        signals.accumulateAndGet(bits, (before, more) -> before | more);
    }

    /** Returns the task that runs the callback of a refusal, unless the watchdog has taken it by then. */
    Runnable taskOfRefusal(final Runnable callback) {
        final Runnable task = () -> {
            if (refusals.remove(callback)) {
                callback.run();
            }
        };
        refusals.add(callback);
        return task;
    }

    void passRefusalsTo(final Executor executor) {
        for (Runnable callback = refusals.poll(); callback != null; callback = refusals.poll()) {
            executor.execute(callback);
        }
    }

    // ---- threads that take the shard for the moment

    /** For a thread of the transport or the timer. If it returns true, {@link #leave} must follow. */
    boolean tryEnter() {
        if (!ownership.tryTake()) {
            return false;
        }
        isDelivering = true;
        shard.expireClock();
        return true;
    }

    void leave() {
        try {
            work(true);
        } finally {
            release();
        }
    }

    /**
     * Takes the shard for an application thread, unless other work is waiting. If it returns true,
     * {@link #leaveAsCaller} must follow.
     */
    boolean tryEnterAsCaller() {
        if (hasWork() || !tryEnter()) {
            return false;
        }
        if (shard.queue().size() == 0) {
            return true;
        }
        release();
        return false;
    }

    void leaveAsCaller() {
        try {
            work(false);
        } finally {
            release();
        }
    }

    private void release() {
        isDelivering = false;
        if (loop == null) {
            ownership.release();
        } else {
            loop.giveBack();
        }
        if (hasWork()) {
            callOwner();
        }
    }

    /** For a thread of the transport or the timer: does the work that was handed over, or sees that the owner does. */
    void help() {
        if (tryEnter()) {
            leave();
        } else {
            callOwner();
        }
    }

    /** Makes sure that some other thread does the work that was handed over. Never throws. */
    void callOwner() {
        if (loop == null) {
            if (!ownership.isTaken()) {
                wakeTimer.accept(0);
            }
        } else if (!isLoopCalled.get() && isLoopCalled.compareAndSet(false, true) && !loop.offer(onCalled)) {
            // A loop that stops releases the shard for good.
            isLoopCalled.set(false);
            wakeTimer.accept(STOPPING_LOOP_NS);
        }
    }

    // ---- the owner

    private void onCalled() {
        isLoopCalled.set(false);
        workOnLoop();
    }

    private void onTick() {
        signal(SWEEP);
        workOnLoop();
    }

    private void afterFrame() {
        isInFrame = false;
        frameNode = null;
        workOnLoop();
    }

    private void workOnLoop() {
        isDelivering = true;
        try {
            work(true);
        } finally {
            isDelivering = false;
            if (hasWork()) {
                callOwner();
            }
        }
    }

    /** The shard's own queue. What is added to it is delivered after the present event or frame. */
    Messages queue() {
        beginFrame();
        return shard.queue();
    }

    /**
     * Invalidates the cached time, and schedules the delivery of the queue. Does nothing during a frame or an event.
     */
    void beginFrame() {
        if (!isInFrame && !isDelivering && loop != null) {
            loop.defer(afterFrame);
            isInFrame = true;
            shard.expireClock();
        }
    }

    FrameListener.@Nullable Replies onFrame(final Node node) {
        try {
            beginFrame();
        } catch (final OutOfMemoryError e) {
            return null;
        }
        shard.expireClock();
        frameNode = node;
        return isDelivering ? null : this;
    }

    @Override
    public boolean take(final long correlationId, final ReplyFrameReader reply) {
        final Slot slot = shard.find(correlationId);
        final Node node = frameNode;
        if (slot == null || node == null) {
            return false;
        }
        isDelivering = true;
        try {
            return slot.onCheckedReply(correlationId, node, reply);
        } finally {
            isDelivering = false;
        }
    }

    /** Returns the slot if it has not got the reply, because an event is under way. The caller must queue it then. */
    @Nullable
    Slot onReply(final Node node, final long correlationId, final ReplicaReply reply) {
        beginFrame();
        final Slot slot = shard.claimReply(node, correlationId);
        if (slot == null || isDelivering) {
            return slot;
        }
        isDelivering = true;
        try {
            slot.onReply(correlationId, reply);
        } finally {
            isDelivering = false;
        }
        return null;
    }

    void onFailure(
            final Node node, final long correlationId, final int fate, final int code, final @Nullable String detail) {
        beginFrame();
        final Slot slot = shard.claimFailure(node, correlationId, code);
        if (slot != null) {
            shard.failLater(slot, correlationId, fate, code, detail);
        }
    }

    private void work(final boolean takesInbox) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            if (shard.queue().size() != 0) {
                shard.deliverQueued();
            }
            // Handle replies first, so that none that has already arrived counts as late.
            if (takesInbox && !inbox.isEmpty()) {
                shard.deliver(inbox.takeAll());
            }
            final int taken = takesInbox && signals.get() != 0 ? signals.getAndSet(0) : 0;
            if ((taken & (SWEEP | RING_CHANGED)) != 0) {
                shard.sweep((taken & RING_CHANGED) != 0);
            }
            shard.flush();
            // A loop returns to its sockets. Other owners continue with the inbox, which saves waking the timer.
            if (shard.queue().size() == 0 && !(takesInbox && loop == null && hasWork())) {
                return;
            }
        }
        signal(LEFT_OVER);
    }
}
