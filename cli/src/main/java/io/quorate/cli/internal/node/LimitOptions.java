package io.quorate.cli.internal.node;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.server.NodeServerBuilder;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The limits of a node on memory, connections, keys and values. */
final class LimitOptions {

    @Option(
            names = "--max-memory",
            paramLabel = "BYTES",
            converter = Numbers.Bytes.class,
            description = "Without --data: most memory for the keys, their values and their index, for example 2GiB."
                    + " A full node refuses writes that need more (default: 55%% of the Java heap).")
    private @Nullable Double maxMemory;

    @Option(
            names = "--max-connections",
            paramLabel = "COUNT",
            description = "Most open connections (default: 8192, or half the limit of open files if that is less)."
                    + " A node takes fewer if its store would otherwise lack files.")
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
            converter = Numbers.SmallBytes.class,
            description = "Longest key; use the same on all nodes, and as max-key-bytes in the URL of clients"
                    + " (default: 256).")
    private @Nullable Integer maxKeyBytes;

    @Option(
            names = "--max-value-bytes",
            paramLabel = "BYTES",
            converter = Numbers.SmallBytes.class,
            description = "Longest value; use the same on all nodes, and as max-value-bytes in the URL of clients"
                    + " (default: 1048576).")
    private @Nullable Integer maxValueBytes;

    void apply(final NodeServerBuilder builder) {
        if (maxMemory != null) {
            builder.maxMemoryBytes(maxMemory.longValue());
        }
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
