package io.quorate.load.counter;

import io.quorate.load.engine.OperationCheck;
import io.quorate.load.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;

/** Passes each operation to the check of its key space. */
record MixedCheck(Counters counters, OperationCheck plain) implements OperationCheck {

    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        return operation.type().isOnCounter()
                ? counters.beginChange(operation.keyIndex())
                : plain.begin(operation, nowNs);
    }

    @Override
    public void onValue(
            final PlannedOperation operation,
            final long token,
            final ByteBuffer source,
            final int offset,
            final int length) {
        if (!operation.type().isOnCounter()) {
            plain.onValue(operation, token, source, offset, length);
        }
    }

    @Override
    public void onVersion(
            final PlannedOperation operation, final long timestamp, final long writerId, final boolean isHidden) {
        if (!operation.type().isOnCounter()) {
            plain.onVersion(operation, timestamp, writerId, isHidden);
        }
    }

    @Override
    public void onCounter(
            final PlannedOperation operation,
            final long token,
            final long number,
            final boolean isChanged,
            final long nowNs) {
        counters.onResult(operation.type(), operation.keyIndex(), token, number, isChanged, nowNs);
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (!operation.type().isOnCounter()) {
            plain.onEnd(operation, token, outcome, nowNs);
        } else if (!outcome.isSuccess()) {
            counters.onFailure(operation.keyIndex(), outcome);
        }
    }
}
