package io.quorate.load.internal.cli.session;

import io.quorate.QuorateClient;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.metrics.ClientListener;
import io.quorate.target.ServerState;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Quorate's nodes as a load's replicas. The load's client hears of their space too seldom to watch it, so a second one does. */
final class NodeReplicas implements QuorateTarget.Cluster {
    /** More than a node can take between two refreshes of the load's client. */
    private static final long AMPLE_BYTES = 1L << 30;

    private final QuorateTarget.Cluster connection;
    private final Supplier<QuorateClient> newWatcher;
    private boolean wasAsked;
    private boolean isShared;
    private @Nullable QuorateClient watcher;

    NodeReplicas(final QuorateTarget.Cluster connection, final Supplier<QuorateClient> newWatcher) {
        this.connection = connection;
        this.newWatcher = newWatcher;
    }

    @Override
    public QuorateClient connect(final ClientListener listener) throws InterruptedException {
        return connection.connect(listener);
    }

    /** The first answer is fresh from the load's start. */
    @Override
    public synchronized List<ServerState> states(final QuorateClient client, final double share) {
        if (isShared
                && watcher == null
                && ServerState.spaceOf(connection.states(client, share)).stream()
                        .anyMatch(node -> node.freeBytes() < AMPLE_BYTES)) {
            watcher = newWatcher.get();
        }
        final List<ServerState> states = connection.states(Objects.requireNonNullElse(watcher, client), share);
        isShared |= !wasAsked && ServerState.spaceOf(states).stream().anyMatch(node -> node.keyCount() != 0);
        wasAsked = true;
        return states;
    }

    @Override
    public synchronized void close() {
        if (watcher != null) {
            watcher.close();
        }
    }
}
