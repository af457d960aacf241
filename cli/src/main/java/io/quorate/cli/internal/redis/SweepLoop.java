package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Signals;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sweeps again and again until a signal comes. A sweep may end at any step, so the signal interrupts it. */
final class SweepLoop {

    /** One sweep, on connections of its own. */
    interface Sweep {
        void run() throws InterruptedException;
    }

    private SweepLoop() {}

    /** Returns the exit code, which is that of a node for the same signal. */
    static int run(final Sweep sweep, final Duration pause, final Consumer<String> warn) throws InterruptedException {
        final Thread sweeper = Thread.currentThread();
        final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        Signals.handle(signal -> {
            exitCode.complete(signal.equals(Signals.INTERRUPT) ? ExitCode.INTERRUPTED : ExitCode.OK);
            sweeper.interrupt();
        });
        try {
            for (boolean isFirst = true; !exitCode.isDone(); isFirst = false) {
                try {
                    sweep.run();
                } catch (final CommandFailure e) {
                    // Options that were usable once fail only while a password or certificate file is being replaced.
                    if (isFirst && e.exitCode() == ExitCode.USAGE) {
                        throw e;
                    }
                    warn.accept(e.getMessage() + "; the next sweep is in " + Durations.text(pause));
                }
                // Closing the connections may have swallowed the interrupt.
                if (!exitCode.isDone()) {
                    TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                }
            }
        } catch (final InterruptedException e) {
            if (!exitCode.isDone()) {
                throw e;
            }
        }
        return exitCode.join();
    }
}
