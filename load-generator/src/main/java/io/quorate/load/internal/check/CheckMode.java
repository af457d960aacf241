package io.quorate.load.internal.check;

import java.util.Locale;

/** How strictly reads are checked; each mode includes the ones before it. */
public enum CheckMode {
    /** No check. */
    OFF,

    /** Values are undamaged, and this run wrote them to the key where they are found. */
    INTEGRITY,

    /** A read returns the last write acknowledged before it started, or a concurrent one: no write is lost or undone. */
    REGULAR,

    /** Also, no read returns something older than an earlier read did. */
    ATOMIC;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** {@return the name in options, tables and files, for example {@code regular}} */
    public String label() {
        return label;
    }

    /** {@return whether it judges the age of a value} */
    public boolean knowsOrder() {
        return this == REGULAR || this == ATOMIC;
    }
}
