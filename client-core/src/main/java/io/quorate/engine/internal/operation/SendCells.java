package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.quorum.OperationLimits;

/** Numbers the cells of a slot: one for each send that an operation may have outstanding. */
final class SendCells {

    static final int COUNT = OperationLimits.MAX_REPLICAS * OperationLimits.MAX_OUTSTANDING;

    private SendCells() {}

    /** Places the first sends of all replicas side by side: most operations have no others, and touch one cache line per array. */
    static int cellOf(final long correlationId) {
        return (Correlation.attempt(correlationId) & (OperationLimits.MAX_OUTSTANDING - 1))
                        * OperationLimits.MAX_REPLICAS
                + Correlation.replica(correlationId);
    }

    static int replicaOf(final int cell) {
        return cell % OperationLimits.MAX_REPLICAS;
    }
}
