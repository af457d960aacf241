package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The reusable memory of one operation, as its {@link Shard} sees it. A base class, so that the two parts are adjacent.
 *
 * <p><b>Threads.</b> The caller takes a slot from the pool and fills it. From its start until it returns to the pool,
 * only its shard uses it. Other threads read the id, which names that shard, and may {@link #answerFromOutside}.
 */
public abstract class Slot {
    /** The id of a slot without an operation. */
    static final long FREE = 0;

    private static final VarHandle ID =
            ConstantBootstraps.fieldVarHandle(MethodHandles.lookup(), "id", VarHandle.class, Slot.class, long.class);

    protected final int index;

    /** Link of the pool's free list. Owned by the pool while the slot is free, and published by the list's head. */
    int nextFree;

    /** Whether a loop has taken it, and keeps it for its next operation. */
    boolean staysOnLoop;

    /** The pool that has made it. */
    @Nullable
    SlotPool<?> pool;

    /** How many operations it counts as in the client's limits: one for each key. */
    protected int weight = 1;

    /** False while its start waits in a queue. */
    boolean isRunning;

    boolean isCancelledBeforeStart;
    boolean isStartedByOwner;
    boolean isLingeringLocally;
    boolean wantsTick;
    long tickNs;

    @SuppressWarnings("unused") // through ID
    private long id;

    private int generation;

    protected Slot(final int index) {
        this.index = index;
    }

    /** The id of the operation. Those of the slot's earlier operations find nothing any more. */
    protected final long id() {
        return (long) ID.getAcquire(this);
    }

    protected final boolean isStartedByOwner() {
        return isStartedByOwner;
    }

    protected final int generation() {
        return generation;
    }

    final long assignTo(final int shard) {
        generation = Correlation.nextGeneration(generation, shard);
        isCancelledBeforeStart = false;
        isStartedByOwner = false;
        final long next = Correlation.operation(generation, index);
        ID.setRelease(this, next);
        return next;
    }

    /** Gives an operation that has not started to another shard, and returns its new id. */
    final long moveTo(final int shard) {
        generation = Correlation.onShard(generation, shard);
        final long next = Correlation.operation(generation, index);
        ID.setRelease(this, next);
        return next;
    }

    final void free() {
        isRunning = false;
        wantsTick = false;
        staysOnLoop = false;
        isLingeringLocally = false;
        ID.setRelease(this, FREE);
    }

    // The events of an operation. They come one at a time, and none throws.

    /** Begins it, or ends it at once if {@code verdict} is a {@link io.quorate.quorum.internal.Decision}. */
    protected abstract void onStart(Shard shard, int verdict);

    /** Follows a {@link #claim}. */
    protected abstract void onReply(long correlationId, ReplicaReply reply);

    /** Follows a {@link #claim}. */
    protected abstract void onFailure(long correlationId, int fate, int code, @Nullable String detail);

    /** Claims and takes the reply to a first send, from a store that is known to be the node's. False for any other send. */
    protected abstract boolean onCheckedReply(long correlationId, Node node, ReplicaReply reply);

    protected abstract void onTick();

    protected abstract void onRingChanged();

    /** Ends it with a {@link io.quorate.quorum.internal.Decision}, unless it has one. */
    protected abstract void onAbandon(int decision);

    /** Makes it stop waiting for late replies. */
    protected abstract void onDisown();

    // These may be called amid an event, since a transport may answer inside a send.

    /** Stops expecting the end of a send. Returns false for a duplicate, and for a send that never was. */
    protected abstract boolean claim(long correlationId);

    /** Tells ahead of {@link #onFailure} that a claimed send has changed nothing. */
    protected abstract void noteNotApplied(long correlationId);

    /** There was no memory to queue the end of a claimed send. The next tick fails it. */
    protected abstract void noteLost(long correlationId);

    /**
     * For any thread: fails the call of an operation without its owner, unless it has its answer. A deadline does so only
     * once it has passed. User code runs on the executor, and the client's own on {@code standIn}.
     */
    protected abstract void answerFromOutside(
            long operationId, int decision, String cause, Executor executor, Executor standIn);
}
