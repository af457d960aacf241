package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.internal.files.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/** A file with a password in its first line. */
public final class PasswordFile {
    private PasswordFile() {}

    /** {@return the password in the file that an option names; a usage error if the file cannot be read} */
    public static String read(final CommandSpec spec, final String option, final Path file) {
        try {
            return Secrets.read(file);
        } catch (final IOException e) {
            throw new UsageError(spec, option + ": " + e.getMessage(), e);
        }
    }
}
