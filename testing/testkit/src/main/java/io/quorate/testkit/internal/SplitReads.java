package io.quorate.testkit.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A transport on which a batch reads one key long before another, so that a test can write in between. For an embedded cluster. */
public final class SplitReads implements Transport {
    private final Transport delegate;
    private final String early;
    private final String late;
    private final List<Runnable> held = new ArrayList<>();
    private int earlyCount;
    private boolean isReleased;

    /** Requests wait for {@link #release} if their key contains {@code late}, but not {@code early}. */
    public SplitReads(final Transport delegate, final String early, final String late) {
        this.delegate = delegate;
        this.early = early;
        this.late = late;
    }

    /** Waits until so many replicas have read the early key, and as many requests for the late one wait. */
    public void awaitSplit(final int replicas) {
        Poll.until("only " + early + " has been read", () -> isSplit(replicas));
    }

    /** Sends the requests that wait, and holds no more. */
    public void release() {
        final List<Runnable> sends;
        synchronized (this) {
            isReleased = true;
            sends = List.copyOf(held);
        }
        sends.forEach(Runnable::run);
    }

    private synchronized boolean isSplit(final int replicas) {
        return earlyCount >= replicas && held.size() >= replicas;
    }

    private synchronized boolean hold(final Runnable send) {
        return !isReleased && held.add(send);
    }

    private synchronized void countEarly() {
        earlyCount++;
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        return new Connection(delegate.open(node, listener));
    }

    @Override
    public boolean onTransportThread() {
        return delegate.onTransportThread();
    }

    @Override
    public void close() {
        delegate.close();
    }

    private final class Connection implements ReplicaConnection {
        private final ReplicaConnection connection;

        Connection(final ReplicaConnection connection) {
            this.connection = connection;
        }

        @Override
        public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
            final TestRequest copy = TestRequest.copyOf(request);
            final String key = new String(copy.key(), StandardCharsets.ISO_8859_1);
            final boolean isEarly = key.contains(early);
            if (!isEarly && key.contains(late) && hold(() -> connection.send(correlationId, copy, deadlineNs))) {
                return ACCEPTED;
            }
            final int result = connection.send(correlationId, request, deadlineNs);
            if (isEarly && result == ACCEPTED) {
                countEarly();
            }
            return result;
        }

        @Override
        public void flush() {
            connection.flush();
        }

        @Override
        public void cancel(final long correlationId) {
            connection.cancel(correlationId);
        }

        @Override
        public void connect() {
            connection.connect();
        }

        @Override
        public long capabilities() {
            return connection.capabilities();
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
