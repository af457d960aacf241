package io.quorate.load.internal.config;

import io.quorate.internal.files.Excerpt;
import io.quorate.internal.files.UserFile;
import io.quorate.load.internal.file.JsonFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text of a configuration file, and messages about it. */
record ConfigSource(String name, String text) {

    private static final int LONGEST_PROBLEM = 300;
    private static final String JSON = ".json";

    static ConfigSource read(final String name) {
        try {
            final Path file = Path.of(name);
            if (Files.isDirectory(file)) {
                throw new ConfigException(
                        name + " is a directory: use a file in it, for example " + file.resolve("run.json"));
            }
            if (isJson(name)) {
                return new ConfigSource(name, JsonFile.text(file));
            }
            // YAML refuses some blanks that nobody sees, such as a tab in an empty line.
            return new ConfigSource(
                    name,
                    UserFile.CONFIGURATION
                            .text(file)
                            .lines()
                            .map(String::stripTrailing)
                            .collect(Collectors.joining("\n")));
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(name + " cannot be read: " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    boolean isJson() {
        return isJson(name);
    }

    private static boolean isJson(final String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(JSON);
    }

    ConfigException bad(final int line, final String problem) {
        return new ConfigException(at(line) + ": " + Excerpt.of(problem, LONGEST_PROBLEM));
    }

    /** For example {@code x.yaml:3}. */
    String at(final int line) {
        return line == 0 ? name : name + ":" + line;
    }
}
