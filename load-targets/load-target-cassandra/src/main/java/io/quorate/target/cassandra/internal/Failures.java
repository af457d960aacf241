package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.connection.BusyConnectionException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.ConnectionInitException;
import com.datastax.oss.driver.api.core.connection.FrameTooLongException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.servererrors.BootstrappingException;
import com.datastax.oss.driver.api.core.servererrors.CASWriteUnknownException;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import io.quorate.target.Outcome;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CompletionException;

/** What the exceptions of the driver mean for an operation. */
final class Failures {

    private static final int MAX_CHARS = 300;

    private Failures() {}

    /** The reason, without what the JDK wraps around it. */
    static Throwable cause(final Throwable thrown) {
        final Throwable cause = thrown.getCause();
        return thrown instanceof CompletionException && cause != null ? cause : thrown;
    }

    static Outcome outcome(final Throwable cause) {
        if (cause instanceof AllNodesFailedException failed) {
            // The driver moves to the next node only if the one before has not got the request, or has refused it.
            return first(failed) instanceof BusyConnectionException ? Outcome.OVERLOADED : Outcome.NOT_SENT;
        }
        if (cause instanceof DriverTimeoutException
                || cause instanceof ReadTimeoutException
                || cause instanceof WriteTimeoutException) {
            return Outcome.TIMEOUT;
        }
        if (cause instanceof UnavailableException) {
            return Outcome.QUORUM_NOT_MET;
        }
        if (cause instanceof BusyConnectionException || cause instanceof OverloadedException) {
            return Outcome.OVERLOADED;
        }
        if (cause instanceof ClosedConnectionException
                || cause instanceof HeartbeatException
                || cause instanceof CASWriteUnknownException
                || cause instanceof ReadFailureException
                || cause instanceof WriteFailureException) {
            return Outcome.IN_DOUBT;
        }
        if (cause instanceof QueryValidationException
                || cause instanceof BootstrappingException
                || cause instanceof FrameTooLongException) {
            return Outcome.REFUSED;
        }
        // What the driver says of a session that is closed.
        return cause instanceof IllegalStateException ? Outcome.ABORTED : Outcome.FAULT;
    }

    /** The first thing that went wrong with a node, beyond having no connection. */
    private static Throwable first(final AllNodesFailedException failed) {
        return failed.getAllErrors().values().stream()
                .flatMap(List::stream)
                .filter(error -> !(error instanceof NodeUnavailableException))
                .findFirst()
                .orElse(failed);
    }

    static String text(final Throwable thrown) {
        final Throwable cause = thrown instanceof AllNodesFailedException failed ? first(failed) : thrown;
        if (cause instanceof ConnectionInitException && cause.getCause() instanceof ClosedChannelException) {
            return "connection refused, or closed before the first answer: check address, port and the options for TLS";
        }
        final String text =
                cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage());
        final String line = text.replaceAll("\\p{Cntrl}+", " ");
        return line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "..." : line;
    }
}
