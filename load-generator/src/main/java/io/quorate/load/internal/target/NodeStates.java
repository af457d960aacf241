package io.quorate.load.internal.target;

import io.quorate.engine.NodeStatus;
import io.quorate.ring.NodeSpace;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A Quorate node as a server that others use too. It refuses some of their writes long before it is full. */
final class NodeStates {

    /** Each warning comes some way before the limit that it names. */
    private static final NavigableMap<Double, String> WARNINGS = new TreeMap<>(Map.of(
            50.0, "its store is over half full, and refuses the writes of caches from 60%",
            65.0, "its store is over 65% full, and refuses the writes of rate limiters from 75%; alerts begin at 80%"));

    private NodeStates() {}

    static Optional<ServerState> of(final NodeStatus node, final double share) {
        final NodeSpace space = node.space();
        if (space == null) {
            return Optional.empty();
        }
        if (space.allowedBytes() == NodeSpace.UNKNOWN) {
            return Optional.of(new ServerState(node.name(), null, ServerState.Accounting.DELAYED_DATA, 0, List.of()));
        }
        return Optional.of(new ServerState(
                node.name(),
                new ServerSpace(
                        node.name(),
                        Math.max(0, space.allowedBytes() - space.usedBytes()),
                        space.liveCount() == NodeSpace.UNKNOWN ? 1 : space.liveCount(),
                        share),
                ServerState.Accounting.DELAYED_DATA,
                0,
                ServerSignal.listOf(
                        Map.of(),
                        Map.of(),
                        space.isFull() ? List.of("its store is full") : List.of(),
                        List.copyOf(WARNINGS.headMap(space.usedPercent(), true).values()))));
    }
}
