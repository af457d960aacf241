package io.quorate.load.internal.cli.session;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.RedisReadings;
import io.quorate.cli.support.internal.option.RedisServers;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.metrics.ClientListener;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import java.util.List;

/** Redis servers as a load's replicas. Their client does not learn their space, so this asks them. */
final class RedisReplicas implements QuorateTarget.Cluster {
    private final QuorateTarget.Cluster connection;
    private final RedisReadings watch;

    RedisReplicas(final QuorateTarget.Cluster connection, final RedisServers servers) {
        this.connection = connection;
        this.watch = servers.watch();
    }

    @Override
    public QuorateClient connect(final ClientListener listener) throws InterruptedException {
        return connection.connect(listener);
    }

    @Override
    public List<ServerState> states(final QuorateClient client, final double share) {
        try {
            return watch.read(ProvenMembers.of(TargetCluster.membersOf(client))).stream()
                    .map(told -> stateOf(told, share))
                    .toList();
        } catch (final InterruptedException e) {
            // The load ends at its next wait.
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static ServerState stateOf(final RedisReadings.Reading told, final double share) {

        return new ServerState(
                told.member(),
                told.freeBytes().isEmpty()
                        ? null
                        : new ServerSpace(told.member(), told.freeBytes().getAsLong(), told.keyCount(), share),
                ServerState.Accounting.DATA_AND_BUFFERS,
                0,
                ServerSignal.listOf(told.losses(), told.troubles(), told.alarms(), told.warnings()));
    }

    @Override
    public void close() {
        watch.close();
    }
}
