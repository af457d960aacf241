package io.quorate.transport.inprocess;

import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * One node of an {@link EmbeddedCluster}: pause, crash and restart it, or inject faults.
 *
 * <p><b>Threads.</b> Thread-safe. A method returns when its effect is complete, including the callbacks of broken
 * connections. <b>Guarantee.</b> A crashed node loses its data, unless {@link EmbeddedClusterBuilder#data} keeps it.
 * After a restart it has the same address. If it has lost its data, it has a new incarnation, and what the other
 * running nodes have of its keys.
 */
public final class EmbeddedNode {
    private final EmbeddedCluster cluster;
    private final NodeDescriptor descriptor;
    private final NodePort port;
    /** The UUID of the store that it had when it was last started; both 0 before. */
    private long storeHigh;

    private long storeLow;

    EmbeddedNode(final EmbeddedCluster cluster, final NodeDescriptor descriptor, final NodePort port) {
        this.cluster = cluster;
        this.descriptor = descriptor;
        this.port = port;
    }

    /** {@return name, address, weight and zone} */
    public NodeDescriptor descriptor() {
        return descriptor;
    }

    /**
     * The faults injected into this node's messages. They survive crash and restart.
     *
     * @return the faults; change them at any time
     */
    public Faults faults() {
        return port.faults();
    }

    /**
     * The storage node itself, to inspect its data or change its ring. While {@link #restart} rebuilds the node, this
     * is a stand-in without a vote, which is closed afterwards.
     *
     * @return the node; null while it is down
     */
    public @Nullable StorageNode storage() {
        return port.storage();
    }

    /**
     * Whether the node is running. A paused node counts as running.
     *
     * @return false between crash and restart
     */
    public boolean isRunning() {
        return port.storage() != null;
    }

    /**
     * Stops the node from answering until {@link #resume()}. Up to 16,384 requests or 64 MiB wait at the node; dials
     * get no answer.
     *
     * @throws IllegalStateException if the node is down
     */
    public void pause() {
        port.setPaused(true);
    }

    /**
     * Lets the node answer again, starting with the waiting requests in order of arrival.
     *
     * @throws IllegalStateException if the node is down
     */
    public void resume() {
        port.setPaused(false);
    }

    /**
     * Kills the node like a process crash: its data in memory and waiting requests are lost, connections break, dials
     * are refused. Idempotent.
     */
    public void crash() {
        port.crash();
    }

    /**
     * Restarts the node at the same address, with what it has on disk. Clients have to reconnect.
     *
     * <p>If it has lost its data, it joins as a real node does, and that starts a new epoch. While it pulls its keys
     * from the other running nodes, it accepts writes and refuses reads. It votes when this method returns. It does
     * not wait for nodes that are down: what no running node has is lost. Pauses and faults do not hinder the pull.
     * Where keys may lie on nodes that are no longer their replicas, it reads those too, and logs that it may have lost
     * writes, although it has not. The join asks every member, so with hundreds of nodes it takes seconds or minutes.
     *
     * @throws IllegalStateException if the node is running, the cluster is closed, the node has left the ring, or it
     *     cannot store what it gets back
     */
    public void restart() {
        cluster.restart(this);
    }

    void checkStopped() {
        port.checkStopped();
    }

    /** For the cluster, which holds its lock. */
    void start(final StorageNode storage) {
        port.start(storage, storage);
        rememberStore(storage);
    }

    /**
     * For the cluster, which holds its lock: starts without a vote, and returns after the join. If that fails, or the
     * node crashes meanwhile, it is down, and joins again at its next start.
     */
    void startJoining(final StorageNode storage, final Join join) {
        final RunningNode running = port.start(storage, join.joiner());
        boolean hasJoined = false;
        try {
            hasJoined = join.run(running::endJoin);
        } finally {
            if (hasJoined) {
                rememberStore(storage);
            } else {
                port.crash();
            }
        }
    }

    private void rememberStore(final StorageNode storage) {
        storeHigh = storage.incarnationHigh();
        storeLow = storage.incarnationLow();
    }

    /** For the cluster, which holds its lock: whether this is not the store that the node had before. */
    boolean hasOtherStore(final StorageNode storage) {
        return storeHigh != storage.incarnationHigh() || storeLow != storage.incarnationLow();
    }

    @Override
    public String toString() {
        return descriptor.name() + (isRunning() ? port.isPaused() ? " paused" : " running" : " down");
    }
}
