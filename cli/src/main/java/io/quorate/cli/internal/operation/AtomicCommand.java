package io.quorate.cli.internal.operation;

import io.quorate.cli.internal.data.ShortenTtlCommand;
import io.quorate.cli.support.internal.program.UsageError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Operations on atomic keys. */
@Command(
        name = "atomic",
        footer = {"Example:", "  quorate atomic increment --target quorate://127.0.0.1:7001 visits"},
        description = {
            "Reads and changes atomic keys: conditional writes, counters and expiry.",
            "They are a key space of their own. Every operation is linearizable and needs a majority of the replicas,"
                    + " whatever the quorums and --consistency are. A change applies at most once. Only set is weaker."
        },
        subcommands = {
            AtomicGetCommand.class,
            AtomicPutCommand.class,
            AtomicSetCommand.class,
            AtomicDeleteCommand.class,
            AtomicIncrementCommand.class,
            ShortenTtlCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class AtomicCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageError(spec, "no command given: use get, put, set, delete or increment, or shorten-ttl");
    }
}
