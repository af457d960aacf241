package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/** What an operation does to the value that it finds. It may be asked several times, so it has no side effects. */
@FunctionalInterface
public interface Change {

    /** Which phase an operation begins with. */
    enum Kind {
        /** Changes nothing. It takes part in a round only to complete an expiry, or the round of a dead client. */
        GET,
        /** May leave an absent key absent. So a read comes first, unless the key is known to have a value. */
        CONDITIONAL,
        /** As {@link #CONDITIONAL}, but changes any value. So its read is a conditional prepare. */
        UPDATING,
        /** Gives an absent key a value, so it can begin with a prepare. */
        CREATING,
        /** As {@link #CREATING}, but it may apply several times within its call. So it is never overtaken. */
        REPEATABLE,

        /** As {@link #REPEATABLE}, and ignores the value that it finds. So it may be a {@link ShortSet}. */
        BLIND,

        /** Gives an absent key a value, and leaves those of others alone. So it begins with a conditional prepare. */
        CLAIMING,
        /** Needs a round even if it changes nothing, because it must end the chances of earlier attempts. */
        SETTLING,
        /** As {@link #SETTLING}, for the delete of a claim. Its verdict may show a value that had expired. See {@link OwnClaim}. */
        RELEASING;

        public boolean isSet() {
            return this == REPEATABLE || this == BLIND;
        }

        boolean settles() {
            return this == SETTLING || this == RELEASING;
        }
    }

    default Kind kind() {
        return Kind.CONDITIONAL;
    }

    /** What users call the operation. */
    default String name() {
        return switch (kind()) {
            case GET -> "get";
            case CONDITIONAL -> "replace";
            case UPDATING -> "update";
            case CREATING -> "put";
            case REPEATABLE, BLIND -> "set";
            case CLAIMING -> "putIfAbsent";
            case SETTLING -> "fateOf";
            case RELEASING -> "release";
        };
    }

    /** False while it lacks a fact that is on its way. Its round waits a moment for that, and then asks it anyway. */
    default boolean isReady() {
        return true;
    }

    /** Returns null to leave the key as it is: the condition has failed. */
    @Nullable
    Edit editOf(@Nullable Entry present);

    /** The same, for a value that names the version that it will have. */
    default @Nullable Edit editOf(final @Nullable Entry present, final Version version) {
        return editOf(present);
    }

    /**
     * What to write.
     *
     * @param value the new value, or null to delete the present one
     * @param ttlMs how long it lives, or {@link #FOR_EVER}, or {@link #AS_BEFORE}
     * @param notBeforeMs a TTL ends no earlier than this, in milliseconds since 1970
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Edit(byte @Nullable [] value, long ttlMs, long notBeforeMs) {

        public static final long FOR_EVER = 0;

        /** The value expires when the one that it replaces would have. */
        public static final long AS_BEFORE = -1;

        public static final Edit DELETE = new Edit(null, FOR_EVER);

        public Edit(final byte @Nullable [] value, final long ttlMs) {
            this(value, ttlMs, 0);
        }
    }
}
