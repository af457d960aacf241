package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.program.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Changes what the servers tell clients and commands. */
@Command(
        name = "configure",
        description = {
            "Records the key prefix and the smallest write quorum on the servers of a cluster, and prints them. Works on a"
                    + " live cluster whose members all have their votes.",
            "A cluster that has no history ID gets one, which tells its servers from those of other clusters."
        },
        footer = {
            "",
            "Examples:",
            "  quorate redis configure --target quorate+redis://a:6379",
            "  quorate redis configure --target quorate+redis://a:6379 --redis-prefix app: --write-quorum 2",
            "  quorate redis configure --target quorate+redis://a:6379 --atomic"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ConfigureCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Option(
            names = "--write-quorum",
            paramLabel = "W",
            description = "The smallest write quorum that any client uses or has used. Once recorded, it can only be"
                    + " lowered (default: unchanged).")
    private @Nullable Integer writeQuorum;

    @Option(
            names = "--atomic",
            description =
                    "Turn atomic keys on for a cluster that an older release bootstrapped. From then on, rebuild only"
                            + " with a release that has them.")
    private boolean atomic;

    @Override
    public Integer call() throws InterruptedException {
        members.connect()
                .configure(members.servers(), members.namedKeyPrefix(), writeQuorum, atomic)
                .forEach(spec.commandLine().getOut()::println);
        return ExitCode.OK;
    }
}
