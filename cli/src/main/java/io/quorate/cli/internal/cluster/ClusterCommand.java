package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.restore.ResetClockCommand;
import io.quorate.cli.internal.restore.RestoreCommand;
import picocli.CommandLine.Command;

/** Groups the commands for the members of a cluster. */
@Command(
        name = "cluster",
        description =
                "Creates a cluster whose nodes take their members from one place, shows its state, changes its members, and"
                        + " restores backups into it.",
        subcommands = {
            InitCommand.class,
            StatusCommand.class,
            AddCommand.class,
            RemoveCommand.class,
            ReplaceCommand.class,
            ReweightCommand.class,
            RezoneCommand.class,
            RepairCommand.class,
            CompactCommand.class,
            RestoreCommand.class,
            ResetClockCommand.class,
            ResumeCommand.class,
            RollbackCommand.class
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "A cluster on one machine, with its members in a file:",
            "  quorate cluster init --ring file:ring.json --members 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003",
            "  quorate node --ring file:ring.json --listen 127.0.0.1:7001 &",
            "  quorate node --ring file:ring.json --listen 127.0.0.1:7002 &",
            "  quorate node --ring file:ring.json --listen 127.0.0.1:7003 &",
            "  quorate cluster status --ring file:ring.json"
        })
public final class ClusterCommand {}
