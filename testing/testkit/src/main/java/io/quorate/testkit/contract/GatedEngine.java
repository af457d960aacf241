package io.quorate.testkit.contract;

import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A storage engine behind a gate: a test decides whether it answers, holds or fails requests.
 *
 * <p><b>Threads.</b> Thread-safe. Requests do not block; {@link #behave} processes held requests on its caller's thread.
 *
 * <p><b>Guarantee.</b> Held requests are processed in order of arrival, before later ones. Ring requests never reach an engine, so a silent
 * node still reports its ring.
 */
public final class GatedEngine extends ForwardingEngine implements NodeGate {

    private record Held(TestRequest request, NodeReply reply) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Held> held = new ArrayDeque<>();
    private NodeBehaviour behaviour = NodeBehaviour.NORMAL;
    private @Nullable TestRequest lastRequest;

    /**
     * Puts a gate, at first open, in front of an engine.
     *
     * @param engine what answers; closed with this one
     */
    public GatedEngine(final StorageEngine engine) {
        super(engine);
    }

    @Override
    public void behave(final NodeBehaviour next) {
        while (true) {
            final Held oldest;
            lock.lock();
            try {
                oldest = next == NodeBehaviour.SILENT ? null : held.poll();
                if (oldest == null) {
                    behaviour = next;
                    return;
                }
            } finally {
                lock.unlock();
            }
            // Not under the lock: whoever takes the answer may send again.
            treat(next, oldest.request(), oldest.reply());
        }
    }

    @Override
    public @Nullable TestRequest lastRequest() {
        lock.lock();
        try {
            return lastRequest;
        } finally {
            lock.unlock();
        }
    }

    /** {@return the number of requests held back now} */
    public int heldCount() {
        lock.lock();
        try {
            return held.size();
        } finally {
            lock.unlock();
        }
    }

    /** Discards held requests without an answer, as when a process dies. */
    public void dropHeld() {
        lock.lock();
        try {
            held.clear();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        admit(request, reply);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        admit(request, reply);
    }

    private void admit(final ReplicaRequest request, final NodeReply reply) {
        final NodeBehaviour now;
        lock.lock();
        try {
            lastRequest = TestRequest.copyOf(request);
            now = behaviour;
            if (now == NodeBehaviour.SILENT) {
                held.add(new Held(lastRequest, reply));
                return;
            }
        } finally {
            lock.unlock();
        }
        treat(now, request, reply);
    }

    private void treat(final NodeBehaviour how, final ReplicaRequest request, final NodeReply reply) {
        if (how.fate() != 0) {
            reply.fail(how.fate(), how.code(), "the test told this node to be " + how);
        } else if (request.kind() == ReplicaRequest.STORE || request.kind() == ReplicaRequest.REPAIR) {
            super.store(request, reply);
        } else {
            super.read(request, reply);
        }
    }

    @Override
    public void close() {
        dropHeld();
        super.close();
    }
}
