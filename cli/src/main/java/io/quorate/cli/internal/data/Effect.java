package io.quorate.cli.internal.data;

/** What an import has done about one key, or has found. */
enum Effect {
    WRITTEN("was written"),
    EQUAL("had that value already"),
    DIFFERENT("kept another value"),
    OTHER_EXPIRY("kept another expiry"),
    HIDDEN("kept a newer version"),
    FROM_THE_FUTURE("kept a version from the future"),
    EXPIRED("had expired"),
    LEFT_OUT("needed " + KeyWrites.REWIND),
    MISSING("existed only in Redis"),
    SURPLUS("existed only in the cluster"),
    DELETED("got deleted"),
    FOREIGN("stayed in the cluster, as older than the first pass or from another source"),
    /** Neither side has it. */
    ABSENT("");

    private final String words;

    Effect(final String words) {
        this.words = words;
    }

    /** They follow one key, or several. */
    String words() {
        return words;
    }

    boolean isDifference() {
        return this == DIFFERENT || this == OTHER_EXPIRY || this == MISSING || this == SURPLUS;
    }
}
