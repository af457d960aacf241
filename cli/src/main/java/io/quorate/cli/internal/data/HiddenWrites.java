package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;

/** Writes in clock order that have lost to a version which was there before. */
public final class HiddenWrites {

    /** What to do about them. */
    public static final String ADVICE =
            "in clock order, a write loses to one from a clock that is ahead: repeat the command, or use --write-order=real-time, which all but older servers allow";

    private HiddenWrites() {}

    /** Fails a command whose writes to so many keys are hidden. */
    static void requireNone(final long keyCount) {
        if (keyCount > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "newer versions have kept " + Numbers.counted(keyCount, "key") + " unchanged; " + ADVICE);
        }
    }
}
