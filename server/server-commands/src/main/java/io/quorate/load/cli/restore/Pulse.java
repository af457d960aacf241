package io.quorate.load.cli.restore;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Tells of progress once a second. */
final class Pulse {

    private static final long EVERY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<String> out;
    private long toldNs = System.nanoTime();

    Pulse(final Consumer<String> out) {
        this.out = out;
    }

    boolean isDue() {
        return System.nanoTime() - toldNs >= EVERY_NS;
    }

    void tell(final String line) {
        toldNs = System.nanoTime();
        out.accept(line);
    }
}
