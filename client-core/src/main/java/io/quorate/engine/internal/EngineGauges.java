package io.quorate.engine.internal;

import io.quorate.engine.internal.operation.RepairQueue;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.metrics.Gauges;
import java.util.function.IntSupplier;

/**
 * The live gauges of an engine.
 *
 * @param operations operations in flight
 * @param decided decided operations whose last send has not ended
 * @param repairs read repairs
 * @param stuck threads that make no progress
 */
record EngineGauges(AdmissionGate operations, IntSupplier decided, RepairQueue repairs, StuckThreads stuck)
        implements Gauges {

    @Override
    public int inFlight() {
        return operations.operations();
    }

    @Override
    public long inFlightBytes() {
        return operations.bytes();
    }

    @Override
    public int lingering() {
        return decided.getAsInt();
    }

    @Override
    public int pendingRepairs() {
        return repairs.size();
    }

    @Override
    public int stuckThreads() {
        return stuck.count();
    }
}
