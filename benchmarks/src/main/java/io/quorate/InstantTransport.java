package io.quorate;

import io.quorate.bench.internal.FixedReply;
import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.internal.InstantConnection;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A transport to no-op nodes: it answers every send before returning, with the same value, and acknowledges every store. The remaining cost
 * is the client's own.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None in {@code send}.
 */
final class InstantTransport implements Transport {

    private static final long ANY_VERSION = 1;
    private static final int PHASES = 2;

    private final List<NodeDescriptor> members;
    private final ReplicaReply found;
    private final ReplicaReply version;
    private final ReplicaReply stored;
    private final Thread owner = Thread.currentThread();
    private final int queueLength;
    private final List<NoOpConnection> connections = new CopyOnWriteArrayList<>();

    InstantTransport(final List<String> servers, final byte[] value) {
        this(servers, value, 0);
    }

    /** A transport that keeps up to the replies to so many operations of this thread per node until {@link #deliver}. */
    static InstantTransport queuing(final List<String> servers, final byte[] value, final int queueLength) {
        return new InstantTransport(servers, value, queueLength);
    }

    private InstantTransport(final List<String> servers, final byte[] value, final int queueLength) {
        this.queueLength = PHASES * queueLength;
        this.members = servers.stream().map(NodeDescriptor::of).toList();
        this.found = new FixedReply(ReplicaReply.VALUE, ANY_VERSION, ANY_VERSION, ByteBuffer.wrap(value));
        this.version = new FixedReply(ReplicaReply.VALUE, ANY_VERSION, ANY_VERSION, ByteBuffer.allocate(0));
        this.stored = new FixedReply(ReplicaReply.STORED, ANY_VERSION, ANY_VERSION, ByteBuffer.allocate(0));
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final NoOpConnection connection = new NoOpConnection(node, listener);
        connections.add(connection);
        return connection;
    }

    /** Delivers the queued replies, node by node, and then those to the stores that versions have brought. */
    void deliver() {
        for (int i = 0; i < PHASES * connections.size(); i++) {
            connections.get(i % connections.size()).deliver();
        }
    }

    @Override
    public boolean onTransportThread() {
        return false;
    }

    @Override
    public void close() {
        // There is nothing to give back.
    }

    private final class NoOpConnection extends InstantConnection {

        private final ReplicaReply ring;
        private final long[] queuedIds = new long[queueLength];
        private final byte[] queuedKinds = new byte[queueLength];
        private int queued;
        private volatile boolean closed;

        NoOpConnection(final NodeDescriptor node, final ReplicaListener listener) {
            super(node, listener);
            final RingState state = NodeConfig.of(node.name(), members).ringState(0);
            this.ring = new FixedReply(ReplicaReply.VALUE, 0, 0, RingStateCodec.encode(state));
        }

        @Override
        public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
            if (closed) {
                return CLOSED;
            }
            // Hedges come on the timer thread, which must not touch the queue.
            if (queued == queueLength
                    || request.kind() == ReplicaRequest.RING_STATE
                    || Thread.currentThread() != owner) {
                listener.onReply(correlationId, replyTo(request.kind()));
                return ACCEPTED;
            }
            queuedIds[queued] = correlationId;
            queuedKinds[queued++] = request.kind();
            return ACCEPTED;
        }

        void deliver() {
            for (int i = 0; i < queued; i++) {
                listener.onReply(queuedIds[i], replyTo(queuedKinds[i]));
            }
            queued = 0;
        }

        private ReplicaReply replyTo(final byte kind) {
            return switch (kind) {
                case ReplicaRequest.READ -> found;
                case ReplicaRequest.READ_VERSION -> version;
                case ReplicaRequest.STORE -> stored;
                case ReplicaRequest.RING_STATE -> ring;
                default -> throw new IllegalStateException("nobody asked for kind " + kind);
            };
        }

        @Override
        public void close() {
            closed = true;
            super.close();
        }
    }
}
