package io.quorate.testkit.simulation;

import io.quorate.testkit.check.History;
import io.quorate.testkit.check.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The failure of one seed.
 *
 * @param options the parameters of the run
 * @param kind the kind of failure
 * @param problem a description for people; for violations, their number
 * @param violations the violations found; empty unless the kind is {@link Kind#VIOLATION}
 * @param history the operations as the clients saw them, or null if the run did not finish
 */
public record SimulationFailure(
        SimulationOptions options,
        Kind kind,
        String problem,
        List<Violation> violations,
        @Nullable History history) {

    /** How a seed can fail. */
    public enum Kind {
        /** A guarantee was violated. */
        VIOLATION,
        /** The simulated code failed internally, answered after a deadline, or did not finish. */
        CRASH,
        /** The same seed produced different events in a second run. */
        NOT_DETERMINISTIC
    }

    /** Copies the list. */
    public SimulationFailure {
        violations = List.copyOf(violations);
    }

    /** Whether another failure is of the same sort: the same kind, and for violations a rule in common. */
    boolean resembles(final SimulationFailure other) {
        if (kind != other.kind || kind != Kind.VIOLATION) {
            return kind == other.kind;
        }
        return violations.stream()
                .anyMatch(mine -> other.violations.stream().anyMatch(its -> its.rule() == mine.rule()));
    }

    /** {@return the options, the problem, and the violations with the operations that prove them, as several lines} */
    @Override
    public String toString() {
        final StringBuilder text =
                new StringBuilder(256).append(options).append('\n').append(problem);
        violations.forEach(violation -> text.append('\n').append(violation));
        return text.toString();
    }
}
