package io.quorate.cli.support.internal.program;

/** Ends a command with an error message and an exit code. */
public final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /** Ends a command. */
    public CommandFailure(final int exitCode, final String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Ends a command, with a cause. */
    public CommandFailure(final int exitCode, final String message, final Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** {@return the exit code of the program} */
    public int exitCode() {
        return exitCode;
    }
}
