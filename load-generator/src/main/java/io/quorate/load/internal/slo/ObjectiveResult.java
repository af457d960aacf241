package io.quorate.load.internal.slo;

import java.util.List;

/**
 * Whether a load met an objective.
 *
 * @param measured what came of it, with its unit, for people
 * @param passed whether it was met; an objective about operations that did not occur is not
 * @param misses operations that were not as the objective wants them; 0 of a throughput
 * @param total operations that it is about
 */
public record ObjectiveResult(Objective objective, String measured, boolean passed, long misses, long total) {

    /** {@return {@code met}, {@code MISSED}, or {@code not judged} if there was no data, as after an interrupted warm-up} */
    public String word() {
        if (total == 0) {
            return "not judged";
        }
        return passed ? "met" : "MISSED";
    }

    /** {@return for each of them, whether it was met} */
    public static List<Boolean> met(final List<ObjectiveResult> results) {
        return results.stream().map(ObjectiveResult::passed).toList();
    }
}
