package io.quorate.load.internal.engine;

/** What happens to due operations while the in-flight cap is reached. */
public enum Overload {
    /** They wait for a free slot, and their response time counts from the intended start. */
    QUEUE,

    /** They are dropped, and count as failed. */
    SHED,

    /** The load ends. */
    ABORT
}
