package io.quorate.load.cli.session;

import io.quorate.QuorateClient;
import io.quorate.load.cli.option.RedisServers;
import io.quorate.load.target.QuorateTarget;
import io.quorate.metrics.ClientListener;
import io.quorate.ring.NodeDescriptor;
import io.quorate.target.ServerSpace;
import java.util.ArrayList;
import java.util.List;

/** Redis servers as a load's replicas. Their client does not learn their space, so this asks them. */
record RedisReplicas(QuorateTarget.Cluster connection, RedisServers servers) implements QuorateTarget.Cluster {

    @Override
    public QuorateClient connect(final ClientListener listener) throws InterruptedException {
        return connection.connect(listener);
    }

    @Override
    public List<ServerSpace> space(final QuorateClient client, final double share) {
        final List<NodeDescriptor> members = client.nodes().stream()
                .filter(node -> node.connected())
                .map(node -> new NodeDescriptor(node.name(), node.address(), 1, ""))
                .toList();
        final List<ServerSpace> limited = new ArrayList<>();
        try {
            servers.readSpace(
                    members,
                    (member, freeBytes, keyCount) -> limited.add(new ServerSpace(member, freeBytes, keyCount, share)));
        } catch (final InterruptedException e) {
            // The load ends at its next wait.
            Thread.currentThread().interrupt();
        }
        return limited;
    }
}
