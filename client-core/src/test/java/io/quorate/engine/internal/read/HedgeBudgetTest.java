package io.quorate.engine.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HedgeBudgetTest {

    private final HedgeBudget budget = new HedgeBudget(HedgeBudget.MAX_SAVED_HEDGES);

    @Test
    void shouldAllowAShareOfGetsWhenTheSavingsAreSpent() {
        assertEquals(HedgeBudget.MAX_SAVED_HEDGES, takeAll(0));
        assertEquals(0, takeAll(HedgeBudget.GETS_PER_HEDGE - 1));
        assertEquals(7, takeAll(7 * HedgeBudget.GETS_PER_HEDGE));
        assertEquals(HedgeBudget.MAX_SAVED_HEDGES, takeAll(1_000_000_000));
    }

    private int takeAll(final long gets) {
        int taken = 0;
        while (budget.take(gets)) {
            taken++;
        }
        return taken;
    }
}
