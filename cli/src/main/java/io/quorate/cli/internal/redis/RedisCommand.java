package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.program.UsageError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prepares Redis and Valkey servers to be replicas. */
@Command(
        name = "redis",
        footer = {"Example:", "  quorate redis init --target quorate+redis://a:6379,b:6379,c:6379"},
        description = {
            "Turns Redis or Valkey servers into cluster replicas, changes the members, and rebuilds those that have lost data.",
            "Loads and single operations can use such servers: add --transport=redis."
        },
        subcommands = {
            InitCommand.class,
            RebuildCommand.class,
            AddServersCommand.class,
            RemoveServersCommand.class,
            RezoneServersCommand.class,
            ConfigureCommand.class,
            SweepCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RedisCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageError(spec, "no command given: use init or rebuild, or add, remove, rezone, configure or sweep");
    }
}
