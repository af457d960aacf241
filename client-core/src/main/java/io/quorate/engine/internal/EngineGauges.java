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
 * @param window the size of the send window for plain keys
 * @param atomicWindow and for atomic keys
 */
record EngineGauges(
        AdmissionGate operations,
        IntSupplier decided,
        RepairQueue repairs,
        StuckThreads stuck,
        IntSupplier window,
        IntSupplier atomicWindow)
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

    @Override
    public int sendWindow() {
        return window.getAsInt();
    }

    @Override
    public int atomicSendWindow() {
        return atomicWindow.getAsInt();
    }
}
