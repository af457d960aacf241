package io.quorate.testkit.contract;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Transport;

/**
 * What a transport provides to run {@link ReplicaTransportContract}: itself, and nodes whose behaviour a test can change.
 *
 * <p><b>Threads.</b> Called by the threads of a test, one at a time. Methods may block, for seconds at most; what a method promises is
 * true when it returns.
 *
 * <p><b>Nodes</b> start empty, and are members of one ring of epoch {@link #ringEpoch()} that names every node started so far.
 */
public interface ReplicaHarness extends AutoCloseable {

    /** {@return a new transport to test; the suite closes it, possibly more than once} */
    Transport newTransport();

    /** {@return how to reach a node that was just started at a new address} */
    NodeDescriptor startNode();

    /**
     * Ends a node as the death of its process does: connections break at once, held requests and stored data are gone, and dials of
     * its address fail until {@link #restart}.
     *
     * @param node a running node
     */
    void kill(NodeDescriptor node);

    /**
     * Starts a node again at the address of a killed one, with an empty store, another incarnation, and another engine.
     *
     * @param node a killed node
     */
    void restart(NodeDescriptor node);

    /**
     * The gate in front of a node's engine, which tests open and close.
     *
     * @param node a running node
     * @return the gate that this node has since its last start
     */
    NodeGate engine(NodeDescriptor node);

    /** {@return the current epoch of the nodes' ring; it rises with every node started at a new address} */
    long ringEpoch();

    /** {@return the longest key that the nodes accept, in bytes, at least 64} */
    int maxKeyBytes();

    /** {@return the longest value that the nodes accept, in bytes, at least 1,024} */
    int maxValueBytes();

    /** {@return whether nodes can show a whole request: servers of another kind receive only what they need of it} */
    default boolean showsRequests() {
        return true;
    }

    /** {@return the clock of the transport's deadlines, in nanoseconds} */
    default long nowNs() {
        return System.nanoTime();
    }

    /** {@return how late a callback may be on a busy machine, in nanoseconds} */
    default long deadlineToleranceNs() {
        return 500_000_000L;
    }

    /** {@return the longest wait for anything that should happen soon, in nanoseconds} */
    default long patienceNs() {
        return 20_000_000_000L;
    }

    /** Ends all nodes and frees their addresses. */
    @Override
    void close();
}
