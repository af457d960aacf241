package io.quorate.quorum.internal.atomic;

import org.jspecify.annotations.Nullable;

/** What an operation does to the value that it finds. It may be asked several times, so it has no side effects. */
@FunctionalInterface
public interface Change {

    /** Changes nothing. */
    Change NONE = present -> null;

    /** Returns null to leave the key as it is: the condition has failed. */
    @Nullable
    Edit editOf(@Nullable Entry present);

    /**
     * What to write.
     *
     * @param value the new value, or null to delete the present one
     * @param ttlMs how long it lives, or {@link #FOR_EVER}, or {@link #AS_BEFORE}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Edit(byte @Nullable [] value, long ttlMs) {

        public static final long FOR_EVER = 0;

        /** The value expires when the one that it replaces would have. */
        public static final long AS_BEFORE = -1;

        public static final Edit DELETE = new Edit(null, FOR_EVER);
    }
}
