package io.quorate.comparison.internal.jobs;

/** What a client writes before it is measured. */
enum Preload {
    /** The keys of all jobs. */
    ALL,
    /** Only the keys of gets and puts. */
    PLAIN_KEYS,
    /** Nothing, since another client has written to the same cluster. */
    NOTHING
}
