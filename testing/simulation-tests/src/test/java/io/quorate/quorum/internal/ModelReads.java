package io.quorate.quorum.internal;

import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.internal.ReadPlan.Values;

/** Whom the gets of a model ask, and for what. */
enum ModelReads {
    /** Without a plan. */
    ALL_VALUES(ReadFanOut.ALL, Values.FROM_EACH),
    ONE_VALUE(ReadFanOut.ALL, Values.FROM_ONE),
    QUORUM_VALUES(ReadFanOut.QUORUM, Values.FROM_EACH),
    QUORUM_ONE_VALUE(ReadFanOut.QUORUM, Values.FROM_ONE);

    private final ReadFanOut fanOut;
    private final Values values;

    ModelReads(final ReadFanOut fanOut, final Values values) {
        this.fanOut = fanOut;
        this.values = values;
    }

    boolean hasPlan() {
        return this != ALL_VALUES;
    }

    /** Plans a get that begins at time 0 and hedges at time 1. */
    void plan(final OperationState op, final int[] costs) {
        final ReadPlan plan = op.planRead();
        plan.ask(fanOut, values);
        plan.hedgeAt(1, 1);
        for (int i = 0; i < costs.length; i++) {
            plan.cost(i, costs[i]);
        }
    }
}
