package io.quorate.cli.support.internal.option;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.transport.Transport;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;

/** Connects clients, and turns invalid options into usage errors. */
public final class Connector {

    private Connector() {}

    /** Connects. Closing the client also closes the transport, and so does a failure to connect. */
    public static QuorateClient connect(
            final UnaryOperator<QuorateClientBuilder> servers,
            final QuorateClientBuilder options,
            final Transport transport,
            final CommandSpec spec) {
        final QuorateClient client = connectToFirst(servers, options, transport, spec);
        // This command is the one that shows such a conflict.
        if (!spec.name().equals("ring")) {
            try {
                TargetCluster.requireMeant(client);
            } catch (final CommandFailure e) {
                client.close();
                throw e;
            }
        }
        return client;
    }

    private static QuorateClient connectToFirst(
            final UnaryOperator<QuorateClientBuilder> servers,
            final QuorateClientBuilder options,
            final Transport transport,
            final CommandSpec spec) {
        boolean isConnected = false;
        try {
            final QuorateClient client =
                    servers.apply(options.transport(transport)).connect();
            isConnected = true;
            return client;
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())), e);
        } finally {
            if (!isConnected) {
                transport.close();
            }
        }
    }
}
