package io.quorate.transport.inprocess;

import io.quorate.engine.internal.scan.Scans;
import io.quorate.ring.NodeDescriptor;
import io.quorate.thread.internal.PerThread;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.TransportTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport to the nodes of an {@link EmbeddedCluster} in the same JVM.
 *
 * <p><b>Threads.</b> Thread-safe. Without faults, the sending thread calls the node and gets the reply inside {@link ReplicaConnection#send}.
 * With faults, for missed deadlines, and for sends nested more than {@value CallStack#MAX_DEPTH} deep, callbacks come on the cluster's one
 * thread. Dials are answered inside {@link ReplicaConnection#connect()}, unless the node is paused.
 *
 * <p><b>Allocation.</b> None in steady state for sends that are answered inside {@code send}. <b>Guarantee.</b> As {@link Transport}; closing
 * waits up to 5 seconds for running callbacks on other threads. <b>Ownership.</b> Requests are not read after {@code send} has returned; replies
 * are valid only during the callback.
 */
public final class InProcessTransport implements Transport {
    /** Reply buffers larger than this are not reused. */
    static final int LARGEST_KEPT_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(InProcessTransport.class);

    private final EmbeddedCluster cluster;
    private final Scheduler scheduler;
    private final @Nullable TransportTime time;
    private final CallbackGuard guard = new CallbackGuard();
    private final PerThread<CallStack> stacks = new PerThread<>(CallStack::new);
    private final Set<InProcessConnection> connections = new LinkedHashSet<>();

    private final DialTimeout dialTimeout;

    InProcessTransport(final EmbeddedCluster cluster, final Scheduler scheduler, final @Nullable TransportTime time) {
        this.time = time;
        this.dialTimeout =
                new DialTimeout(cluster.dialTimeoutNs(), EmbeddedClusterBuilder.DEFAULT_DIAL_TIMEOUT.toNanos());
        this.cluster = cluster;
        this.scheduler = scheduler;
    }

    /**
     * Opens a connection to the node at {@link NodeDescriptor#address()}, even if the cluster has no node there.
     *
     * @throws IllegalStateException if the transport is closed
     */
    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final InProcessConnection connection = new InProcessConnection(this, node, listener);
        synchronized (connections) {
            if (guard.isClosed()) {
                throw new IllegalStateException(
                        "the transport is closed: make another one with EmbeddedCluster.transport()");
            }
            connections.add(connection);
        }
        return connection;
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        if (type == Scans.OwnCluster.class) {
            return type.cast(new Scans.OwnCluster(cluster.id()));
        }
        return type == TransportTime.class ? type.cast(time) : null;
    }

    /** {@return the cluster's members} */
    @Override
    public List<String> defaultSeeds() {
        return cluster.addresses();
    }

    @Override
    public DialTimeout dialTimeout() {
        return dialTimeout;
    }

    @Override
    public boolean onTransportThread() {
        return scheduler.isCurrentThread() || stack().foreignCallbacks > 0;
    }

    @Override
    public void close() {
        final List<InProcessConnection> open;
        synchronized (connections) {
            guard.close();
            open = new ArrayList<>(connections);
            connections.clear();
        }
        final CallStack stack = stack();
        guard.enter(stack);
        try {
            open.forEach(InProcessConnection::closeQuietly);
            open.forEach(InProcessConnection::tellLastStates);
        } finally {
            guard.exit(stack);
        }
        cluster.unregister(this);
        if (!guard.awaitQuiet(stack)) {
            LOG.warn("a callback of a closed transport is still running: listeners must not block");
        }
    }

    EmbeddedCluster cluster() {
        return cluster;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    CallbackGuard guard() {
        return guard;
    }

    CallStack stack() {
        return stacks.get();
    }

    void unregister(final InProcessConnection connection) {
        synchronized (connections) {
            connections.remove(connection);
        }
    }
}
