package io.quorate.cli.internal.operation;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.version.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes the value of an atomic key. */
@Command(
        name = "delete",
        description = "Deletes an atomic key, perhaps on a condition, and prints what it held.",
        footer = {
            "",
            "Example:",
            "  quorate atomic delete --target quorate://127.0.0.1:7001 session/7",
            "",
            "If the condition fails, nothing is changed, and delete exits with 1. Without one, deleting an absent key is"
                    + " not an error, unless a plain key has its name.",
            AtomicOperations.HELP_ON_DOUBT
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AtomicDeleteCommand extends KeyCommand {

    @Mixin
    private VersionCondition condition;

    @Option(
            names = "--break-lease",
            description = "End the lease of this name, which no other delete does. Another process can then take it"
                    + " while its holder still works.")
    private boolean breaksLease;

    @Override
    int call(final byte[] key) {
        final Version expected = condition.expected();
        Exclusion.check(spec, "--break-lease", "--if-version");
        try (QuorateClient connected = connect()) {
            if (breaksLease) {
                spec.commandLine().getOut().println(LeaseBreak.run(connected, key));
                return ExitCode.OK;
            }
            final AtomicKeys keys = connected.atomic();
            final AtomicOperations.Applied delete = AtomicOperations.change(
                    keys,
                    key,
                    () -> expected == null
                            ? keys.delete(key)
                            : AtomicOperations.requireApplied(key, keys.delete(key, expected)));
            spec.commandLine().getOut().println("deleted, before: " + delete.describeBefore());
            return AtomicValue.ABSENT.equals(delete.before())
                    ? deletedNothing(connected, Item.Kind.ATOMIC, key)
                    : ExitCode.OK;
        }
    }
}
