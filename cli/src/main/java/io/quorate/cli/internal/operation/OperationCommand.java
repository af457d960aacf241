package io.quorate.cli.internal.operation;

import static io.quorate.cli.internal.data.FutureVersions.isFromTheFuture;

import io.quorate.Previous;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.FutureVersions;
import io.quorate.cli.internal.data.HiddenWrites;
import io.quorate.cli.internal.data.Hints;
import io.quorate.cli.internal.data.Item;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.ClockSkewException;
import io.quorate.scan.internal.LostWrites;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command for one operation on one key. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
abstract class OperationCommand implements Callable<Integer> {

    @Spec
    CommandSpec spec;

    @Mixin
    ClientOptions client;

    @Mixin
    KeyOptions keyOptions;

    @Mixin
    private TargetOptions target;

    final QuorateClient connect() {
        return target.connect(client);
    }

    /** Connects with other limits than the options have. */
    final QuorateClient connect(final KeyValuePolicy policy) {
        return target.connect(client, policy);
    }

    final QuorateClient connectForMany(final int operations) {
        return target.connectForMany(client, operations);
    }

    final byte[] key(final @Nullable String text) {
        return keyOptions.key(client.reach(), text, this::connect);
    }

    final void warn(final String message) {
        spec.commandLine().getErr().println("quorate: " + message);
    }

    /** Explains a delete that has found nothing, and returns the exit code. It fails if the key that was meant may live on. */
    final int deletedNothing(final QuorateClient connected, final Item.Kind kind, final byte[] key) {
        final Optional<String> survivor = Hints.onOtherKind(connected, kind, key, "delete");
        survivor.or(() -> Hints.onPattern(key)).ifPresent(this::warn);
        return survivor.isPresent() ? ExitCode.FAILED : ExitCode.OK;
    }

    /** Prints the result of a write, and returns the exit code. */
    final int written(
            final QuorateClient connected, final Version version, final Previous previous, final boolean superseded) {
        spec.commandLine().getOut().println(spec.name() + " version " + version + ", before: " + before(previous));
        if (!LostWrites.isHidden(connected.writeOrder(), superseded)) {
            return ExitCode.OK;
        }
        warn("a replica has a newer version, so gets will not return this " + spec.name());
        if (isFromTheFuture(previous.version())) {
            warnOfFuture(previous.version());
        } else {
            warn(HiddenWrites.ADVICE);
        }
        return ExitCode.FAILED;
    }

    /** Explains a write that a version from the future has kept out, and returns the exit code. Throws if a clock is the cause. */
    final int blocked(final ClockSkewException error) {
        if (error.futureVersion() == null) {
            throw error;
        }
        warn("the " + spec.name() + " was not applied");
        warnOfFuture(error.futureVersion());
        return ExitCode.FAILED;
    }

    /** Explains how to remove a version that hides later writes. */
    final void warnOfFuture(final @Nullable Version version) {
        warn("version " + version + " is ahead of this machine's clock, and hides every write until that time: "
                + FutureVersions.ADVICE);
    }

    private static String before(final Previous previous) {
        if (!previous.known()) {
            return "unknown";
        }
        final byte @Nullable [] value = previous.value();
        if (previous.exists() && value != null) {
            return Numbers.counted(value.length, "byte") + " of version " + previous.version();
        }
        return previous.version() == null ? "nothing" : "removed by version " + previous.version();
    }
}
