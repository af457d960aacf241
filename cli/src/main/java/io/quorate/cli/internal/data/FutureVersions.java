package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.scan.internal.LostWrites;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/** Versions that a wrong clock has left. They hide every write until their time. */
public final class FutureVersions {

    /** What to do about them. */
    public static final String ADVICE =
            "correct the wrong clock. If that was not this machine's, run 'quorate cluster reset-clock', which keeps all values."
                    + " Redis replicas have only 'quorate purge', which loses the key's value: export it first";

    private FutureVersions() {}

    /** By the clock of this machine. */
    public static boolean isFromTheFuture(final @Nullable Version version) {
        return LostWrites.isFromTheFuture(version, System.currentTimeMillis());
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
