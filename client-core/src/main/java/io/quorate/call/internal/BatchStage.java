package io.quorate.call.internal;

import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.error.QuorateException;
import org.jspecify.annotations.Nullable;

/**
 * Where a {@link Batch} stands.
 *
 * <pre>
 * RUNNING ---&gt; Stalled ---&gt; (Resumed, by a blocked caller) ---&gt; RUNNING
 *    |            |
 *    +------------+--&gt; Outage ---&gt; CANCELLED ---&gt; ENDED
 * </pre>
 *
 * <p>It may skip any step of the lower row, and never leaves that row.
 */
sealed interface BatchStage {

    /** The stages without data. */
    enum Simple implements BatchStage {
        /** Starts keys while its window has room. */
        RUNNING,

        /** Fails the keys that have not started, and cancels the others. */
        CANCELLED,

        /** Every key has its result, or a fault has failed the whole. */
        ENDED
    }

    /** The client has no capacity for the next key. If that {@code isBehindOwnKeys}, the batch may itself be the cause. */
    record Stalled(long bytes, long untilNs, boolean isBehindOwnKeys) implements BatchStage {}

    /** The blocked caller has waited for capacity, with this result for the next key. */
    record Resumed(AdmissionState admission) implements BatchStage {}

    /** Nothing but failures has come for a whole timeout, so the keys that have not started fail. It has no cause if none has had its turn. */
    record Outage(@Nullable QuorateException cause) implements BatchStage {}

    default boolean startsKeys() {
        return this == Simple.RUNNING || this instanceof Stalled || this instanceof Resumed;
    }
}
