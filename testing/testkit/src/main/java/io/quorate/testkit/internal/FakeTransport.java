package io.quorate.testkit.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A transport without a network: one {@link FakeReplica} per address, controlled by a test.
 *
 * <p><b>Threads.</b> Thread-safe by one lock per replica; callbacks run on the thread of the command that causes them, or inside
 * {@code send}. Nothing blocks.
 *
 * <p><b>Guarantee.</b> Exactly one callback per accepted send, as long as the test ends what it leaves open:
 * {@link FakeReplica#expire} stands in for deadlines, {@link #close()} ends the rest.
 */
public final class FakeTransport implements Transport {

    private final Map<String, FakeReplica> replicas = new LinkedHashMap<>();
    private boolean closed;

    /** Creates a transport that knows no replica yet. */
    public FakeTransport() {}

    /**
     * Returns the replica at an address, and creates it if necessary, so that a test can prepare it before a connection is opened.
     *
     * @param address as in {@link NodeDescriptor#address()}
     * @return always the same one for the same address
     */
    public synchronized FakeReplica replica(final String address) {
        return replica(address, Capabilities.QUORATE_NODE);
    }

    /**
     * Like {@link #replica(String)}, for a replica that is no Quorate node.
     *
     * @param address {@code host:port}
     * @param capabilities bits of {@link Capabilities}; they count only if the replica is new
     * @return the replica
     */
    public synchronized FakeReplica replica(final String address, final long capabilities) {
        return replicas.computeIfAbsent(address, key -> new FakeReplica(capabilities));
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        synchronized (this) {
            if (closed) {
                throw new IllegalStateException("the transport is closed: open connections before");
            }
        }
        final FakeReplica replica = replica(node.address());
        replica.attach(node, listener);
        return replica;
    }

    /** {@inheritDoc} A fake has no threads. */
    @Override
    public boolean onTransportThread() {
        return false;
    }

    @Override
    public void close() {
        final List<FakeReplica> open;
        synchronized (this) {
            closed = true;
            open = new ArrayList<>(replicas.values());
        }
        for (final FakeReplica replica : open) {
            replica.close();
        }
    }
}
