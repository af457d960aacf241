package io.quorate.engine.internal.bulk;

import io.quorate.time.Env;

/** A client's budgets. A link may carry far more in one direction than in the other. */
public record BulkBudgets(BulkBudget reads, BulkBudget writes) {
    public BulkBudgets(final Env env) {
        this(new BulkBudget(env), new BulkBudget(env));
    }
}
