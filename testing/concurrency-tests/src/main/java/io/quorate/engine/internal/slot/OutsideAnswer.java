package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.quorum.internal.Decision;
import java.util.Objects;

/** Does to one operation what the watchdog does to all of a stuck shard. */
public final class OutsideAnswer {

    private OutsideAnswer() {}

    public static void give(final SlotPool<?> slots, final long correlationId) {
        Objects.requireNonNull(slots.find(Correlation.slot(correlationId)))
                .answerFromOutside(
                        Correlation.operationOf(correlationId), Decision.CLOSED, "", Runnable::run, Runnable::run);
    }
}
