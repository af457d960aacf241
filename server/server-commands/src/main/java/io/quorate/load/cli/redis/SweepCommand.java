package io.quorate.load.cli.redis;

import io.quorate.load.cli.option.RingOptions;
import io.quorate.load.cli.program.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Frees expired values. */
@Command(
        name = "sweep",
        description = {
            "Frees the space of atomic keys that are expired, released or deleted. Works on a live cluster: run it regularly.",
            "A value has expired when the clocks of a majority of its replicas say so. No client sees it, swept or not."
        },
        footer = {"", "Example:", "  quorate redis sweep --target quorate+redis://a:6379"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class SweepCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Mixin
    private RingOptions ring;

    @Option(
            names = "--all-upgraded",
            description =
                    "Declares that no client or tool of release 1b7e5a47 or earlier is in use any more. If one has used"
                            + " the servers, sweeps delete no records until this is given once.")
    private boolean isAllUpgraded;

    @Override
    public Integer call() throws InterruptedException {
        members.connect()
                .sweep(
                        members.servers(),
                        ring.config(),
                        isAllUpgraded,
                        spec.commandLine().getOut()::println);
        return ExitCode.OK;
    }
}
