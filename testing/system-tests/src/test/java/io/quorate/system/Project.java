package io.quorate.system;

import java.nio.file.Path;

/** The files of the source tree that these tests read. */
public final class Project {

    public static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    private Project() {}

    public static Path file(final String path) {
        return ROOT.resolve(path);
    }
}
