package io.quorate.bench.internal.nodes;

import io.quorate.bench.internal.TemporaryFolder;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** {@link LoopbackNodes} in a {@link NodesProcess}, as their clients see them. */
final class Cluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final NodesProcess process;
    private final NodeKind kind;
    private final TemporaryFolder folder;
    private final List<List<String>> addresses;

    private Cluster(
            final NodesProcess process, final NodeKind kind, final TemporaryFolder folder, final List<String> answer) {
        this.process = process;
        this.kind = kind;
        this.folder = folder;
        this.addresses =
                answer.stream().map(list -> List.of(list.split(",", -1))).toList();
    }

    static Cluster start(final NodesProcess process, final NodeKind kind, final int replicas)
            throws IOException, InterruptedException {
        final TemporaryFolder folder = TemporaryFolder.create();
        try {
            return new Cluster(
                    process,
                    kind,
                    folder,
                    process.ask(
                            NodesHost.Request.START,
                            folder.path().toString(),
                            kind.name(),
                            Integer.toString(replicas)));
        } catch (final IOException | InterruptedException e) {
            folder.close();
            throw e;
        }
    }

    List<String> addresses() {
        return addresses.get(0);
    }

    /** Where the same nodes are reached by fixed frames over plain TCP. */
    List<String> tcpAddresses() {
        return addresses.get(1);
    }

    /** Where a hash map is reached that does nothing but answer. */
    List<String> mapAddresses() {
        return addresses.get(2);
    }

    Transport grpc(final GrpcWire wire) {
        return GrpcTransport.create(
                GrpcTransportOptions.builder().wire(wire).dialTimeout(TIMEOUT).build());
    }

    Transport direct() {
        final DirectTransportOptions.Builder options =
                DirectTransportOptions.builder().dialTimeout(TIMEOUT);
        if (kind == NodeKind.ENCRYPTED) {
            options.tls(DirectTls.trusting(LoopbackNodes.authority(folder.path())));
        }
        return DirectTransport.create(options.build());
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            if (process.isAlive()) {
                process.ask(NodesHost.Request.STOP, folder.path().toString());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
