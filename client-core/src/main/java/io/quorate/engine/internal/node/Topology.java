package io.quorate.engine.internal.node;

import io.quorate.ring.RingSnapshot;

/** A ring and the nodes behind its indices. Immutable and published as one reference; an operation keeps it to its end. */
public final class Topology {

    private final RingSnapshot ring;
    private final Node[] nodes;
    private final boolean quorate;

    /** Takes ownership of {@code nodes}, which is ordered by the ring's node indices. */
    public Topology(final RingSnapshot ring, final Node[] nodes, final boolean quorate) {
        this.ring = ring;
        this.nodes = nodes;
        this.quorate = quorate;
    }

    public RingSnapshot ring() {
        return ring;
    }

    public Node node(final int nodeIndex) {
        return nodes[nodeIndex];
    }

    public boolean includes(final Node node) {
        final int index = ring.indexOf(node.name());
        return index >= 0 && nodes[index] == node;
    }

    /** Whether the members come from Quorate nodes; false if they are the user's own server list. */
    public boolean quorate() {
        return quorate;
    }
}
