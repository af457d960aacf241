package io.quorate.target.hazelcast.internal;

import com.hazelcast.client.HazelcastClientNotActiveException;
import com.hazelcast.client.HazelcastClientOfflineException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.HazelcastOverloadException;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.exception.TargetDisconnectedException;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import io.quorate.target.Outcome;
import java.io.IOException;
import java.security.AccessControlException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;

/** What the exceptions of Hazelcast's client mean for an operation. */
final class Failures {

    private static final int MAX_CHARS = 300;

    private Failures() {}

    /** The reason: where the client may not send again, it wraps it in a timeout. */
    static Throwable cause(final Throwable thrown) {
        final Throwable cause = thrown.getCause();
        return (thrown instanceof OperationTimeoutException || thrown instanceof ExecutionException) && cause != null
                ? cause
                : thrown;
    }

    @SuppressWarnings("removal") // Hazelcast throws the JDK's exception, which goes away with the security manager
    static Outcome outcome(final Throwable cause) {
        // Not connected, or the connection did not take the message.
        if (cause instanceof HazelcastClientOfflineException || cause instanceof IOException) {
            return Outcome.NOT_SENT;
        }
        if (cause instanceof HazelcastClientNotActiveException || cause instanceof CancellationException) {
            return Outcome.ABORTED;
        }
        // A member that leaves may have done its work before.
        if (cause instanceof TargetDisconnectedException
                || cause instanceof IndeterminateOperationStateException
                || cause instanceof MemberLeftException
                || cause instanceof HazelcastInstanceNotActiveException) {
            return Outcome.IN_DOUBT;
        }
        if (cause instanceof OperationTimeoutException) {
            return Outcome.TIMEOUT;
        }
        if (cause instanceof HazelcastOverloadException) {
            return Outcome.OVERLOADED;
        }
        if (cause instanceof SplitBrainProtectionException) {
            return Outcome.QUORUM_NOT_MET;
        }
        // The member does not own the partition any more, or it is on the move.
        if (cause instanceof RetryableException
                || cause instanceof AccessControlException
                || cause instanceof IllegalArgumentException) {
            return Outcome.REFUSED;
        }
        return Outcome.FAULT;
    }

    static String text(final Throwable cause) {
        final String text =
                cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage());
        final String line = text.replaceAll("\\p{Cntrl}+", " ");
        return line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "..." : line;
    }
}
