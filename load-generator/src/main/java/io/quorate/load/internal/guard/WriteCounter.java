package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the limits what a growing load writes, since it could fill a server between two looks. It never waits.
 *
 * @param firstNewKey writes of keys from this index on take new space
 */
record WriteCounter(
        LoadLimits limits, int firstNewKey, @Nullable OverwriteGrowth growth, OperationCheck check)
        implements OperationCheck {

    /** The {@code firstNewKey} with which overwrites take new space too. */
    static final int EVERY_KEY_IS_NEW = Integer.MIN_VALUE;

    private static boolean writes(final PlannedOperation operation) {
        final OperationType action = operation.action();
        return action.writesValue() || !action.isOnValue();
    }

    /** The key of a create comes after all others. */
    private static int keyOf(final PlannedOperation operation) {
        return operation.type() == OperationType.CREATE ? Integer.MAX_VALUE : operation.keyIndex();
    }

    private static long bytesOf(final PlannedOperation operation) {
        return Costs.stored(operation.key().length + operation.valueLength());
    }

    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        if (writes(operation)) {
            limits.onWrite(bytesOf(operation), keyOf(operation) >= firstNewKey);
        } else if (growth != null && operation.type() == OperationType.DELETE) {
            growth.onWrite(operation.keyIndex(), 0);
        }
        return check.begin(operation, nowNs);
    }

    @Override
    public boolean admitsPut(final PlannedOperation operation) {
        if (growth != null) {
            growth.onWrite(keyOf(operation), operation.valueLength());
        }
        return limits.admitsAtOnce(operation.key().length + operation.valueLength());
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (writes(operation) && keyOf(operation) >= firstNewKey) {
            limits.onAdded(bytesOf(operation), outcome.isSuccess());
        }
        if (growth != null && operation.action().writesValue() && outcome.isSuccess()) {
            growth.onAcknowledged(operation.valueLength());
            limits.onStored(bytesOf(operation));
        }
        check.onEnd(operation, token, outcome, nowNs);
    }

    @Override
    public void onValue(
            final PlannedOperation operation,
            final long token,
            final ByteBuffer source,
            final int offset,
            final int length) {
        check.onValue(operation, token, source, offset, length);
    }

    @Override
    public void onVersion(
            final PlannedOperation operation, final long timestamp, final long writerId, final boolean isHidden) {
        check.onVersion(operation, timestamp, writerId, isHidden);
    }

    @Override
    public void onCounter(
            final PlannedOperation operation,
            final long token,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        check.onCounter(operation, token, number, isChanged, nowNs);
    }

    @Override
    public void onCreate(final PlannedOperation operation, final long token, final boolean isWinner, final long nowNs) {
        check.onCreate(operation, token, isWinner, nowNs);
    }

    @Override
    public boolean onLock(
            final PlannedOperation operation, final long token, final boolean isAcquired, final long nowNs) {
        return check.onLock(operation, token, isAcquired, nowNs);
    }
}
