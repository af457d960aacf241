package io.quorate.testkit.simulation;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.LentLoop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One client's transport into a simulated network. Threads: the simulation thread, which must never block. */
final class SimulatedTransport implements Transport {

    private final SimulatedWorld world;
    private final SimulatedNetwork network;
    private final FaultPlan faults;
    private final SimulatedEnv env;
    private final SimulatedProcess client;
    private final int clientNumber;
    private final PlantedBug bug;
    private final List<SimulatedNode> nodes;
    private final List<SimulatedLoop> loops;
    private final List<SimulatedConnection> connections = new ArrayList<>();

    SimulatedTransport(
            final SimulatedWorld world,
            final SimulatedNetwork network,
            final FaultPlan faults,
            final SimulatedEnv env,
            final SimulatedProcess client,
            final int clientNumber,
            final PlantedBug bug,
            final List<SimulatedNode> nodes,
            final List<SimulatedLoop> loops) {
        this.world = world;
        this.network = network;
        this.faults = faults;
        this.env = env;
        this.client = client;
        this.clientNumber = clientNumber;
        this.bug = bug;
        this.nodes = nodes;
        this.loops = loops;
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor descriptor, final ReplicaListener listener) {
        final SimulatedNode node = nodeAt(descriptor.address());
        final SimulatedConnection connection = new SimulatedConnection(
                world,
                network,
                faults,
                env,
                client,
                network.route(clientNumber, node.number()),
                descriptor,
                node,
                storeBehind(node),
                bug,
                new ConnectionLoops(
                        loops, connections.size(), world.random(client.name() + "/sockets-" + connections.size())),
                listener);
        connections.add(connection);
        node.attach(connection);
        return connection;
    }

    private SimulatedNode nodeAt(final String address) {
        for (final SimulatedNode node : nodes) {
            if (node.descriptor().address().equals(address)) {
                return node;
            }
        }
        throw new IllegalArgumentException("no simulated node listens at " + address);
    }

    /**
     * Returns the node whose store serves a node's requests. With {@link PlantedBug#VOTE_COUNTED_TWICE} two nodes share
     * one store, a different pair for each client.
     */
    private SimulatedNode storeBehind(final SimulatedNode node) {
        final boolean diverted = bug == PlantedBug.VOTE_COUNTED_TWICE && node.number() == clientNumber % nodes.size();
        return diverted ? nodes.get((node.number() + 1) % nodes.size()) : node;
    }

    /** Counts the open sends of operations. */
    int openCalls() {
        return connections.stream().mapToInt(SimulatedConnection::openCalls).sum();
    }

    /** Whether the running code is on a loop, or has borrowed one. */
    boolean ownsLoop() {
        return loops.stream().anyMatch(loop -> loop.ownership().isMine());
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        return type == LentLoop.Group.class && !loops.isEmpty() ? type.cast(new LentLoop.Group(loops)) : null;
    }

    @Override
    public boolean onTransportThread() {
        return true;
    }

    @Override
    public void close() {
        connections.forEach(SimulatedConnection::close);
        loops.forEach(SimulatedLoop::stop);
    }
}
