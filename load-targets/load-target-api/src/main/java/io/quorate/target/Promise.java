package io.quorate.target;

/** What a target promises about reads, under its options. The load generator checks every read against it. */
public enum Promise {
    /** Operations take effect one after another, each between its start and its end. */
    LINEARIZABLE,
    /** A get returns the newest value whose write had ended before the get began, or the value of a concurrent write. */
    REGULAR,
    /** A get may return an older value. The load generator measures how often and how old. */
    EVENTUAL,
    /** Nothing: it does not keep what is written. The load generator writes no keys before the load, and checks no reads. */
    NONE
}
