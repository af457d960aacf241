package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.retry.RetryDecision;
import com.datastax.oss.driver.api.core.retry.RetryPolicy;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import com.datastax.oss.driver.api.core.servererrors.WriteType;
import com.datastax.oss.driver.api.core.session.Request;

/**
 * Leaves every failure to the caller. The driver creates it by its name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NoRetries implements RetryPolicy {

    /**
     * Creates a policy.
     *
     * @param profile the name of the driver's profile
     */
    @SuppressWarnings("unused") // the driver calls a constructor with these parameters
    public NoRetries(final DriverContext context, final String profile) {
        // Nothing to configure.
    }

    @Override
    @SuppressWarnings("deprecation") // the interface still asks for it
    public RetryDecision onReadTimeout(
            final Request request,
            final ConsistencyLevel level,
            final int required,
            final int received,
            final boolean hasData,
            final int retries) {
        return RetryDecision.RETHROW;
    }

    @Override
    @SuppressWarnings("deprecation")
    public RetryDecision onWriteTimeout(
            final Request request,
            final ConsistencyLevel level,
            final WriteType type,
            final int required,
            final int received,
            final int retries) {
        return RetryDecision.RETHROW;
    }

    @Override
    @SuppressWarnings("deprecation")
    public RetryDecision onUnavailable(
            final Request request,
            final ConsistencyLevel level,
            final int required,
            final int alive,
            final int retries) {
        return RetryDecision.RETHROW;
    }

    @Override
    @SuppressWarnings("deprecation")
    public RetryDecision onRequestAborted(final Request request, final Throwable error, final int retries) {
        return RetryDecision.RETHROW;
    }

    @Override
    @SuppressWarnings("deprecation")
    public RetryDecision onErrorResponse(final Request request, final CoordinatorException error, final int retries) {
        return RetryDecision.RETHROW;
    }

    @Override
    public void close() {
        // Holds nothing.
    }
}
