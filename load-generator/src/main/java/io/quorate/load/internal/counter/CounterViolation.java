package io.quorate.load.internal.counter;

import java.util.Locale;

/**
 * A result that no linearizable counter, lock or document can give, with the evidence.
 *
 * @param number the number or the revision that was returned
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
        UNEXPIRED,
        /** A document was damaged, or was that of another key. */
        CORRUPT,
        /** Two creates of one key have won. */
        TWO_WINNERS,
        /** All creates of a new key have lost. */
        NO_WINNER,
        /** In the end, a created key did not hold its winner's document. */
        LOST;

        /** {@return the name in tables and files} */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
