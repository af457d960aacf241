package io.quorate.system.cluster;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection of a transport, without a client above it that could keep a request back or repeat it. */
final class DirectProbe implements ReplicaListener, AutoCloseable {
    static final String OK = "OK";

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final BlockingQueue<String> states = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
    private final Transport transport;
    private final ReplicaConnection connection;

    /** Takes ownership of the transport. */
    DirectProbe(final Transport transport, final String address) {
        this.transport = transport;
        this.connection = transport.open(NodeDescriptor.of(address), this);
    }

    /** Dials once. Returns {@link #OK}, or why it has failed. */
    String connect() throws InterruptedException {
        connection.connect();
        return next(states);
    }

    /** Returns {@link #OK}, or how the request has failed. */
    String call(final ReplicaRequest request) throws InterruptedException {
        final int sent = connection.send(1, request, System.nanoTime() + PATIENCE_NS / 2);
        connection.flush();
        return sent == ReplicaConnection.ACCEPTED ? next(outcomes) : "not sent: " + sent;
    }

    private static String next(final BlockingQueue<String> queue) throws InterruptedException {
        final String next = queue.poll(PATIENCE_NS, TimeUnit.NANOSECONDS);
        if (next == null) {
            throw new AssertionError("the transport does not call back");
        }
        return next;
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        outcomes.add(OK);
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        outcomes.add(
                fate == REFUSED && code == CODE_PERMISSION_DENIED
                        ? "PERMISSION_DENIED"
                        : "fate " + fate + ", code " + code + ": " + detail);
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        states.add(state == CONNECTED ? OK : String.valueOf(detail));
    }

    @Override
    public void close() {
        transport.close();
    }
}
