package io.quorate.load.internal.cli.report;

import io.quorate.load.internal.config.RecordedOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The options that {@code verify} and {@code clean} take from a run folder, for use before their command line is parsed. */
public final class SavedOptions {

    private final SavedRun run;

    private SavedOptions(final SavedRun run) {
        this.run = run;
    }

    /** {@return the options in a folder; null for other commands} A folder without a run is a usage error. */
    public static @Nullable SavedOptions of(final CommandSpec command, final String folder) {
        if (!(command.userObject() instanceof VerifyCommand || command.userObject() instanceof CleanCommand)) {
            return null;
        }
        final Path path = Path.of(folder);
        return new SavedOptions(
                SavedRun.read(command, path, CleanCommand.files(command, path).get(0)));
    }

    /** {@return the value of an option; null if the run has none that may be used} */
    public @Nullable String value(final String name) {
        final String value = run.option(name);
        return value == null || RecordedOptions.namesSecret(name, value) ? null : value;
    }
}
