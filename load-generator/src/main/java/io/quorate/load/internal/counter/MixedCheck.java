package io.quorate.load.internal.counter;

import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import java.util.Set;

/** Passes the operations of some types to a check of their own, and all others on. */
record MixedCheck(Set<OperationType> types, OperationCheck own, OperationCheck others) implements OperationCheck {
    private OperationCheck of(final PlannedOperation operation) {
        return types.contains(operation.type()) ? own : others;
    }

    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        return of(operation).begin(operation, nowNs);
    }

    @Override
    public void onValue(
            final PlannedOperation operation,
            final long token,
            final ByteBuffer source,
            final int offset,
            final int length) {
        of(operation).onValue(operation, token, source, offset, length);
    }

    @Override
    public void onVersion(
            final PlannedOperation operation, final long timestamp, final long writerId, final boolean isHidden) {
        of(operation).onVersion(operation, timestamp, writerId, isHidden);
    }

    @Override
    public void onCounter(
            final PlannedOperation operation,
            final long token,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        of(operation).onCounter(operation, token, number, isChanged, nowNs);
    }

    @Override
    public void onCreate(final PlannedOperation operation, final long token, final boolean isWinner, final long nowNs) {
        of(operation).onCreate(operation, token, isWinner, nowNs);
    }

    @Override
    public boolean onLock(
            final PlannedOperation operation, final long token, final boolean isAcquired, final long nowNs) {
        return of(operation).onLock(operation, token, isAcquired, nowNs);
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        of(operation).onEnd(operation, token, outcome, nowNs);
    }
}
