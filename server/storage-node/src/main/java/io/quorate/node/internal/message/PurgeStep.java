package io.quorate.node.internal.message;

/** What a member that purges dead atomic keys asks of the others.  */
public enum PurgeStep {
    /** Report the versions of these states, once no ballot up to the confirmed floor can be stored. For tombstones, add promises above it. */
    CONFIRM,

    /** Store these tombstones, which the member has missed. */
    STORE,

    /** Drop these records, which all members have confirmed. */
    DROP
}
