package io.quorate.ring;

import org.jspecify.annotations.Nullable;

/**
 * The faults of a store that a quorum hides from clients. None of them changes a vote. Each text names the fault, and what to do.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param stall why the store gets no work done, so that a quorum cannot count on it; null if it does
 * @param damage why some of its keys cannot be read; null if it has met no damage
 * @since 0.9.0
 */
public record StoreCondition(
        @Nullable String stall, @Nullable String damage) {

    /** Of a store without a known fault. */
    public static final StoreCondition SOUND = new StoreCondition(null, null);

    /** {@return whether the store gets no work done} */
    public boolean isStalled() {
        return stall != null;
    }

    /** {@return whether the store has met a damaged record or block} */
    public boolean isDamaged() {
        return damage != null;
    }
}
