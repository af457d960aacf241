package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.program.Terminal;
import io.quorate.load.internal.report.Progress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option for progress output. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ProgressOptions {

    /** How to show progress. */
    public enum ProgressOption {
        /** One line that changes on a terminal, else plain. */
        AUTO,
        /** Lines of text. */
        PLAIN,
        /** JSON objects. */
        JSON,
        /** Nothing. */
        OFF;

        /** {@return the style; AUTO depends on the terminal} */
        public Progress.Style style() {
            return switch (this) {
                case OFF -> Progress.Style.OFF;
                case PLAIN -> Progress.Style.PLAIN;
                case JSON -> Progress.Style.JSON;
                case AUTO -> Terminal.isStandardError() ? Progress.Style.TERMINAL : Progress.Style.PLAIN;
            };
        }
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--progress",
            paramLabel = "STYLE",
            defaultValue = "auto",
            description =
                    "Progress on standard error: auto (one updating line on a terminal, otherwise plain), plain (a"
                            + " line per second), json (a JSON object per second), off (default: ${DEFAULT-VALUE}).")
    private ProgressOption progress;

    /** {@return the style of progress output} */
    public Progress.Style style() {
        return progress.style();
    }

    /** Prints a line on standard error, unless progress is off or JSON. */
    public void say(final String line) {
        if (progress != ProgressOption.OFF && progress != ProgressOption.JSON) {
            spec.commandLine().getErr().println(line);
            spec.commandLine().getErr().flush();
        }
    }
}
