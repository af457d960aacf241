package io.quorate.load.internal.search;

import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One load of a search or sweep, and its results.
 *
 * @param rate operations per second that were asked for
 * @param results objective by objective; of a load that was stopped early, what they were by then
 * @param verdict whether it met all of them
 * @param early whether it was stopped, and why
 * @param invalid why it is {@link Verdict#INVALID}, else null
 * @param timesHoldUpTo as in {@link LoadVerdict}
 * @param inFlight of a closed loop, whose rate is what it achieved; 0 for an open one
 * @param clients how they have fared; null if all loads of the command have one client
 */
public record Probe(
        Kind kind,
        double rate,
        int inFlight,
        Observed observed,
        List<ObjectiveResult> results,
        Verdict verdict,
        Early early,
        @Nullable String invalid,
        int timesHoldUpTo,
        @Nullable ClientShares clients) {

    /** The purpose of a load. */
    public enum Kind {
        /** To find about where the limit is. */
        PROBE,
        /** To confirm that limit. */
        CONFIRM,
        /** To see what one rate does. */
        SWEEP
    }

    /** Whether it met its objectives. */
    public enum Verdict {
        /** All of them. */
        PASS,
        /** Not all of them. */
        FAIL,
        /** The generator could not make that load. */
        INVALID
    }

    /** Why a load ended before its time. */
    public enum Early {
        /** It did not. */
        NO,
        /** Its verdict was clear. */
        DECIDED,
        /** More had piled up than can be answered in time. */
        QUEUE
    }

    /** Copies the list. */
    public Probe {
        results = List.copyOf(results);
    }

    /** {@return what it has found} */
    public LoadVerdict result() {
        return LoadVerdict.CLEAN
                .withOperations(ResponseTimes.unanswered(observed, null), ObjectiveResult.met(results))
                .with(Trouble.OVERLOAD, early == Early.QUEUE && verdict != Verdict.INVALID)
                .with(Trouble.INVALID_TIMES, verdict == Verdict.INVALID)
                .holdingUpTo(timesHoldUpTo);
    }

    /** {@return the same results, as those of a closed loop} */
    Probe ofClosedLoop(final int count) {
        return new Probe(
                kind,
                ResponseTimes.throughput(observed, null),
                count,
                observed,
                results,
                verdict,
                early,
                invalid,
                timesHoldUpTo,
                clients);
    }

    static LoadVerdict resultOf(final List<Probe> probes) {
        return probes.stream().map(Probe::result).reduce(LoadVerdict.CLEAN, LoadVerdict::plus);
    }
}
