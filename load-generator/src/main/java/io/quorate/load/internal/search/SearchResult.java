package io.quorate.load.internal.search;

import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search.
 *
 * @param end why it ended
 * @param maximum the highest rate known to meet the objectives, 0 if none is; found only by an end that {@link End#isFound says so}, else it is
 *     only the highest that met them so far, unconfirmed
 * @param firstFailing the lowest rate known not to meet them, 0 if none is
 * @param confirming the long loads at the maximum, if it was found; they count as one
 * @param probes all loads, in order
 * @param reason what the end was about, for people; null if there is nothing to add
 */
public record SearchResult(
        SearchPlan plan,
        End end,
        double maximum,
        double firstFailing,
        List<Probe> confirming,
        List<Probe> probes,
        @Nullable String reason) {

    /** How a search ends. */
    public enum End {
        /** The target does not meet the objectives at higher rates. */
        LIMITED_BY_SERVER(true),
        /** It meets them at the highest rate that was to be tried. */
        LIMITED_BY_MAX(true),
        /** The generator could not make the load: what the target could do is not known. */
        LIMITED_BY_GENERATOR(false),
        /** The target does not meet them at the lowest rate either. */
        NEVER_MET(false),
        /** After a load the target did not get as fast again as it was. */
        NOT_RECOVERED(false),
        /** Someone stopped it. */
        INTERRUPTED(false);

        private final boolean found;

        End(final boolean found) {
            this.found = found;
        }

        /** {@return whether the maximum is confirmed} */
        public boolean isFound() {
            return found;
        }

        /** {@return what is wrong with a search that ends so} */
        public LoadVerdict verdict() {
            return LoadVerdict.CLEAN
                    .with(Trouble.INVALID_TIMES, this == LIMITED_BY_GENERATOR)
                    .with(Trouble.MISSED_OBJECTIVES, this == NEVER_MET)
                    .with(Trouble.OVERLOAD, this == NOT_RECOVERED)
                    .with(Trouble.INTERRUPTED, this == INTERRUPTED);
        }
    }

    /** Copies the lists. */
    public SearchResult {
        confirming = List.copyOf(confirming);
        probes = List.copyOf(probes);
    }

    /** {@return what it has found} A search overloads its target on purpose, so its end decides, and not a single load. */
    public LoadVerdict verdict() {
        return Probe.resultOf(confirming.isEmpty() ? probes : confirming)
                .without(Trouble.MISSED_OBJECTIVES, Trouble.OVERLOAD, Trouble.INVALID_TIMES)
                .plus(end.verdict());
    }

    /** {@return the combined result of the confirming loads, by objective, which decides; empty if there were none} */
    public List<ObjectiveResult> together() {
        return confirming.isEmpty() ? List.of() : together(plan, confirming);
    }

    static List<ObjectiveResult> together(final SearchPlan plan, final List<Probe> runs) {
        final Observed all = Observed.pooled(runs.stream().map(Probe::observed).toList());
        return plan.objectives().stream().map(objective -> objective.judge(all)).toList();
    }
}
