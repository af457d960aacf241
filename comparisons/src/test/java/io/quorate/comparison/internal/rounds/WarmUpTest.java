package io.quorate.comparison.internal.rounds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class WarmUpTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @Test
    void shouldGoOnWhenThroughputStillRises() throws Exception {
        assertEquals(new WarmUp(4, true), warmUp(60, 0, 10, 50, 100, 105));
    }

    @Test
    void shouldGoOnWhenThroughputIsLevelButCompilersWork() throws Exception {
        assertEquals(new WarmUp(4, true), warmUp(60, 3, 10, 10, 10, 10));
    }

    @Test
    void shouldNotBeSteadyWhenALoadFails() throws Exception {
        assertEquals(new WarmUp(3, false), warmUp(3, 0, 0, 0, 0));
    }

    @Test
    void shouldSaySoWhenItsBoundEndsIt() throws Exception {
        assertEquals(new WarmUp(3, false), warmUp(4, 0, 10, 20, 40, 40));
    }

    @EnabledOnOs(OS.LINUX)
    @Test
    void shouldSeeCompilersWhenThisJvmHasCompiled() {
        assertTrue(WarmUp.compilers().getAsLong() > 0);
    }

    /** Each round takes a second; the compilers use a whole processor in the first ones. */
    private static WarmUp warmUp(final int longestSeconds, final int compilingRounds, final double... rates)
            throws Exception {
        final AtomicInteger rounds = new AtomicInteger();
        return WarmUp.untilSteady(
                longestSeconds * SECOND_NS,
                () -> new double[] {rates[rounds.getAndIncrement()]},
                () -> rounds.get() * SECOND_NS,
                () -> () -> Math.min(rounds.get(), compilingRounds) * SECOND_NS);
    }
}
