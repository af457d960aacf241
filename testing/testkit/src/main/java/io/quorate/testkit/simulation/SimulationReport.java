package io.quorate.testkit.simulation;

import io.quorate.testkit.check.History;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Violation;
import java.util.List;
import java.util.Map;

/**
 * The results of one simulation.
 *
 * @param options the parameters of the run
 * @param eventHash a hash of all events; equal runs have equal hashes
 * @param eventCount how many events were run
 * @param virtualNs the simulated duration
 * @param busyNs the simulated time until the clients finished their operations; the rest is recovery and checks
 * @param faultCounts how often each fault was injected
 * @param history the operations as the clients saw them
 * @param linearizability the result of the check, or {@link LinearizabilityCheck#NONE} if the history need not be
 *     linearizable
 * @param violations the violations found; empty if all guarantees held
 */
public record SimulationReport(
        SimulationOptions options,
        long eventHash,
        long eventCount,
        long virtualNs,
        long busyNs,
        Map<FaultClass, Long> faultCounts,
        History history,
        LinearizabilityCheck linearizability,
        List<Violation> violations) {

    /** Copies the list. */
    public SimulationReport {
        violations = List.copyOf(violations);
    }

    /** {@return whether all guarantees held} */
    public boolean passed() {
        return violations.isEmpty();
    }

    /** {@return the options, and each violation with the operations that prove it, as several lines} */
    public String describe() {
        final StringBuilder text = new StringBuilder(256)
                .append(options)
                .append('\n')
                .append(history.operations().size())
                .append(" operations, ")
                .append(eventCount)
                .append(" events, hash ")
                .append(Long.toHexString(eventHash))
                .append(", faults ")
                .append(faultCounts)
                .append('\n')
                .append(violations.isEmpty() ? "no violations" : violations.size() + " violations:");
        for (final Violation violation : violations) {
            text.append('\n').append(violation);
        }
        return text.toString();
    }
}
