package io.quorate.target.redis;

/** What the reply to a command brings. */
enum Answer {
    NOTHING,
    VALUE,
    /** A number as {@link CounterScripts} describes it. */
    COUNTER
}
