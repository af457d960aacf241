package io.quorate.transport.grpc;

import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.transport.ReplicaRequest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Holds up the event loop that calls it, as its {@link Fault} says. So one node of a process can stand still. */
final class FaultyEngine extends ForwardingEngine {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private volatile Fault fault = Fault.HEALTHY;

    FaultyEngine(final StorageEngine engine) {
        super(engine);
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
        super.read(request, reply);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        stall();
        super.store(request, reply);
    }
}
