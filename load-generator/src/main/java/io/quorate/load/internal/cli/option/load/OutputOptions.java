package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.report.Progress;
import io.quorate.load.internal.report.RunFolder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for the run folder and progress output. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class OutputOptions {

    private static final Path DEFAULT_PARENT = Path.of("runs");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--out", paramLabel = "FOLDER", description = "Run folder (default: runs/ followed by the time).")
    private @Nullable Path out;

    @Mixin
    private ProgressOptions progress;

    /** The subfolder for this run, if the folder that the user names holds more than this run. */
    private @Nullable String place;

    /** {@return the style of progress output} */
    public Progress.Style style() {
        return progress.style();
    }

    /** Prints a line on standard error, unless progress is off or JSON. */
    public void say(final String line) {
        progress.say(line);
    }

    /** Makes the run folder one below the folder that the user names. */
    public void below(final String name) {
        place = name;
    }

    /** Creates the run folder; a failure is a usage error. */
    public RunFolder folder() {
        try {
            final RunFolder folder = out == null
                    ? RunFolder.createNamedBy(DEFAULT_PARENT, LocalDateTime.now(ZoneId.systemDefault()))
                    : RunFolder.create(out);
            return place == null ? folder : RunFolder.create(folder.path().resolve(place));
        } catch (final IOException e) {
            throw new UsageError(
                    spec,
                    (out == null ? DEFAULT_PARENT : "--out=" + out) + " cannot be used as the run folder: " + reason(e)
                            + (out == null ? ": choose one with --out" : ""),
                    e);
        }
    }

    private static String reason(final IOException e) {
        return FileErrors.of(e) + (e instanceof NoSuchFileException ? ", and it cannot be created" : "");
    }
}
