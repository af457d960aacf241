package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Options that another option leaves without effect, in commands that read no configuration file. */
public final class Exclusion {

    private Exclusion() {}

    /** Fails with a usage error if the command line has the first option and any of the others. */
    public static void check(final CommandSpec spec, final String option, final String... ineffective) {
        final ParseResult typed = spec.commandLine().getParseResult();
        for (final String other : ineffective) {
            if (typed.hasMatchedOption(option) && typed.hasMatchedOption(other)) {
                throw new UsageError(spec, other + " has no effect with " + option + ": remove one of them");
            }
        }
    }
}
