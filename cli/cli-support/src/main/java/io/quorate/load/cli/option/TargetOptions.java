package io.quorate.load.cli.option;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.Logging;
import io.quorate.validation.KeyValuePolicy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The servers that a command connects to. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TargetOptions {

    private static final int IN_FLIGHT_PER_NODE = 16;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            required = true,
            description =
                    "Servers to connect to, separated by commas. One running Quorate node is enough; older servers must all be listed."
                            + " Or a client's URL, such as quorate://a:7001?timeout=500ms.")
    private String target;

    /** Connects for operations; fails with {@link CommandFailure} or a usage error. */
    public QuorateClient connect(final ClientOptions options) {
        return connect(options, options.reach().policy());
    }

    /** The same, with other rules for keys and values than the options have. */
    public QuorateClient connect(final ClientOptions options, final KeyValuePolicy policy) {
        options.check();
        return connect(options.client().policy(policy), options.reach());
    }

    /** Connects without quorums, to inspect the cluster; fails in the same ways. */
    public QuorateClient connect(final ConnectionOptions options) {
        options.check();
        return connect(options.client(), options);
    }

    private QuorateClient connect(final QuorateClientBuilder options, final ConnectionOptions reach) {
        ServerList.parse(spec, "--target", target);
        Logging.leaveNodesToTheCommand();
        return Connector.connect(
                builder -> builder.target(target),
                options,
                reach.transport(IN_FLIGHT_PER_NODE, reach.dialTimeout()),
                spec);
    }
}
