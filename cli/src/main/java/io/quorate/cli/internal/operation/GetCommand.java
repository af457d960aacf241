package io.quorate.cli.internal.operation;

import static io.quorate.cli.internal.data.FutureVersions.isFromTheFuture;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.Hints;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.validation.internal.KeyText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reads a key. */
@Command(
        name = "get",
        description = "Reads a key and prints its value.",
        footer = {
            "",
            "Example:",
            "  quorate get --target quorate://127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42",
            "",
            "A newline follows the value, unless --raw is given; with a URL or --binary, only on a terminal.",
            "If the key is absent, get prints a message on standard error, nothing on standard output, and exits with"
                    + " 1."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class GetCommand extends KeyCommand {

    @Mixin
    private ValueOutput output;

    @Override
    int call(final byte[] bytes) {
        Exclusion.check(spec, "--json", "--raw");
        try (QuorateClient connected = connect()) {
            final GetResult result = connected.get(bytes);
            if (isFromTheFuture(result.version())) {
                warnOfFuture(result.version());
            }
            final Item value = Item.of(bytes, result);
            if (value == null) {
                warn("key " + KeyText.withItsEnd(bytes) + " is absent");
                Hints.onAbsent(connected, Item.Kind.PLAIN, bytes, "get").ifPresent(this::warn);
                return ExitCode.FAILED;
            }
            if (!result.confirmed()) {
                warn("the value is not confirmed: a later get may find an older one");
            }
            output.print(value, client.reach());
            return ExitCode.OK;
        }
    }
}
