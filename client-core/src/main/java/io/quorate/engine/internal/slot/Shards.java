package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.ReplyReceiver;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.Decision;
import io.quorate.thread.internal.Pauses;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.ReplyRun;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@link Shard} of each operation, and routes its events there.
 *
 * <p>Each loop that the transport lends has a shard. An operation that starts on a loop stays there; any other goes to
 * the loop of its key. The remaining shards have no thread of their own. They serve transports that call back on any
 * thread, and a caller takes the first that is free. No thread runs the events of two shards at once.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. <b>Allocation.</b> None in steady state.
 */
public final class Shards implements ReplyReceiver {
    private static final int MAX_LOOPS = Correlation.MAX_SHARDS / 2;

    /**
     * Slots that the pool needs beyond the configured limits: for the reserves of event loops, for read repairs, and
     * for operations that are about to stop lingering.
     */
    public static final int SPARE_SLOTS = 2 * MAX_LOOPS * Reserves.MAX_KEPT_SLOTS;

    /** The detail of a send that counts as failed because the client could not copy its reply. */
    public static final String NOT_TAKEN = "this client could not take its answer, for example for lack of memory";

    /** This share of the lingering operations is divided among the loops, so that healthy ones need no shared table. */
    private static final int LOOPS_LINGERING_SHARE = 4;

    private static final long PAUSE_AFTER_CLOSE_NS = 1_000_000;

    /** Those with a loop come first. */
    private final ShardAccess[] all;

    private final int loopCount;
    private final SlotPool<?> slots;
    private final LingeringTable lingering;
    private final StuckShards stuck;
    private final Env env;
    private final ClientMetrics metrics;
    private final GuardedListener listener;

    /** The shards from this index on have never had work. */
    private final AtomicInteger usedCount;

    private final AtomicBoolean hasOwnThread = new AtomicBoolean();
    private volatile boolean hasTimer = true;

    private volatile boolean isDraining;

    public Shards(
            final List<? extends LentLoop> loops,
            final SlotPool<?> slots,
            final AdmissionGate gate,
            final SendWindow window,
            final int maxLingering,
            final Env env,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        this.loopCount = Math.min(loops.size(), MAX_LOOPS);
        this.all = new ShardAccess[loopCount + MAX_LOOPS];
        this.usedCount = new AtomicInteger(loopCount);
        this.slots = slots;
        this.env = env;
        this.metrics = metrics;
        this.listener = listener;
        final int allowance = loopCount == 0 ? 0 : maxLingering / LOOPS_LINGERING_SHARE / loopCount;
        this.lingering = new LingeringTable(maxLingering - loopCount * allowance);
        for (int i = 0; i < all.length; i++) {
            final Reserves reserves = i < loopCount
                    ? Reserves.ofLoop(slots, gate, window, allowance)
                    : Reserves.none(slots, gate, window);
            final Shard shard = new Shard(i, reserves, slots, env, metrics, listener);
            all[i] = new ShardAccess(shard, i < loopCount ? loops.get(i) : null, this::wakeTimer);
        }
        this.stuck = new StuckShards(all, loopCount > 0 ? loopCount : all.length, slots, this::use);
    }

    public StuckShards stuck() {
        return stuck;
    }

    // ---- starts

    /** The shard of the loop that this thread owns; null if it owns none. */
    public @Nullable Shard ownLoop() {
        if (loopCount == 0) {
            return null;
        }
        final ShardAccess own = ownAmong(loopCount);
        if (own == null) {
            return null;
        }
        own.beginFrame();
        if (stuck.isStuck(own.shard.index())) {
            // With the time of its frame, a new operation might be overdue at once.
            own.shard.expireClock();
        }
        return own.shard;
    }

    /** Starts the operation in a slot, and returns its id. If this throws, it has not started. */
    public long start(final Slot slot, final long keyHash, final long nowNs) {
        final ShardAccess own = own();
        if (own == null || (loopCount > 0 && !own.hasLoop())) {
            return own != null && own.isBursting
                    ? startInBurst(slot, loopOf(keyHash))
                    : startFromOutside(slot, keyHash, nowNs, own == null);
        }
        final long id = slot.assignTo(own.shard.index());
        slot.isStartedByOwner = true;
        own.queue().add(Messages.START, id);
        return id;
    }

    private ShardAccess loopOf(final long keyHash) {
        return all[stuck.orNextFree(Math.floorMod((int) keyHash, loopCount))];
    }

    private static long startInBurst(final Slot slot, final ShardAccess home) {
        final long id = slot.assignTo(home.shard.index());
        home.inbox.addToBurst(id);
        return id;
    }

    private long startFromOutside(final Slot slot, final long keyHash, final long nowNs, final boolean mayEnter) {
        final ShardAccess home = loopCount > 0 ? loopOf(keyHash) : all[stuck.orNextFree(slot.index % all.length)];
        final ShardAccess entered;
        if (loopCount == 0) {
            entered = enterAnyWithoutLoop();
        } else {
            // The caller borrows only an idle loop. A loop with operations in flight wakes soon anyway, and batches
            // their requests.
            entered = mayEnter && home.shard.undecidedCount() == 0 && home.tryEnterAsCaller() ? home : null;
        }
        if (entered == null) {
            final long id = slot.assignTo(home.shard.index());
            home.inbox.add(Messages.START, id);
            home.callOwner();
            return id;
        }
        final long id = slot.assignTo(entered.shard.index());
        try {
            try {
                entered.shard.setClock(nowNs);
                entered.shard.start(slot);
            } finally {
                entered.leaveAsCaller();
            }
        } catch (final Throwable fault) {
            listener.onFault("the start of an operation", fault);
        }
        return id;
    }

    /** Runs the callback of an operation that has no slot: now, or after the callback that this thread is in. */
    public void run(final Runnable callback) {
        final ShardAccess own = own();
        // Callbacks that ignore the close must not keep a loop busy, which other clients may share.
        if (own != null && !(own.hasLoop() && own.shard.isClosed())) {
            own.queue().addTask(own.taskOfRefusal(callback));
            return;
        }
        final ShardAccess entered = own == null ? enterIdleWithoutLoop() : null;
        if (entered == null) {
            final ShardAccess first = use(loopCount);
            first.inbox.addTask(first.taskOfRefusal(callback));
            first.callOwner();
            return;
        }
        try {
            callback.run();
        } finally {
            entered.leaveAsCaller();
        }
    }

    public boolean hasLoops() {
        return loopCount > 0;
    }

    /**
     * Holds this thread's operations back until {@link #endBurst}, so that they share frames. Returns false if no
     * {@code endBurst} must follow: inside a callback, whose operations are held back anyway, or if no shard is free.
     */
    public boolean beginBurst() {
        final ShardAccess own = own();
        if (own != null) {
            own.shard.queue().markBurst();
            return false;
        }
        final ShardAccess entered = enterAnyWithoutLoop();
        if (entered == null) {
            return false;
        }
        entered.isBursting = true;
        entered.shard.queue().markBurst();
        return true;
    }

    public void endBurst() {
        final ShardAccess own = Objects.requireNonNull(own());
        own.isBursting = false;
        for (int i = 0; i < loopCount; i++) {
            if (all[i].inbox.endBurst()) {
                all[i].callOwner();
            }
        }
        own.leaveAsCaller();
    }

    /** Whether this thread owns a shard, and so must not wait for an operation. */
    public boolean isOwner() {
        return own() != null;
    }

    private @Nullable ShardAccess own() {
        return ownAmong(usedCount.get());
    }

    private @Nullable ShardAccess ownAmong(final int count) {
        // Fast path: many clients have only one event loop.
        if (all[0].isMine()) {
            return all[0];
        }
        for (int i = 1; i < count; i++) {
            if (all[i].isMine()) {
                return all[i];
            }
        }
        return null;
    }

    private @Nullable ShardAccess enterAnyWithoutLoop() {
        for (int i = loopCount; i < all.length; i++) {
            if (use(i).tryEnterAsCaller()) {
                return all[i];
            }
        }
        return null;
    }

    /**
     * Takes a shard without an event loop. Prefers one without undecided operations, since those would have to wait for
     * the caller's callback.
     */
    private @Nullable ShardAccess enterIdleWithoutLoop() {
        for (int i = loopCount; i < all.length; i++) {
            if (all[i].shard.undecidedCount() == 0 && use(i).tryEnterAsCaller()) {
                return all[i];
            }
        }
        return enterAnyWithoutLoop();
    }

    private ShardAccess use(final int index) {
        if (usedCount.get() <= index) {
            usedCount.accumulateAndGet(index + 1, Math::max);
        }
        return all[index];
    }

    // ---- the ends of sends

    @Override
    public FrameListener.@Nullable Replies onFrame(final Node node) {
        final ShardAccess own = own();
        return own != null && own.hasLoop() ? own.onFrame(node) : null;
    }

    @Override
    public void onReply(final Node node, final long correlationId, final ReplicaReply reply) {
        final ShardAccess target = shardOf(correlationId);
        if (target == null) {
            return;
        }
        if (!isWellFormed(reply)) {
            onFailure(
                    node,
                    correlationId,
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_PROTOCOL,
                    "its reply claims a value that is not there");
        } else if (!target.isMine()) {
            onReplyFromOutside(target, node, correlationId, reply);
        } else {
            final Slot waiting = target.onReply(node, correlationId, reply);
            if (waiting != null) {
                queueReply(target, waiting, correlationId, reply);
            }
        }
    }

    @Override
    public ReplyRun newRun(final Node node) {
        return new ChunkRun(node);
    }

    private void queueReply(
            final ShardAccess own, final Slot slot, final long correlationId, final ReplicaReply reply) {
        try {
            own.queue().addReply(null, correlationId, reply);
        } catch (final Throwable fault) {
            listener.onFault("a reply", fault);
            own.shard.failLater(
                    slot, correlationId, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, NOT_TAKEN);
        }
    }

    private void onReplyFromOutside(
            final ShardAccess target, final Node node, final long correlationId, final ReplicaReply reply) {
        if (own() == null && target.tryEnter()) {
            try {
                final Slot slot = target.shard.claimReply(node, correlationId);
                if (slot != null) {
                    slot.onReply(correlationId, reply);
                }
            } finally {
                target.leave();
            }
            return;
        }
        try {
            target.inbox.addReply(node, correlationId, reply);
        } catch (final Throwable fault) {
            listener.onFault("a reply", fault);
            target.inbox.addFailure(
                    node, correlationId, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, NOT_TAKEN);
        }
        help(target);
    }

    @Override
    public void onFailure(
            final Node node, final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final ShardAccess target = shardOf(correlationId);
        if (target != null && target.isMine()) {
            target.onFailure(node, correlationId, fate, code, detail);
        } else if (target != null) {
            target.inbox.addFailure(node, correlationId, fate, code, detail);
            help(target);
        }
    }

    /** Null for an id that was never handed out. Such a callback says nothing about the node's health. */
    private @Nullable ShardAccess shardOf(final long correlationId) {
        final int index = Correlation.shard(correlationId);
        if (index < usedCount.get() && Correlation.slot(correlationId) < slots.size()) {
            return all[index];
        }
        metrics.increment(Counter.STRAY_REPLIES);
        return null;
    }

    private boolean isWellFormed(final ReplicaReply reply) {
        try {
            final int offset = reply.valueOffset();
            final int length = reply.valueLength();
            return offset >= 0 && length >= 0 && length <= reply.bytes().limit() - offset;
        } catch (final Throwable fault) {
            listener.onTransportFault("a reply", fault);
            return false;
        }
    }

    private void help(final ShardAccess target) {
        if (own() == null) {
            target.help();
        } else {
            target.callOwner();
        }
    }

    // ---- other events of one operation; they do nothing if it has ended

    public void cancel(final long operationId) {
        post(Messages.CANCEL, slots.presentId(operationId));
    }

    /** Cancels an operation, and answers its caller on this thread, unless the owner is just doing so. */
    public void cancelNow(final long operationId) {
        final long id = slots.presentId(operationId);
        if (id != Slot.FREE && !tryDeliver(Messages.CANCEL, id)) {
            slots.get(Correlation.slot(id)).answerFromOutside(id, Decision.CANCELLED, "", Runnable::run, Runnable::run);
            cancel(id);
        }
    }

    public void tick(final long operationId) {
        post(Messages.TICK, operationId);
    }

    /** Lets a decided operation wait for late replies. That may make the oldest ones stop waiting. */
    public void linger(final Slot slot) {
        long disowned = LingeringTable.NONE;
        for (int place = 0; place < slot.weight; place++) {
            final long evicted = lingering.enter(slot.id());
            if (evicted != disowned) {
                disowned = evicted;
                post(Messages.DISOWN, evicted);
            }
        }
    }

    private void post(final int kind, final long operationId) {
        if (slots.findOperation(operationId) == null) {
            return;
        }
        final ShardAccess target = all[Correlation.shard(operationId)];
        if (target.isMine()) {
            target.queue().add(kind, operationId);
        } else if (!tryDeliver(kind, operationId)) {
            target.inbox.add(kind, operationId);
            target.callOwner();
        }
    }

    /** Delivers an event on this thread, if that owns no shard and the operation's is free. */
    private boolean tryDeliver(final int kind, final long operationId) {
        final ShardAccess target = all[Correlation.shard(operationId)];
        if (own() != null || !target.tryEnterAsCaller()) {
            return false;
        }
        try {
            target.queue().add(kind, operationId);
        } finally {
            target.leaveAsCaller();
        }
        return true;
    }

    // ---- events of all operations

    /** For the timer thread: ends what is overdue, and does the work that callers have left. */
    public void onTimer(final long nowNs) {
        for (int i = 0; i < usedCount.get(); i++) {
            if (all[i].shard.isTickDue(nowNs)) {
                all[i].signal(ShardAccess.SWEEP);
            }
            if (all[i].hasWork()) {
                help(all[i]);
            }
        }
    }

    /** Lets operations that were refused for a stale epoch move to the new ring. */
    public void onRingChanged() {
        signalAll(ShardAccess.RING_CHANGED);
    }

    /** Fails all undecided operations, and those that start later. A shard that has an owner does so a little later. */
    public void close() {
        for (final ShardAccess access : all) {
            access.shard.close();
        }
        signalAll(ShardAccess.SWEEP);
    }

    /** The client is closing, and waits for its last operations. */
    public void beginDrain() {
        isDraining = true;
    }

    public boolean isDraining() {
        return isDraining;
    }

    /** Whether every shard with operations has failed them, and has returned from their callbacks. */
    public boolean hasClosed() {
        for (int i = 0; i < usedCount.get(); i++) {
            if (!all[i].shard.hasClosed()) {
                return false;
            }
        }
        return true;
    }

    private void signalAll(final int signal) {
        for (int i = 0; i < usedCount.get(); i++) {
            all[i].signal(signal);
            help(all[i]);
        }
    }

    /** The decided operations whose last send has not ended. */
    public int lingeringCount() {
        int count = 0;
        for (int i = 0; i < usedCount.get(); i++) {
            count += all[i].shard.decidedCount();
        }
        return count;
    }

    // ---- work that no owner has taken

    /** The timer thread has stopped. */
    public void onTimerStopped() {
        hasTimer = false;
        if (hasWork()) {
            wakeTimer(0);
        }
    }

    private boolean hasWork() {
        for (int i = 0; i < usedCount.get(); i++) {
            if (all[i].hasWork()) {
                return true;
            }
        }
        return false;
    }

    private void wakeTimer(final long delayNs) {
        if (hasTimer) {
            env.wakeAt(env.nowNs() + delayNs);
        } else if (hasOwnThread.compareAndSet(false, true)) {
            final Thread thread = new Thread(this::workAfterClose, "quorate-after-close");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Delivers the refusals of operations that callbacks start on a closed client. It pauses in between, so that
     * endless retries do not use up a processor.
     */
    private void workAfterClose() {
        do {
            while (hasWork()) {
                signalAll(0);
                Pauses.onOwnThread(PAUSE_AFTER_CLOSE_NS);
            }
            hasOwnThread.set(false);
        } while (hasWork() && hasOwnThread.compareAndSet(false, true));
    }

    /** Keeps the shard of a chunk from one reply to the next. Single operations release it, since callers wait for it. */
    private final class ChunkRun implements ReplyRun {

        private final Node node;
        private @Nullable ShardAccess entered;

        ChunkRun(final Node node) {
            this.node = node;
        }

        @Override
        public boolean take(final long correlationId, final ReplyFrameReader reply) {
            // Only a hint, since this thread may not own the slot.
            final Slot found = slots.findOperation(Correlation.operationOf(correlationId));
            final ShardAccess target =
                    found == null || found.weight == 1 ? null : all[Correlation.shard(correlationId)];
            if (target != entered) {
                end();
                entered = target != null && own() == null && target.tryEnter() ? target : null;
            }
            if (entered == null) {
                return false;
            }
            final Slot slot = entered.shard.claimReply(node, correlationId);
            if (slot != null) {
                slot.onReply(correlationId, reply);
            }
            return true;
        }

        @Override
        public void end() {
            final ShardAccess left = entered;
            if (left != null) {
                entered = null;
                left.leave();
            }
        }
    }
}
