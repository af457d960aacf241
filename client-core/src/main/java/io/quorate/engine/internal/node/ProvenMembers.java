package io.quorate.engine.internal.node;

import io.quorate.engine.NodeStatus;
import io.quorate.ring.NodeDescriptor;
import java.util.Collection;
import java.util.List;

/** The members that may be called beside a client. Any other address may lead to another cluster. */
public final class ProvenMembers {
    private ProvenMembers() {}

    /** {@return the Quorate nodes or Redis servers that have proved to be members, by the addresses at which they were reached} */
    public static List<NodeDescriptor> of(final Collection<NodeStatus> nodes) {
        return nodes.stream()
                .filter(node -> node.connected() && node.lastProblem() == null && !node.olderServer())
                .map(node -> new NodeDescriptor(node.name(), node.address(), 1, ""))
                .toList();
    }
}
