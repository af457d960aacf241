package io.quorate.cli.internal.operation;

import io.quorate.engine.NodeStatus;
import io.quorate.ring.NodeSpace;
import java.io.PrintWriter;

/** What {@code quorate ring} says of each member's space. It avoids "up" and "down", which scripts search for. */
final class SpaceLines {
    private SpaceLines() {}

    static void print(final PrintWriter out, final MemberView members) {
        for (final NodeStatus node : members.nodes()) {
            final NodeSpace space = members.spaceOf(node);
            out.println("space    " + node.name() + "  " + (space == null ? "unknown" : text(space)));
        }
        for (final NodeStatus node : members.nodes()) {
            final NodeSpace space = members.spaceOf(node);
            if (space != null && space.purgeObstacle() != null) {
                out.println("purge    " + node.name() + "  blocked: " + space.purgeObstacle());
            }
        }
    }

    private static String text(final NodeSpace space) {
        final String records = space.liveCount() == NodeSpace.UNKNOWN || space.deadCount() == NodeSpace.UNKNOWN
                ? "records not counted"
                : space.liveCount() + " live and " + space.deadCount() + " dead records";
        final String figures = space.usageText() + "  " + records;
        if (!space.isNearlyFull()) {
            return figures;
        }
        return figures + (space.isFull() ? "  full" : "  nearly full") + ": see docs/capacity.md";
    }
}
