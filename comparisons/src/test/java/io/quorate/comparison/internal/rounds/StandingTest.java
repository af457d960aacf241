package io.quorate.comparison.internal.rounds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StandingTest {

    @Test
    void shouldDecideWhenAtMostOneOfNineRoundsDisagrees() {
        assertEquals("faster, 8:1", new Standing(8, 1).toString());
        assertEquals("slower, 0:9", new Standing(0, 9).toString());
        assertEquals("undecided, 7:2", new Standing(7, 2).toString());
        assertEquals("undecided, 5:0", new Standing(5, 0).toString());
    }

    @Test
    void shouldCompareWithinEachRoundWhenTheMachineDrifts() {
        assertEquals(new Standing(2, 1), Standing.of(new double[] {2, 20, 5, 300}, new double[] {1, 10, 5, 400}));
    }
}
