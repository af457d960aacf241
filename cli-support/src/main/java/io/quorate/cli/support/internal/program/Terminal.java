package io.quorate.cli.support.internal.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Detects terminals. */
public final class Terminal {

    private Terminal() {}

    /** Whether standard error is a terminal; false if unknown. */
    public static boolean isStandardError() {
        return isTerminal(2);
    }

    /** Whether standard output is a terminal; false if unknown. */
    public static boolean isStandardOutput() {
        return isTerminal(1);
    }

    private static boolean isTerminal(final int descriptor) {
        // Java's console tells of standard input and output, and from JDK 22 on it is there without any terminal.
        final Path link = Path.of("/proc/self/fd/" + descriptor);
        try {
            final String target = Files.readSymbolicLink(link).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (final IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
