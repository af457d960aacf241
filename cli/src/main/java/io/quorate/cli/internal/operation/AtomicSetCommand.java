package io.quorate.cli.internal.operation;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes an atomic key without reading it. */
@Command(
        name = "set",
        description =
                "Writes an atomic key in one round trip, and prints the new version. It does not learn what it replaces.",
        footer = {
            "",
            "Example:",
            "  quorate atomic set --target quorate://127.0.0.1:7001 --ttl 60s code/ada 4711",
            "",
            "Without --ttl, the value never expires. If others change the key meanwhile, it may apply several times.",
            "Exit code 1 with INDETERMINATE in the message means that it may still take effect: repeat it on this machine until it succeeds."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AtomicSetCommand extends ValueCommand {

    @Mixin
    private TtlOption ttl;

    @Override
    int call(final byte[] key, final byte[] value) {
        ttl.check();
        try (QuorateClient connected = connect()) {
            final AtomicKeys keys = ttl.applyTo(connected.atomic());
            spec.commandLine()
                    .getOut()
                    .println("set version " + AtomicOperations.explained(() -> keys.set(key, value)));
            return ExitCode.OK;
        }
    }
}
