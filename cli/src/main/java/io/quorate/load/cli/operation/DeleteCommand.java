package io.quorate.load.cli.operation;

import io.quorate.DeleteResult;
import io.quorate.QuorateClient;
import picocli.CommandLine.Command;

/** Removes a key. */
@Command(
        name = "delete",
        description = "Deletes a key, and prints the version of the delete and what it replaced.",
        footer = {
            "",
            "Example:",
            "  quorate delete --target quorate://127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42",
            "",
            "Deleting an absent key is not an error."
        })
public final class DeleteCommand extends KeyCommand {

    @Override
    int call(final byte[] bytes) {
        try (QuorateClient connected = connect()) {
            final DeleteResult result = connected.delete(bytes);
            return written(result.version(), result.previous(), result.superseded());
        }
    }
}
