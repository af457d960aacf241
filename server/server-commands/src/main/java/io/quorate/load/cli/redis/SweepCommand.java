package io.quorate.load.cli.redis;

import io.quorate.load.cli.option.RingOptions;
import io.quorate.load.cli.program.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Frees expired values. */
@Command(
        name = "sweep",
        description = {
            "Frees the values of atomic keys that have expired. Works on a live cluster: run it regularly if keys with a TTL"
                    + " are left to expire.",
            "A value has expired when the clocks of a majority of its replicas say so. No client sees it, swept or not."
        },
        footer = {"", "Example:", "  quorate redis sweep --target a:6379"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class SweepCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Mixin
    private RingOptions ring;

    @Override
    public Integer call() throws InterruptedException {
        members.connect()
                .sweep(members.servers(), ring.config(), spec.commandLine().getOut()::println);
        return ExitCode.OK;
    }
}
