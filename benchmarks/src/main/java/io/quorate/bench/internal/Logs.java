package io.quorate.bench.internal;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Limits the log of a benchmark to warnings. */
public final class Logs {

    private Logs() {}

    /** Limits the log of the whole JVM to warnings. */
    public static void onlyWarnings() {
        Logger.getLogger("").setLevel(Level.WARNING);
    }
}
