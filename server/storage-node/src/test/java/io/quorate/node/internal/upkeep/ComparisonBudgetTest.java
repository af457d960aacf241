package io.quorate.node.internal.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ComparisonBudgetTest {
    private static final long SECOND_NS = 1_000_000_000;

    /** The clock may start anywhere. */
    private static final long START_NS = Long.MAX_VALUE - SECOND_NS;

    private final ComparisonBudget budget = new ComparisonBudget(START_NS);

    private long pauseAfter(final long workS, final long missedCount, final long atS) {
        return budget.pauseAfter(workS * SECOND_NS, missedCount, START_NS + atS * SECOND_NS) / SECOND_NS;
    }

    @Test
    void shouldPauseOnlyForTheWorkBeyondItsSavingsWhenComparisonsAreCostly() {
        assertEquals(0, pauseAfter(2, 0, 0));
        assertEquals(200, pauseAfter(1, 0, 0));
    }

    @Test
    void shouldEarnHalfAPercentWhenTimePasses() {
        pauseAfter(2, 0, 0);

        assertEquals(100, pauseAfter(1, 0, 100));
    }

    @Test
    void shouldSaveNoMoreThanTwoSecondsWhenItIsIdleForLong() {
        assertEquals(200, pauseAfter(3, 0, 1_000_000));
    }

    @Test
    void shouldCarryNoDebtWhenTheNextComparisonComesEarly() {
        assertEquals(1_600, pauseAfter(10, 0, 0));
        assertEquals(200, pauseAfter(1, 0, 60));
    }

    @Test
    void shouldChargeLessButEarnNothingWhenWritesWereMissed() {
        assertEquals(0, pauseAfter(0, 1_000_000, 0));
        assertEquals(200, pauseAfter(4, 5_000, 0));
    }
}
