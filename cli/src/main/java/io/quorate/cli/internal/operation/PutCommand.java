package io.quorate.cli.internal.operation;

import io.quorate.PutResult;
import io.quorate.QuorateClient;
import io.quorate.error.ClockSkewException;
import picocli.CommandLine.Command;

/** Writes a value. */
@Command(
        name = "put",
        description = "Writes a value, and prints its version and what it replaced.",
        footer = {
            "",
            "Example:",
            "  quorate put --target quorate://127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42 'Ada Lovelace'",
            "",
            "Binary data, and a value from another program:",
            "  quorate put --target quorate://127.0.0.1:7001 --key-hex 00ff --value-file image.png",
            "  date | tr -d '\\n' | quorate put --target quorate://127.0.0.1:7001 now --value-file -",
            "",
            "Exit code 1 with INDETERMINATE in the message means that the value may or may not have been written. In clock order, it"
                    + " also exits with 1 if a newer version hides the put."
        })
public final class PutCommand extends ValueCommand {

    @Override
    int call(final byte[] key, final byte[] value) {
        try (QuorateClient connected = connect()) {
            final PutResult result = connected.put(key, value);
            return written(connected, result.version(), result.previous(), result.superseded());
        } catch (final ClockSkewException e) {
            return blocked(e);
        }
    }
}
