package io.quorate.target.redis.internal;

/** What the reply to a command brings. */
enum Answer {
    NOTHING,
    VALUE,
    /** Null if the lock was taken. */
    LOCK,
    /** Null if the key had a value. */
    PUT_IF_ABSENT,
    /** One for each key of a multi-get. */
    VALUES,
    /** A number as {@link CounterScripts} describes it. */
    COUNTER
}
