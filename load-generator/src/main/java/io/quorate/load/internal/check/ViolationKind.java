package io.quorate.load.internal.check;

import java.util.Locale;

/** What can be wrong with the result of a read. */
public enum ViolationKind {
    /** The read returned an older write although a newer one, which did not overlap it, had been acknowledged before the read started. */
    STALE,

    /** Like stale, but the newer write is a delete: a deleted value is back. */
    RESURRECTED,

    /** Like stale, but an earlier read proves that the newer write was in effect: reads went backwards. */
    INVERSION,

    /** The read found nothing, although a write was in effect and no delete can have removed it. */
    LOST,

    /** The value was written by another run, or by a write that this run never made. */
    PHANTOM,

    /** The value does not match its checksum, or has none. */
    CORRUPT,

    /** The value was written to another key. */
    MISPLACED,
    /** The value was read long after its TTL had ended. */
    UNEXPIRED;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** {@return the name in tables and files, for example {@code stale}} */
    public String label() {
        return label;
    }

    /** Whether a cluster without ordering guarantees may answer this way. */
    public boolean isAgeOnly() {
        return this == STALE || this == RESURRECTED || this == INVERSION || this == LOST;
    }
}
