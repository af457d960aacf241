package io.quorate.engine.internal.ring;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps up with how full the members are. A refresh needs only a few of them, but each knows only its own space.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}, except for {@link #warningsOf}.
 */
final class SpaceWatch {
    private final boolean isOn;
    private final long gapNs;
    private long lastRoundNs;

    SpaceWatch(final EngineConfig config) {
        this.isOn = config.start().watchesSpace();
        // Every regular refresh is a round, but most of the quick ones after a failure are not.
        this.gapNs = config.timing().refreshIntervalNs() / 2;
    }

    /** The start asks every member, so it counts as a round. */
    void begin(final long nowNs) {
        lastRoundNs = nowNs;
    }

    /** The nodes to ask beside those of a refresh. One that has told no limit can give no warning, and is left out. */
    List<Node> takeDue(final Collection<Node> all, final List<Node> asked, final long nowNs) {
        if (!isOn || nowNs - lastRoundNs < gapNs) {
            return List.of();
        }
        lastRoundNs = nowNs;
        final List<Node> due = new ArrayList<>();
        for (final Node node : all) {
            final NodeSpace space = node.space();
            if (space != null && space.allowedBytes() != NodeSpace.UNKNOWN && !asked.contains(node)) {
                due.add(node);
            }
        }
        return due;
    }

    static List<String> warningsOf(final Topology topology) {
        final List<String> warnings = new ArrayList<>();
        for (int i = 0; i < topology.ring().nodeCount(); i++) {
            final Node node = topology.node(i);
            final NodeSpace space = node.space();
            if (space != null && space.isNearlyFull()) {
                warnings.add("node " + node.name() + ": " + space.warning());
            } else if (limiterWarningOf(node) != null) {
                warnings.add("node " + node.name() + ": " + limiterWarningOf(node));
            }
        }
        return warnings;
    }

    static @Nullable String limiterWarningOf(final Node node) {
        final NodeSpace space = node.space();
        return space != null && node.has(NodeFeature.SERVES_LIMITERS) ? SpaceShare.limiterWarning(space) : null;
    }
}
