package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The reusable state of one operation in flight.
 *
 * <p><b>Threads.</b> The sender owns it until {@link #begin}; then whoever moves the state out of {@code UNDER_WAY} does: the thread that
 * completes the operation, or the one that gives up waiting for it. That happens once, so every operation is recorded once.
 */
final class OperationSlot implements Target.Completion {

    private static final VarHandle STATE = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "state", VarHandle.class, OperationSlot.class, int.class);
    private static final VarHandle USERS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "users", VarHandle.class, OperationSlot.class, int.class);

    private static final int IDLE = 0;
    private static final int UNDER_WAY = 1;

    /** A request of the operation has completed. The thread that completed it decides the next state. */
    private static final int ENDING = 2;

    private final SlotPool pool;
    private final int number;
    private final PlannedOperation plan;
    private final Target.Call call;
    private final MultiGet multiGet;
    /** A trace is also replayed on a target without TTLs. The summary says so. */
    private final boolean hasTtls;

    private long intendedNs;
    private long sentNs;
    private boolean measured;
    private long endNs;
    private long token;
    private long succeeded;

    @SuppressWarnings("unused") // through STATE
    private volatile int state;

    /**
     * A reference count: one for the operation until it ends, and one for each call into the target, which may read key
     * and value until it returns.
     */
    @SuppressWarnings("unused") // through USERS
    private volatile int users;

    OperationSlot(final SlotPool pool, final int number, final PlannedOperation plan, final Target target) {
        this.pool = pool;
        this.number = number;
        this.plan = plan;
        this.multiGet = new MultiGet(pool.check(), plan);
        this.hasTtls = target.hasTtls();
        this.call = target.newCall(this);
    }

    int number() {
        return number;
    }

    PlannedOperation plan() {
        return plan;
    }

    long intendedNs() {
        return intendedNs;
    }

    long sentNs() {
        return sentNs;
    }

    boolean measured() {
        return measured;
    }

    /** When its last operation ended; for whoever takes the slot after it has come back. */
    long endNs() {
        return endNs;
    }

    /** Each slot counts for itself, so that threads share no counter. */
    void count(final Outcome outcome) {
        succeeded += outcome.isSuccess() ? 1 : 0;
    }

    long succeeded() {
        return succeeded;
    }

    /** Sends what is planned. */
    void begin(final long newIntendedNs, final long newSentNs, final boolean newMeasured) {
        intendedNs = newIntendedNs;
        sentNs = newSentNs;
        measured = newMeasured;
        USERS.set(this, 2);
        STATE.setRelease(this, UNDER_WAY);
        request(newSentNs);
    }

    private void request(final long nowNs) {
        token = plan.parts() == 0 ? pool.check().begin(plan, nowNs) : 0;
        try {
            switch (plan.action()) {
                case GET -> call.get(plan.key());
                case MGET -> call.multiGet(multiGet.begin(nowNs), plan.parts());
                case PUT, UPDATE, CREATE -> write();
                case DELETE -> delete();
                case LOCK -> call.lock(plan.key(), plan.owner(), plan.ttlMs());
                case LIMIT -> call.incrementInWindow(plan.key(), plan.ttlMs());
                case CAS -> call.compareAndSet(plan.key(), token);
                case INCREMENT -> call.increment(plan.key());
                case RMW -> throw new IllegalStateException("a step is a get, a put or a delete");
            }
        } catch (final RuntimeException fault) {
            onDone(Outcome.FAULT, fault.toString());
        }
        if (leave()) {
            // Do not send the next operation from here: a target that answers synchronously would cause endless
            // recursion.
            pool.giveBack(this);
        }
    }

    private void delete() {
        if (plan.type() == OperationType.LOCK) {
            call.unlock(plan.key(), plan.owner());
        } else {
            call.delete(plan.key());
        }
    }

    private void write() {
        if (!pool.check().admitsPut(plan)) {
            onDone(Outcome.UNSENT, "a server has no room for it");
        } else if (plan.type() == OperationType.UPDATE) {
            call.update(plan.key(), plan.change());
        } else if (plan.type() == OperationType.CREATE) {
            call.putIfAbsent(plan.key(), plan.value(), plan.valueLength());
        } else if (plan.ttlMs() == 0 || !hasTtls) {
            call.put(plan.key(), plan.value(), plan.valueLength());
        } else {
            call.putExpiring(plan.key(), plan.value(), plan.valueLength(), plan.ttlMs());
        }
    }

    /** Returns whether the slot is free for another operation. */
    private boolean leave() {
        return (int) USERS.getAndAdd(this, -1) == 1;
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {
        if (state == UNDER_WAY) {
            pool.check().onValue(plan, token, source, offset, length);
        }
    }

    @Override
    public void onValueAt(final int position, final ByteBuffer source, final int offset, final int length) {
        if (state == UNDER_WAY) {
            multiGet.onValue(position, source, offset, length, pool.nanoTime());
        }
    }

    @Override
    public void onVersion(final long timestamp, final long writerId, final boolean isHidden) {
        if (state == UNDER_WAY) {
            pool.check().onVersion(plan, timestamp, writerId, isHidden);
        }
    }

    @Override
    public void onCounter(final long counter, final boolean isChanged) {
        if (state == UNDER_WAY) {
            pool.check().onCounter(plan, token, counter, isChanged, pool.nanoTime());
            if (measured && !isChanged) {
                pool.countFailedCondition();
            }
        }
    }

    @Override
    public void onLock(final boolean isAcquired) {
        if (state == UNDER_WAY && measured) {
            pool.countLock(isAcquired);
        }
        if (state == UNDER_WAY && pool.check().onLock(plan, token, isAcquired, pool.nanoTime())) {
            plan.unlockNext();
        }
    }

    @Override
    public void onPutIfAbsent(final boolean isWritten) {
        if (state == UNDER_WAY) {
            pool.check().onCreate(plan, token, isWritten, pool.nanoTime());
        }
    }

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        if (!STATE.compareAndSet(this, UNDER_WAY, ENDING)) {
            return;
        }
        final long nowNs = pool.nanoTime();
        if (plan.parts() == 0) {
            pool.check().onEnd(plan, token, outcome, nowNs);
        } else {
            final int found = multiGet.onEnd(outcome, nowNs);
            if (measured && outcome.isSuccess()) {
                pool.countMultiGet(plan.parts(), found);
            }
        }
        if (outcome.isSuccess() && plan.nextStep()) {
            final int unused = (int) USERS.getAndAdd(this, 1);
            STATE.setRelease(this, UNDER_WAY);
            request(nowNs);
        } else {
            STATE.setRelease(this, IDLE);
            endNs = nowNs;
            pool.record(this, outcome, message);
            if (leave()) {
                pool.continueOrGiveBack(this);
            }
        }
    }

    /** Gives up waiting for its operation; false if there is none or it has just ended. */
    boolean abandon() {
        return STATE.compareAndSet(this, UNDER_WAY, IDLE);
    }
}
