package io.quorate.cli.internal.node;

import io.quorate.cli.internal.options.StoreText;
import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.StoreLabel;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Verifies the data of a node. */
@Command(
        name = "check",
        footer = {"Example:", "  quorate node check --data backup-1"},
        description = {
            "Reads and verifies everything that a stopped node, or a backup, has on disk. Changes nothing, and"
                    + " works on read-only media.",
            "Prints a line for each damaged item. Exits with 4 if there are any. On standard error, it says whose"
                    + " store this is, and whether it was complete."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The directory of the node.")
    private Path data;

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        final AtomicLong problems = new AtomicLong();
        final long keys;
        final StoreLabel label;
        try {
            final DiskEngines engines = DataOptions.engines();
            label = engines.label(data);
            StoreText.tell(spec, data, label);
            keys = engines.check(data, problem -> {
                problems.incrementAndGet();
                out.println(problem);
            });
        } catch (final IOException e) {
            throw DataOptions.failure(e);
        }
        out.println(Numbers.counted(keys, "key") + " whole, " + Numbers.counted(problems.get(), "problem"));
        if (problems.get() == 0) {
            return ExitCode.OK;
        }
        spec.commandLine()
                .getErr()
                .println((label.isBackup()
                                ? "make a new backup, or use those of other members"
                                : "start the node with an empty directory, and it gets its keys from the other replicas")
                        + "; if there are none, 'quorate cluster restore --accept-loss' saves what can be read");
        return ExitCode.VIOLATION;
    }
}
