package io.quorate.cli.internal.operation;

import io.quorate.DeleteResult;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.internal.data.PrefixDelete;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.ClockSkewException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a key, or all with a prefix. */
@Command(
        name = "delete",
        description =
                "Deletes a key, and prints the version of the delete and what it replaced. With --prefix, deletes many.",
        footer = {
            "",
            "Examples:",
            "  quorate delete --target quorate://127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42",
            "  quorate delete --target quorate://127.0.0.1:7001 --prefix junk/ --yes",
            "",
            "Deleting an absent key is not an error. But if delete finds nothing while the other key space, plain or atomic,"
                    + " has a match, it exits with 1. --prefix reads every key, and needs the permissions of 'quorate keys'."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class DeleteCommand extends OperationCommand {

    @Mixin
    private PrefixDelete many;

    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The key.")
    private @Nullable String key;

    @Override
    public Integer call() {
        return many.isWanted(key != null || keyOptions.isHex()) ? deleteMany() : deleteOne(key(key));
    }

    private int deleteOne(final byte[] bytes) {
        try (QuorateClient connected = connect()) {
            final DeleteResult result = connected.delete(bytes);
            final int exitCode = written(connected, result.version(), result.previous(), result.superseded());
            return result.previous().exists()
                    ? exitCode
                    : Math.max(exitCode, deletedNothing(connected, Item.Kind.PLAIN, bytes));
        } catch (final ClockSkewException e) {
            return blocked(e);
        }
    }

    private int deleteMany() {
        try (QuorateClient connected = connectForMany(PrefixDelete.IN_FLIGHT)) {
            return many.run(connected, client);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        }
    }
}
