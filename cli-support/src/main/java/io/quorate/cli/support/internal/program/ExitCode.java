package io.quorate.cli.support.internal.program;

import io.quorate.error.ConnectionFailedException;
import io.quorate.error.QuorateException;
import io.quorate.error.RingMismatchException;
import io.quorate.error.ValidationException;

/** The program's exit codes. */
public final class ExitCode {

    /** Success. */
    public static final int OK = 0;
    /** An operation failed, or an objective was missed. */
    public static final int FAILED = 1;
    /** An option, argument or file is not valid. */
    public static final int USAGE = 2;
    /** No server answers, or a port is taken. */
    public static final int CANNOT_CONNECT = 3;
    /** A read returned a wrong value. */
    public static final int VIOLATION = 4;
    /** The load generator was the limit. */
    public static final int RATE_NOT_HELD = 5;
    /** Runs cannot be compared. */
    public static final int NOT_COMPARABLE = 6;
    /** The disk of a node failed. */
    public static final int DISK_FAILED = 7;
    /** Another process has held the lease all the time. Far from the others, since lock passes its command's code on. */
    public static final int LEASE_TAKEN = 75;
    /** The lease was lost while the command ran. */
    public static final int LEASE_LOST = 76;
    /** The command cannot be started; as in shells. */
    public static final int CANNOT_START = 127;
    /** Ctrl-C. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}

    /** {@return the exit code for an error} */
    public static int of(final QuorateException error) {
        if (error instanceof ValidationException) {
            return USAGE;
        }
        return error instanceof ConnectionFailedException || error instanceof RingMismatchException
                ? CANNOT_CONNECT
                : FAILED;
    }
}
