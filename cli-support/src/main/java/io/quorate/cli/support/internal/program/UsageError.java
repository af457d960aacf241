package io.quorate.cli.support.internal.program;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Ends a command because of an invalid option, argument or file. */
public final class UsageError extends ParameterException {

    private static final long serialVersionUID = 1L;

    /** Creates an error whose message includes the fix. */
    public UsageError(final CommandSpec spec, final String message) {
        super(spec.commandLine(), message);
    }

    /** Creates an error with a cause. */
    public UsageError(final CommandSpec spec, final String message, final Throwable cause) {
        super(spec.commandLine(), message, cause);
    }
}
