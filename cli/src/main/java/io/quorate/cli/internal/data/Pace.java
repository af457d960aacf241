package io.quorate.cli.internal.data;

import io.quorate.cli.internal.restore.ProgressPrinter;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The rate limit and the progress of a command that goes through many keys. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class Pace {
    /** After a stall, it catches up by no more than this. */
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private final ProgressPrinter progress = new ProgressPrinter(this::say);
    private long intervalNs;
    private long dueNs = System.nanoTime();
    private long count;

    /** For picocli. */
    Pace() {}

    /** Without a limit, for a command that has no such option. */
    Pace(final CommandSpec spec) {
        this.spec = spec;
    }

    @Option(
            names = "--rate",
            paramLabel = "KEYS",
            converter = Numbers.Real.class,
            description =
                    "Most keys per second, also counting those that are passed over (default: no limit, but for an import from Redis).")
    void rate(final double keysPerS) {
        if (keysPerS < 1) {
            throw new UsageError(spec, "--rate=" + Numbers.text(keysPerS) + " must be 1 or more");
        }
        intervalNs = Math.max(1, (long) (TimeUnit.SECONDS.toNanos(1) / keysPerS));
    }

    /** Unless {@code --rate} is given. */
    void limitByDefault(final int keysPerS) {
        if (intervalNs == 0) {
            rate(keysPerS);
        }
    }

    /** Counts a key, and waits for its turn. */
    void step() {
        if (progress.isDue()) {
            progress.print("read " + Numbers.counted(count, "key") + " so far");
        }
        count++;
        if (intervalNs > 0) {
            final long nowNs = System.nanoTime();
            dueNs = (nowNs - dueNs > BURST_NS ? nowNs - BURST_NS : dueNs) + intervalNs;
            LockSupport.parkNanos(dueNs - nowNs);
        }
    }

    void say(final String line) {
        spec.commandLine().getErr().println(line);
    }
}
