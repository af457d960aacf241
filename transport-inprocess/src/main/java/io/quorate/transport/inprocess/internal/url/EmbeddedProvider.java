package io.quorate.transport.inprocess.internal.url;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedClusterBuilder;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.url.internal.TransportProvider;
import io.quorate.validation.KeyValuePolicy;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The transport of {@code quorate+embedded://}: a new cluster that fits its one client, and ends with it. */
public final class EmbeddedProvider implements TransportProvider {

    @Override
    public Scheme scheme() {
        return Scheme.EMBEDDED;
    }

    @Override
    public Transport create(final ClientUrl url, final Replication replication, final KeyValuePolicy policy) {
        final RingConfig ring = replication.ring();
        final int nodes = Objects.requireNonNullElse(
                url.get(Parameter.NODES, Integer.class),
                Math.max(EmbeddedClusterBuilder.DEFAULT_NODES, ring.replicationFactor()));
        final EmbeddedCluster cluster = EmbeddedCluster.builder()
                .nodes(nodes)
                .placement(
                        new RingConfig(ring.hash(), ring.vnodesPerWeight(), Math.min(nodes, ring.replicationFactor())),
                        replication.consistency() == Consistency.LINEARIZABLE)
                .limits(policy.maxKeyBytes(), policy.maxValueBytes())
                .start();
        return new OwningTransport(cluster, cluster.transport());
    }

    /** Closes its cluster too. */
    private record OwningTransport(EmbeddedCluster cluster, Transport transport) implements Transport {
        @Override
        public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
            return transport.open(node, listener);
        }

        @Override
        public boolean onTransportThread() {
            return transport.onTransportThread();
        }

        @Override
        public List<String> defaultSeeds() {
            return transport.defaultSeeds();
        }

        @Override
        public <T> @Nullable T unwrap(final Class<T> type) {
            return transport.unwrap(type);
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
