package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.ClockSkewException;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Versions that a wrong clock has left. They hide every write until their time. */
public final class FutureVersions {

    /** What to do about them. */
    public static final String ADVICE =
            "correct the wrong clock. If that was not this machine's, run 'quorate cluster reset-clock', which keeps all values."
                    + " Redis replicas have only 'quorate purge', which loses the key's value: export it first";

    private FutureVersions() {}

    /** Whether the version is so far ahead that a wrong clock must have written it. */
    public static boolean isFromTheFuture(final @Nullable Version version) {
        return version != null
                && HybridLogicalClock.wallMsOf(version.timestamp()) - System.currentTimeMillis()
                        > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    /** Gives a write the result {@code blocked} if it fails for such a version, so that a command goes on with its other keys. */
    static <T> CompletableFuture<T> orIfBlocked(final CompletableFuture<T> write, final T blocked) {
        return write.exceptionallyCompose(fault -> {
            final Throwable cause = fault instanceof CompletionException ? fault.getCause() : fault;
            return cause instanceof ClockSkewException skew && skew.futureVersion() != null
                    ? CompletableFuture.completedFuture(blocked)
                    : CompletableFuture.failedFuture(fault);
        });
    }

    /** Fails a command whose writes to so many keys have had no effect. */
    static void requireNone(final long keyCount) {
        if (keyCount > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "versions from the future have kept " + Numbers.counted(keyCount, "key") + " unchanged: " + ADVICE
                            + ". Then repeat this command");
        }
    }
}
