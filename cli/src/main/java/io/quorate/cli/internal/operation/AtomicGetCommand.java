package io.quorate.cli.internal.operation;

import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.Hints;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.validation.internal.KeyText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads an atomic key. */
@Command(
        name = "get",
        description = "Reads an atomic key and prints its value.",
        footer = {
            "",
            "Example:",
            "  quorate atomic get --target quorate://127.0.0.1:7001 --with-version config",
            "",
            "If the key is absent, get prints a message on standard error, nothing on standard output, and exits with"
                    + " 1."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AtomicGetCommand extends KeyCommand {

    @Mixin
    private ValueOutput output;

    @Option(names = "--with-version", description = "Print the version, for --if-version, on a line before the value.")
    private boolean withVersion;

    @Override
    int call(final byte[] key) {
        Exclusion.check(spec, "--json", "--raw");
        try (QuorateClient connected = connect()) {
            final AtomicValue found =
                    AtomicOperations.explained(() -> connected.atomic().get(key));
            final Item value = Item.of(key, found);
            if (value == null) {
                warn("atomic key " + KeyText.withItsEnd(key) + " is absent");
                Hints.onAbsent(connected, Item.Kind.ATOMIC, key, "get").ifPresent(this::warn);
                return ExitCode.FAILED;
            }
            if (withVersion && !output.isJson()) {
                spec.commandLine().getOut().println(found.version());
            }
            output.print(value, client.reach());
            return ExitCode.OK;
        }
    }
}
