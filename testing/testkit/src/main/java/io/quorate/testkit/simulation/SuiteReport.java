package io.quorate.testkit.simulation;

import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Staleness;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The results of a {@link SimulationSuite}. Totals count a repeated seed once, unless they say otherwise.
 *
 * @param options the suite's options
 * @param seeds how many different seeds were run
 * @param judgedSeeds how many of them had to be linearizable; the others have weaker guarantees
 * @param realNs the elapsed real time
 * @param cpuNs the processor time of all threads, including repeats; 0 if this JVM cannot measure it
 * @param virtualNs the total simulated time
 * @param repeatedNs the additional simulated time of the repeats
 * @param events how many events were run
 * @param operations the number of client operations, by outcome
 * @param faults how often each fault was injected
 * @param repeated how many seeds were run twice
 * @param keys how many per-key histories were checked
 * @param searched how many of those were also checked by search, as a second opinion
 * @param searchesGivenUp how many of those searches gave up without a result
 * @param staleness how far the histories are from linearizable
 * @param failureCount how many seeds failed
 * @param failures the failures of the lowest seeds, in order, at most {@link #MOST_FAILURES}; if the suite stops at the
 *     first failure, the lowest one is the same in every run
 * @param interrupted whether {@link SimulationSuite#stop} was called before the end
 */
public record SuiteReport(
        SuiteOptions options,
        long seeds,
        long judgedSeeds,
        long realNs,
        long cpuNs,
        long virtualNs,
        long repeatedNs,
        long events,
        Map<Operation.End, Long> operations,
        Map<FaultClass, Long> faults,
        long repeated,
        long keys,
        long searched,
        long searchesGivenUp,
        Staleness staleness,
        long failureCount,
        List<SimulationFailure> failures,
        boolean interrupted) {

    /** The maximum number of failures in a report. */
    public static final int MOST_FAILURES = 20;

    /** Copies the collections. */
    public SuiteReport {
        operations = Collections.unmodifiableMap(new EnumMap<>(operations));
        faults = Collections.unmodifiableMap(new EnumMap<>(faults));
        failures = List.copyOf(failures);
    }

    /** {@return whether no seed failed} */
    public boolean passed() {
        return failureCount == 0;
    }

    /** {@return all operations} */
    public long operationCount() {
        return operations.values().stream().mapToLong(Long::longValue).sum();
    }
}
