package io.quorate.cli.internal.operation;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.version.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes an atomic key. */
@Command(
        name = "put",
        description = "Writes an atomic key, perhaps on a condition, and prints the new version and what it replaced.",
        footer = {
            "",
            "Examples:",
            "  quorate atomic put --target quorate://127.0.0.1:7001 --if-absent name/ada user/42",
            "  quorate atomic put --target quorate://127.0.0.1:7001 --ttl 30m session/7 user/42",
            "",
            "If the condition fails, nothing is changed, and put exits with 1. Without --ttl or --keep-ttl, the value never expires.",
            AtomicOperations.HELP_ON_DOUBT
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AtomicPutCommand extends ValueCommand {

    @Mixin
    private TtlOption ttl;

    @Mixin
    private VersionCondition condition;

    @Option(names = "--if-absent", description = "Only if the key has no value.")
    private boolean ifAbsent;

    @Option(names = "--keep-ttl", description = "Keep the expiry that the key has.")
    private boolean keepsTtl;

    @Override
    int call(final byte[] key, final byte[] value) {
        final Version expected = condition.expected();
        if (ifAbsent && expected != null) {
            throw new UsageError(spec, "--if-absent and --if-version cannot both hold: remove one of them");
        }
        ttl.check();
        Exclusion.check(spec, "--keep-ttl", "--ttl");
        try (QuorateClient connected = connect()) {
            final AtomicKeys keys = keepsTtl ? connected.atomic().withKeptExpiry() : ttl.applyTo(connected.atomic());
            final AtomicOperations.Applied put = AtomicOperations.change(keys, key, () -> {
                if (expected != null) {
                    return AtomicOperations.requireApplied(key, keys.replace(key, value, expected));
                }
                return ifAbsent
                        ? AtomicOperations.requireApplied(key, keys.putIfAbsent(key, value))
                        : keys.put(key, value);
            });
            final String version =
                    put.after() == null ? "unknown" : String.valueOf(put.after().version());
            spec.commandLine().getOut().println("put version " + version + ", before: " + put.describeBefore());
            return ExitCode.OK;
        }
    }
}
