package io.quorate.cli.support.internal.option;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.engine.NodeStatus;
import io.quorate.error.ConnectionFailedException;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The servers that a command connects to. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TargetOptions {

    /** The variable that stands in for a required {@code --target}. */
    public static final String VARIABLE = "QUORATE_TARGET";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            required = true,
            description =
                    "Servers to connect to, separated by commas. One running Quorate node is enough; older servers must all be listed."
                            + " Or a client's URL, such as quorate://a:7001?timeout=500ms (default: the variable "
                            + VARIABLE + ").")
    private String target;

    private int inFlightPerNode = 16;

    /** False for a command line that needs no cluster, and names none. */
    public boolean isGiven() {
        return !target.isEmpty();
    }

    /** Connects for so many operations at once, on keys and values of any bytes. */
    public QuorateClient connectForMany(final ClientOptions options, final int operations) {
        // The slowest replica's requests outlast their operations.
        inFlightPerNode = 16 * operations;
        options.reach().allowBinary();
        return connect(options);
    }

    /** Connects for operations, by the direct transport if the nodes have it and no option says otherwise; fails with {@link CommandFailure} or a usage error. */
    public QuorateClient connect(final ClientOptions options) {
        return connect(options, options.reach().policy());
    }

    /** The same, with other rules for keys and values than the options have. */
    public QuorateClient connect(final ClientOptions options, final KeyValuePolicy policy) {
        options.check();
        final Supplier<QuorateClientBuilder> builder = () -> options.client().policy(policy);
        final ConnectionOptions reach = options.reach();
        // A URL as the target has become --transport by now.
        final boolean isTold = spec.commandLine().getParseResult().hasMatchedOption("--transport") || reach.needsGrpc();
        final QuorateClient direct = isTold ? null : tryDirect(builder, reach);
        return direct == null ? connect(builder, reach) : direct;
    }

    /** Connects without quorums, to inspect the cluster; fails in the same ways. */
    public QuorateClient connect(final ConnectionOptions options) {
        options.check();
        return connect(options::client, options);
    }

    /**
     * Connects by the direct transport. Returns null if gRPC, which every node serves, may reach more nodes. Nothing
     * has been written yet, so the caller can fall back.
     */
    private @Nullable QuorateClient tryDirect(
            final Supplier<QuorateClientBuilder> options, final ConnectionOptions reach) {
        final QuorateClient client;
        try {
            client = connect(options, reach, () -> reach.directTransport(inFlightPerNode));
        } catch (final ConnectionFailedException e) {
            // Also after a timeout: a server or proxy of HTTP/2 may wait in silence for the rest of its preface.
            LoggerFactory.getLogger(TargetOptions.class)
                    .info("trying gRPC, since the direct transport failed: {}", e.getMessage());
            return null;
        }
        if (client.nodes().stream().noneMatch(TargetOptions::lacksDirect)) {
            return client;
        }
        client.close();
        return null;
    }

    private static boolean lacksDirect(final NodeStatus node) {
        final String problem = String.valueOf(node.lastProblem());
        return problem.contains("has no direct transport") || problem.contains("answers in another protocol");
    }

    private QuorateClient connect(final Supplier<QuorateClientBuilder> options, final ConnectionOptions reach) {
        return connect(options, reach, () -> reach.transport(inFlightPerNode, reach.dialTimeout()));
    }

    private QuorateClient connect(
            final Supplier<QuorateClientBuilder> options,
            final ConnectionOptions reach,
            final Supplier<Transport> transport) {
        ServerList.parse(spec, "--target", target);
        Logging.leaveNodesToTheCommand();
        return ColdStart.connect(
                reach.dialTimeout(),
                () -> Connector.connect(builder -> builder.target(target), options.get(), transport.get(), spec));
    }
}
