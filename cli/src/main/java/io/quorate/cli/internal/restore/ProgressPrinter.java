package io.quorate.cli.internal.restore;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints progress, at most once a second if callers ask {@link #isDue} first. */
public final class ProgressPrinter {

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<String> out;
    private long lastPrintedNs = System.nanoTime();

    /** Prints to this consumer. */
    public ProgressPrinter(final Consumer<String> out) {
        this.out = out;
    }

    /** {@return whether a second has passed since the last line} */
    public boolean isDue() {
        return System.nanoTime() - lastPrintedNs >= INTERVAL_NS;
    }

    /** Prints a line. */
    public void print(final String line) {
        lastPrintedNs = System.nanoTime();
        out.accept(line);
    }
}
