package io.quorate.transport.grpc;

import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.node.StoreFacts;
import io.quorate.transport.ReplicaRequest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Holds up the event loop that calls it, as its {@link Fault} says. So one node of a process can stand still. */
final class FaultyEngine implements StorageEngine {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final StorageEngine engine;
    private volatile Fault fault = Fault.HEALTHY;

    FaultyEngine(final StorageEngine engine) {
        this.engine = engine;
    }

    void set(final Fault newFault) {
        fault = newFault;
    }

    private void stall() {
        while (fault.stallsAt(System.nanoTime())) {
            LockSupport.parkNanos(this, PAUSE_NS);
        }
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        stall();
        engine.read(request, reply);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        stall();
        engine.store(request, reply);
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        return engine.scan(start, end, limitCount, wantValues, visitor);
    }

    @Override
    public long incarnationHigh() {
        return engine.incarnationHigh();
    }

    @Override
    public long incarnationLow() {
        return engine.incarnationLow();
    }

    @Override
    public StoreFacts facts() {
        return engine.facts();
    }

    @Override
    public long entryCount() {
        return engine.entryCount();
    }

    @Override
    public long usedBytes() {
        return engine.usedBytes();
    }

    @Override
    public void close() {
        engine.close();
    }
}
