package io.quorate.engine.internal.window;

import static io.quorate.engine.internal.window.LimitRig.MS;
import static io.quorate.engine.internal.window.LimitRig.TIMEOUT_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** With a timeout of 2 s and no distance, the goal is 250 ms. */
final class AimdTest {
    private final Scale scale = new Scale(TIMEOUT_NS);
    private final BaselineRtt baseline = new BaselineRtt(scale);
    private long nowNs;

    private Aimd begin(final SizeClass size, final int inFlight, final long rttMs) {
        return new Aimd(scale, size, baseline, new Aimd.Onset(inFlight, 0, rttMs * MS, true, rttMs * MS, 1), nowNs);
    }

    /** Sends as many operations as the limit allows, and answers them all after the time that this load takes. */
    private void runRound(final Aimd aimd, final IntToLongFunction rttMsOfLoad) {
        final int load = aimd.limit();
        final Flight flight = LimitRig.flight(nowNs, load);
        nowNs += rttMsOfLoad.applyAsLong(load) * MS;
        for (int i = 0; i < load; i++) {
            baseline.lowerTo(flight.rttNs(nowNs));
            aimd.onEnd(true, flight, nowNs);
        }
    }

    @Test
    void shouldBeginWithHalfOfWhatFitsTheGoalWhenTheQueueIsLong() {
        assertEquals(50, begin(SizeClass.SMALL, 400, 1_000).limit());
    }

    @Test
    void shouldAllowALongerQueueWhenValuesAreLarge() {
        assertEquals(100, begin(SizeClass.LARGE, 400, 1_000).limit());
    }

    @Test
    void shouldHalveOnceWhenAWholeRoundIsLate() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 1_000);
        nowNs += 1_000 * MS;
        runRound(aimd, load -> 400);

        assertEquals(25, aimd.limit());
    }

    @Test
    void shouldNotCutWhenTheQueueOfTheOnsetIsStillDraining() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 1_000);
        runRound(aimd, load -> 600);

        assertEquals(50, aimd.limit());
    }

    @Test
    void shouldStayNearTheGoalWhenTheDelayFollowsTheLoad() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 2_000);
        for (int round = 0; round < 300; round++) {
            runRound(aimd, load -> 5L * load);
            assertTrue(aimd.limit() >= 20 && aimd.limit() <= 60, aimd.limit() + " in round " + round);
        }

        assertEquals(0, baseline.lowestNs());
    }

    @Test
    void shouldKeepOneOperationWhenAllTimeOut() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 1_000);
        for (int round = 0; round < 20; round++) {
            final Flight flight = LimitRig.flight(nowNs, aimd.limit());
            nowNs += TIMEOUT_NS;
            aimd.onEnd(false, flight, nowNs);
        }

        assertEquals(1, aimd.limit());
        assertEquals(0, baseline.lowestNs());
    }

    @Test
    void shouldUndoItsCutsWhenTheDelayIsDistance() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 800);
        runRound(aimd, load -> 800);
        runRound(aimd, load -> 800);

        assertTrue(aimd.limit() >= 400, aimd.limit() + " operations");
        assertEquals(800 * MS, baseline.lowestNs());
    }

    @Test
    void shouldTakeAnUndoBackWhenTheDelayProvesToBeAQueue() {
        final Aimd aimd = begin(SizeClass.SMALL, 400, 800);
        runRound(aimd, load -> 800);
        runRound(aimd, load -> 800);
        aimd.onEnd(true, LimitRig.flight(nowNs, 1), nowNs + 200 * MS);

        assertTrue(aimd.limit() <= 62, aimd.limit() + " operations");
        assertEquals(0, baseline.lowestNs());
    }

    @Test
    void shouldKeepTheDistanceWhenItIsMostOfTheTimeout() {
        baseline.raiseTo(1_200 * MS);
        final Aimd aimd = begin(SizeClass.SMALL, 100, 2_000);
        final int first = aimd.limit();
        nowNs += TIMEOUT_NS;
        runRound(aimd, load -> 1_300);

        assertTrue(aimd.limit() > first, aimd.limit() + " after " + first);
    }

    @Test
    void shouldAllowTwiceTheFormerRateAtOnceWhenTheQueuesAreEmpty() {
        baseline.raiseTo(1_000 * MS);
        final Aimd.Onset onset = new Aimd.Onset(4, 0.5 / MS, TIMEOUT_NS, false, 1_000 * MS, 1);
        final Aimd aimd = new Aimd(scale, SizeClass.SMALL, baseline, onset, nowNs);
        runRound(aimd, load -> 1_000);

        assertEquals(1_000, aimd.limit());
    }

    @Test
    void shouldNotJumpWhenTheBaselineIsTheTimeOfALargeValueOnItsLink() {
        baseline.raiseTo(1_000 * MS);
        baseline.takeDistanceFrom(new BaselineRtt(scale));
        final Aimd.Onset onset = new Aimd.Onset(4, 0.5 / MS, TIMEOUT_NS, false, 1_000 * MS, 1);
        final Aimd aimd = new Aimd(scale, SizeClass.LARGE, baseline, onset, nowNs);
        runRound(aimd, load -> 1_000);

        assertTrue(aimd.limit() <= 2, aimd.limit() + " operations");
    }
}
