package io.quorate.load.internal.cli.session;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.metrics.ClientListener;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedClusterBuilder;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Three nodes inside this program. */
final class InProcessCluster implements QuorateTarget.Cluster {

    private final ClientFactory clients;
    private final @Nullable Path data;
    private final Consumer<String> say;
    private @Nullable EmbeddedCluster cluster;

    InProcessCluster(final ClientFactory clients, final @Nullable Path data, final Consumer<String> say) {
        this.clients = clients;
        this.data = data;
        this.say = say;
    }

    @Override
    public QuorateClient connect(final ClientListener listener) {
        if (cluster != null) {
            return clients.connect(cluster, listener);
        }
        say.accept("starting " + LocalCluster.NODES + " nodes inside this program");
        final ConnectionOptions reach = clients.options().reach();
        final EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .nodes(LocalCluster.NODES)
                .placement(reach.ring().config(), reach.linearizablePuts());
        if (data != null) {
            builder.engines((config, env) -> DataOptions.open(
                    data.resolve(config.selfName().replace(':', '_')), config, DataOptions.DEFAULT, env));
        }
        final EmbeddedCluster started = builder.start();
        cluster = started;
        return clients.connect(started, listener);
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
