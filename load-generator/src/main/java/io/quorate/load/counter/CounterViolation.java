package io.quorate.load.counter;

import java.util.Locale;

/**
 * A result that no linearizable counter can give, with the evidence.
 *
 * @param number the number that was returned
 * @param detail why it cannot be, for people
 * @param endedNs when it was returned, in nanoseconds since the start of the load; negative before it
 */
public record CounterViolation(Kind kind, String key, long number, String detail, long endedNs) {

    /** What can be wrong with a counter. */
    public enum Kind {
        /** It had a lower number than an operation that had ended before: a change was lost, or the answer is stale. */
        BACKWARDS,
        /** Two changes returned the same number: both have won from the same state. */
        REPEATED,
        /** A compare-and-set won against another number than it expected, or lost against the expected one. */
        CONDITION,
        /** In the end it has grown by less than the changes applied, or by more than those and the ones in doubt. */
        MISCOUNTED,
        /** A lock was won while another owner had it. */
        TWO_HOLDERS,
        /** A lock or a limit was there long after its TTL had ended. */
        UNEXPIRED;

        /** {@return the name in tables and files} */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
