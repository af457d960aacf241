package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.UrlSettings;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.config.ConfigDefaults;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** What becomes of an option that the target or the workload leaves without effect. */
public final class IneffectiveOption {

    private IneffectiveOption() {}

    /**
     * Refuses the option on the command line. A file or a URL may serve other loads too, so there it is skipped: with a remark
     * if somebody has chosen its value.
     *
     * @param name the option, without hyphens
     * @param problem what follows its name, such as "has no effect without --meet"
     */
    public static void reject(final CommandSpec spec, final String name, final String problem) {
        reject(spec, name, problem, "leave it out");
    }

    /** The same, with other advice than to leave it out. */
    static void reject(final CommandSpec spec, final String name, final String problem, final String advice) {
        if (isTyped(spec, name)) {
            throw new UsageError(spec, "--" + name + " " + problem + ": " + advice);
        }
        final String where = whereWritten(spec, name);
        if (where != null) {
            spec.commandLine().getErr().println("quorate: " + where + ": " + name + " " + problem + ", and is skipped");
        }
    }

    /** Whether somebody has chosen the option's value, anywhere. */
    static boolean isChosen(final CommandSpec spec, final String name) {
        return isTyped(spec, name) || whereWritten(spec, name) != null;
    }

    private static @Nullable String whereWritten(final CommandSpec spec, final String name) {
        return UrlSettings.of(spec).written().contains(name) ? "--target" : whereChosen(spec, name);
    }

    static boolean isTyped(final CommandSpec spec, final String name) {
        if (UrlSettings.of(spec).names().contains(name)) {
            return false;
        }
        final ConfigDefaults file = ConfigDefaults.of(spec.commandLine().getCommandSpec());
        return file == null ? spec.commandLine().getParseResult().hasMatchedOption("--" + name) : file.isTyped(name);
    }

    static @Nullable String whereChosen(final CommandSpec spec, final String name) {
        final ConfigDefaults file = ConfigDefaults.of(spec.commandLine().getCommandSpec());
        return file == null ? null : file.whereChosen(name);
    }
}
