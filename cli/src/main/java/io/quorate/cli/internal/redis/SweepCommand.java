package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Messages;
import io.quorate.cli.support.internal.program.UsageError;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Frees expired values. */
@Command(
        name = "sweep",
        description = {
            "Frees the space of atomic keys that are expired, released or deleted. Works on a live cluster. Clients do this by themselves, unless their user lacks +scan or +del.",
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
            description = "Declares that no client or tool of release 3 or earlier is in use any more. If one has used"
                    + " the servers, sweeps delete no records until this is given once.")
    private boolean isAllUpgraded;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            converter = Durations.class,
            description =
                    "Keeps running until SIGTERM or Ctrl-C, and waits so long after each sweep, for example 1m. A sweep"
                            + " that fails is reported, and the next one follows (default: one sweep).")
    private @Nullable Duration every;

    @Override
    public Integer call() throws InterruptedException {
        if (every == null) {
            sweep();
            return ExitCode.OK;
        }
        if (every.isZero()) {
            throw new UsageError(
                    spec, "--every=0s must be above 0: give a time such as 1m, or leave it out for one sweep");
        }
        return SweepLoop.run(this::sweep, every, this::warn);
    }

    private void sweep() throws InterruptedException {
        members.connect()
                .sweep(
                        members.servers(),
                        ring.config(),
                        isAllUpgraded,
                        spec.commandLine().getOut()::println);
        // Declared with every sweep, it would hide an old client that comes later.
        isAllUpgraded = false;
    }

    private void warn(final String problem) {
        final CommandLine command = spec.commandLine();
        command.getErr()
                .println("quorate: "
                        + Messages.withoutSecrets(
                                problem, command.getParseResult().originalArgs()));
    }
}
