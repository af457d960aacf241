package io.quorate.load.internal.search;

import io.quorate.load.internal.health.Stalls;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.verdict.LoadVerdict;
import org.jspecify.annotations.Nullable;

/**
 * The result of a load.
 *
 * @param observed all operations that were due
 * @param invalid why it says more about the generator than about the target; null if the generator did its part
 * @param doubt why long response times may be the generator's doing, although it made that load; null if they cannot be
 * @param interrupted whether someone stopped it who does not want another one
 * @param timesHoldUpTo as in {@link LoadVerdict}
 * @param clients how they have fared; null if all loads of the command have one client
 */
public record ProbeResult(
        Observed observed,
        @Nullable String invalid,
        @Nullable String doubt,
        boolean interrupted,
        int timesHoldUpTo,
        Stalls stalls,
        @Nullable ClientShares clients) {

    /**
     * Creates the result of a load without doubts about the generator.
     *
     * @param observed all operations that were due
     * @param invalid why it says more about the generator than about the target, or null
     * @param interrupted whether someone stopped it who does not want another one
     */
    public ProbeResult(final Observed observed, final @Nullable String invalid, final boolean interrupted) {
        this(observed, invalid, null, interrupted, LoadVerdict.ALL_TIMES, Stalls.UNKNOWN, null);
    }

    /** Creates the result of a load by one client. */
    public ProbeResult(
            final Observed observed,
            final @Nullable String invalid,
            final @Nullable String doubt,
            final boolean interrupted,
            final int timesHoldUpTo,
            final Stalls stalls) {
        this(observed, invalid, doubt, interrupted, timesHoldUpTo, stalls, null);
    }
}
