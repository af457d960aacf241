package io.quorate.testkit.server.internal;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Finds programs of this machine.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Installed {

    private Installed() {}

    /**
     * Whether a program can be started by its name.
     *
     * @param program the name
     * @return whether it is on the path, and executable
     */
    public static boolean has(final String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }
}
