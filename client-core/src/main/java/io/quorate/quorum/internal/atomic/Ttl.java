package io.quorate.quorum.internal.atomic;

import org.jspecify.annotations.Nullable;

/**
 * The TTL of a view of atomic keys.
 *
 * @param ms how long a value lives, 0 for none
 * @param isInitial whether only a write that creates the key sets it
 * @param notBeforeMs it ends no earlier than this, in milliseconds since 1970
 */
public record Ttl(long ms, boolean isInitial, long notBeforeMs) {
    public static final Ttl NONE = of(Change.Edit.FOR_EVER);

    /** Every write keeps the expiry that the key has. */
    public static final Ttl KEPT = new Ttl(Change.Edit.FOR_EVER, true);

    public Ttl(final long ms, final boolean isInitial) {
        this(ms, isInitial, 0);
    }

    public static Ttl of(final long ms) {
        return new Ttl(ms, false);
    }

    long ofPut(final @Nullable Entry present) {
        return isInitial && present != null ? Change.Edit.AS_BEFORE : ms;
    }

    long ofUpdate(final @Nullable Entry present) {
        return ms == Change.Edit.FOR_EVER ? Change.Edit.AS_BEFORE : ofPut(present);
    }
}
