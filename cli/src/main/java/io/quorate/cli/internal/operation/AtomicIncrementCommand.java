package io.quorate.cli.internal.operation;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.ExitCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds to a counter. */
@Command(
        name = "increment",
        description = "Adds to a counter, and prints its new value. An absent key counts as 0.",
        footer = {
            "",
            "Example:",
            "  quorate atomic increment --target quorate://127.0.0.1:7001 visits",
            "",
            "Without --ttl, the key keeps its expiry. If the replies were lost and others have changed the key since,"
                    + " increment may know that it was applied, but not the number. It then prints none, and exits with 0.",
            AtomicOperations.HELP_ON_DOUBT
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AtomicIncrementCommand extends KeyCommand {

    @Mixin
    private TtlOption ttl;

    @Option(
            names = "--by",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "What to add; may be negative (default: ${DEFAULT-VALUE}).")
    private long delta;

    @Option(
            names = "--initial-ttl",
            paramLabel = "TIME",
            converter = Durations.class,
            description =
                    "Let the counter expire this long after its creation, as for a rate limit. One that exists keeps its expiry.")
    private @Nullable Duration initialTtl;

    @Override
    int call(final byte[] key) {
        ttl.check(initialTtl);
        try (QuorateClient connected = connect()) {
            final AtomicKeys keys = initialTtl == null
                    ? ttl.applyTo(connected.atomic())
                    : connected.atomic().withInitialTtl(initialTtl);
            final AtomicValue after = AtomicOperations.change(keys, key, () -> keys.increment(key, delta))
                    .after();
            if (after == null) {
                warn("the increment was applied, but the number that it gave is not known: do not repeat it");
            } else {
                spec.commandLine().getOut().println(after.number());
            }
            return ExitCode.OK;
        }
    }
}
