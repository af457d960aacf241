package io.quorate.cli.internal.node;

import io.quorate.cli.internal.options.StoreText;
import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.StoreLabel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies the data of a node. */
@Command(
        name = "backup",
        footer = {"Example:", "  quorate node backup --data data-1 backup-1"},
        description = {
            "Takes a consistent snapshot of a node's data, even while the node runs. On the same file system as the"
                    + " data, it takes a moment and hardly any space.",
            "Refuses a node that still lacks keys. A running node makes the backup itself, so its account must be"
                    + " allowed to create TARGET.",
            "To restore one node, stop it, move its directory away, and put a copy of the backup in its place. To restore"
                    + " a whole cluster, use 'quorate cluster restore' (docs/backup.md)."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class BackupCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The directory of the node.")
    private Path data;

    @Parameters(paramLabel = "TARGET", description = "The directory to create for the backup.")
    private Path target;

    @Override
    public Integer call() {
        if (Files.exists(target)) {
            throw new CommandFailure(ExitCode.USAGE, target + " exists: name a new directory for the backup");
        }
        final StoreLabel label;
        try {
            final DiskEngines engines = DataOptions.engines();
            engines.backup(data, target);
            label = engines.label(target);
        } catch (final IOException e) {
            throw DataOptions.failure(e);
        }
        spec.commandLine().getOut().println("backup of " + data + " in " + target);
        StoreText.tell(spec, target, label);
        return ExitCode.OK;
    }
}
