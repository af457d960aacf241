package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** A connection to one server, with what it has told. */
final class Link {
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final RecordingListener listener = new RecordingListener();
    final ReplicaConnection connection;
    private long lastId;

    Link(final Transport transport, final NodeDescriptor node) {
        this(node, transport::open);
    }

    Link(final NodeDescriptor node, final BiFunction<NodeDescriptor, ReplicaListener, ReplicaConnection> opener) {
        connection = opener.apply(node, listener);
    }

    /** Dials until the server is connected. */
    Link dial() {
        for (long waitedNs = 0; waitedNs < PATIENCE_NS; waitedNs += REDIAL_NS) {
            connection.connect();
            if (listener.pollState(ReplicaListener.CONNECTED, REDIAL_NS)) {
                return this;
            }
        }
        throw new AssertionError("not connected: " + listener.details());
    }

    /** Dials once, in vain; returns the cause. */
    String failedDial() {
        final int before = listener.details().size();
        connection.connect();
        Poll.until("the dial ends", () -> listener.details().size() > before);
        return listener.details().get(before);
    }

    long post(final TestRequest request) {
        lastId++;
        assertEquals(ReplicaConnection.ACCEPTED, connection.send(lastId, request, System.nanoTime() + PATIENCE_NS));
        return lastId;
    }

    CallEnd call(final TestRequest request) {
        return listener.await(post(request), PATIENCE_NS);
    }

    TestReply ask(final TestRequest request) {
        final CallEnd end = call(request);
        assertNotNull(end.reply(), end::toString);
        return end.reply();
    }
}
