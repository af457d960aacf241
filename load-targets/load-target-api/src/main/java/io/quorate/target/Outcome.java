package io.quorate.target;

/**
 * How an operation of a load ended.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum Outcome {
    /** It succeeded. */
    OK("ok"),
    /** The get or update found nothing, which is a success. Its times are recorded as those of {@link #OK}. */
    ABSENT("ok"),
    /** Its deadline passed. A write may have been applied. */
    TIMEOUT("timeout"),
    /** The connection was lost after the request had been sent. A write may have been applied. */
    IN_DOUBT("in-doubt"),
    /** The request was surely not sent, for example because there was no connection. */
    NOT_SENT("not-sent"),
    /** Too few replicas were left that could answer. */
    QUORUM_NOT_MET("quorum-not-met"),
    /** A get found a value that could not be confirmed. */
    UNCONFIRMED("unconfirmed"),
    /** Client or servers had no capacity for it. */
    OVERLOADED("overloaded"),
    /** The ring has too few members. */
    NO_NODES("no-nodes"),
    /** The client or a server refused it. Nothing was applied. */
    REFUSED("refused"),
    /** The servers cannot do it. */
    UNSUPPORTED("unsupported"),
    /** The client was closed, or the operation was cancelled. */
    ABORTED("aborted"),
    /** Anything else. */
    FAULT("fault"),
    /** It was sent, and had not ended when the run gave up waiting. Only the generator reports this. Its times are lower bounds. */
    UNFINISHED("unfinished"),
    /** It was due while the limit of operations in flight was reached, and was dropped. Only the generator reports this. */
    SHED("shed"),
    /** It was due and never sent. Only the generator reports this. Its response time is a lower bound; it has no service time. */
    UNSENT("unsent");

    /** The number of outcomes. */
    public static final int COUNT = values().length;

    private final String label;

    Outcome(final String label) {
        this.label = label;
    }

    /** {@return the name in tables and tags} */
    public String label() {
        return label;
    }

    /** {@return whether the operation succeeded} */
    public boolean isSuccess() {
        return this == OK || this == ABSENT;
    }

    /** {@return whether the operation had not ended when it was recorded, so that its true times are longer} */
    public boolean isCensored() {
        return this == UNFINISHED || this == UNSENT;
    }
}
