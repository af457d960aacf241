package io.quorate.cache;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Holds the requests for a cache's entries back until {@link #release}, so that a get reads the generation long before the entry. */
final class HeldEntryReads implements Transport {
    private final Transport delegate;
    private final List<Runnable> held = new ArrayList<>();
    private int generationRequests;
    private boolean isReleased;

    HeldEntryReads(final Transport delegate) {
        this.delegate = delegate;
    }

    synchronized boolean hasReadOnlyTheGeneration(final int replicas) {
        return generationRequests >= replicas && held.size() >= replicas;
    }

    void release() {
        final List<Runnable> sends;
        synchronized (this) {
            isReleased = true;
            sends = List.copyOf(held);
        }
        sends.forEach(Runnable::run);
    }

    private synchronized boolean hold(final Runnable send) {
        return !isReleased && held.add(send);
    }

    private synchronized void countGenerationRequest() {
        generationRequests++;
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
            final boolean isGeneration = key.contains(".generation");
            if (!isGeneration
                    && key.contains("spring-cache/")
                    && hold(() -> connection.send(correlationId, copy, deadlineNs))) {
                return ACCEPTED;
            }
            final int result = connection.send(correlationId, request, deadlineNs);
            if (isGeneration && result == ACCEPTED) {
                countGenerationRequest();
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
