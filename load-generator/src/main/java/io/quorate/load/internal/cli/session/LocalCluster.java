package io.quorate.load.internal.cli.session;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.IdleOption;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.cluster.LocalNodes;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.metrics.ClientListener;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Three nodes on this machine, each in a process of its own. */
final class LocalCluster implements QuorateTarget.Cluster {

    static final int NODES = 3;
    private static final Duration MIN_DIAL_TIMEOUT = Duration.ofSeconds(30);

    private final ClientFactory clients;
    private final Path logs;
    private final @Nullable Path data;
    private final Consumer<String> say;
    private @Nullable LocalNodes nodes;
    private @Nullable LocalCertificates certificates;

    LocalCluster(final ClientFactory clients, final Path logs, final @Nullable Path data, final Consumer<String> say) {
        this.clients = clients;
        this.logs = logs;
        this.data = data;
        this.say = say;
    }

    @Override
    public QuorateClient connect(final ClientListener listener) throws InterruptedException {
        if (nodes != null) {
            return connect(nodes, certificates == null ? null : certificates.files(), listener);
        }
        say.accept("starting " + NODES + " nodes on this machine");
        final LocalNodes started;
        final GrpcTls tls;
        try {
            if (clients.options().reach().tls().isWanted()) {
                certificates = new LocalCertificates();
            }
            tls = certificates == null ? null : certificates.files();
            started = LocalNodes.start(NODES, nodeOptions(tls), logs, data);
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "cannot start nodes: " + e.getMessage() + "; their logs are in " + logs,
                    e);
        }
        nodes = started;
        say.accept("nodes " + String.join(", ", started.addresses()) + ", processes " + started.processIds());
        return connect(started, tls, listener);
    }

    private QuorateClient connect(
            final LocalNodes started, final @Nullable GrpcTls tls, final ClientListener listener) {
        // The nodes are known to be up, so allow a long timeout: on a busy machine this JVM is slow to connect.
        final Duration dialTimeout = clients.options().reach().dialTimeout();
        return clients.connect(
                String.join(",", started.addresses()),
                dialTimeout.compareTo(MIN_DIAL_TIMEOUT) > 0 ? dialTimeout : MIN_DIAL_TIMEOUT,
                tls,
                listener);
    }

    private List<String> nodeOptions(final @Nullable GrpcTls tls) {
        final List<String> nodeOptions = clients.options().reach().ring().arguments();
        nodeOptions.add(IdleOption.argument(clients.options().reach().idle()));
        if (clients.options().reach().linearizablePuts()) {
            nodeOptions.add("--linearizable-puts");
        }
        if (clients.options().writeQuorum() < clients.options().reach().majority()) {
            nodeOptions.add("--write-quorum=" + clients.options().writeQuorum());
        }
        if (tls != null) {
            nodeOptions.add("--tls-cert=" + tls.certificate());
            nodeOptions.add("--tls-key=" + tls.key());
            nodeOptions.add("--tls-client-ca=" + tls.ca());
        }
        return nodeOptions;
    }

    @Override
    public List<Long> processIds() {
        return nodes == null ? List.of() : nodes.processIds();
    }

    @Override
    public @Nullable String casualties() {
        final LocalNodes started = nodes;
        return started == null || started.dead().isEmpty()
                ? null
                : "nodes ended during the run: " + String.join(", ", started.dead());
    }

    @Override
    public void close() {
        if (nodes != null) {
            nodes.close();
        }
        if (certificates != null) {
            certificates.close();
        }
    }
}
