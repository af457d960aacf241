package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that prints something of each key with a prefix. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
abstract class ListingCommand implements Callable<Integer> {
    static final String NOTE =
            "It reads every key by quorum, whatever the prefix, and exits with 0 only if the output is complete. It"
                    + " needs the permission to list, or on Redis the permissions of 'quorate redis'. See docs/backup.md.";

    @Mixin
    private TargetOptions target;

    @Mixin
    private ClientOptions options;

    @Mixin
    Pace pace;

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "Only keys that begin with this text.")
    private String prefix = "";

    /** Prints the output, and returns the last line for standard error. */
    abstract String print(Output out) throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        final String result;
        try (Output out = new Output()) {
            result = print(out);
        } catch (final Output.Closed e) {
            return ExitCode.FAILED;
        }
        pace.say(result);
        return ExitCode.OK;
    }

    final String typedPrefix() {
        return prefix;
    }

    final byte[] prefix(final QuorateClient client) throws InterruptedException {
        return Listing.prefixOf(prefix, client, options, pace);
    }

    final QuorateClient connect() {
        return target.connectForMany(options, Listing.GETS_IN_FLIGHT);
    }

    final Listing listing(final QuorateClient client, final byte[] bytes) {
        return new Listing(client, options, bytes, pace);
    }
}
