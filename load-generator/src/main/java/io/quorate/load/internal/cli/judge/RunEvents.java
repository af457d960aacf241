package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.record.PluginNodes;
import io.quorate.load.internal.report.EventLog;
import io.quorate.target.TargetEvents;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Forwards the events of a run's target once there is a log for them. */
public final class RunEvents implements TargetEvents {

    private final PluginNodes nodes = new PluginNodes(SystemNanoClock.INSTANCE);
    private volatile @Nullable EventLog log;
    private volatile boolean hasNewPrimary;
    private volatile boolean hasDisconnected;

    PluginNodes nodes() {
        return nodes;
    }

    /** Passes later events on. */
    public void connect(final EventLog newLog) {
        log = newLog;
    }

    /** Whether the target has seen a failover. A planned one may lose writes although no operation fails. */
    boolean hasNewPrimary() {
        return hasNewPrimary;
    }

    boolean isSteady() {
        return !hasNewPrimary && !hasDisconnected;
    }

    @Override
    public void event(final String kind, final @Nullable String node, final @Nullable String detail) {
        if (kind.equals("new-primary")) {
            hasNewPrimary = true;
        } else if (kind.equals("disconnected")) {
            hasDisconnected = true;
        }
        if (node != null) {
            nodes.onEvent(kind, node, detail);
        }
        final EventLog connected = log;
        if (connected != null) {
            connected.event(kind, node, detail);
        }
    }
}
