package io.quorate.load.cli.node;

import io.quorate.server.NodeServerBuilder;
import io.quorate.transport.grpc.GrpcNodeServerOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The limits of a node on connections, keys and values. */
final class LimitOptions {

    @Option(
            names = "--max-connections",
            paramLabel = "COUNT",
            description = "Most open connections (default: 8192, or half the limit of open files if that is less,"
                    + " but at least 1024).")
    private @Nullable Integer maxConnections;

    @Option(
            names = "--max-connections-per-client",
            paramLabel = "COUNT",
            description = "Most open connections from one address, or with one certificate name (default: half of"
                    + " --max-connections).")
    private @Nullable Integer maxConnectionsPerClient;

    @Option(
            names = "--max-key-bytes",
            paramLabel = "BYTES",
            description = "Longest key; use the same on all nodes, and as max-key-bytes in the URL of clients"
                    + " (default: 256).")
    private @Nullable Integer maxKeyBytes;

    @Option(
            names = "--max-value-bytes",
            paramLabel = "BYTES",
            description = "Longest value; use the same on all nodes, and as max-value-bytes in the URL of clients"
                    + " (default: 1048576).")
    private @Nullable Integer maxValueBytes;

    void apply(final NodeServerBuilder builder) {
        if (maxKeyBytes != null) {
            builder.maxKeyBytes(maxKeyBytes);
        }
        if (maxValueBytes != null) {
            builder.maxValueBytes(maxValueBytes);
        }
    }

    void applyToServer(final GrpcNodeServerOptions.Builder server) {
        if (maxConnections != null) {
            server.maxConnections(maxConnections).maxConnectionsPerClient(Math.max(1, maxConnections / 2));
        }
        if (maxConnectionsPerClient != null) {
            server.maxConnectionsPerClient(maxConnectionsPerClient);
        }
    }
}
