package io.quorate.engine.internal.window;

import static io.quorate.engine.internal.window.AdaptiveLimit.NONE;
import static io.quorate.engine.internal.window.LimitRig.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.window.AdaptiveLimit.End;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AdaptiveLimitTest {
    private final LimitRig rig = new LimitRig();
    private final AdaptiveLimit limit = rig.limit;

    @Test
    void shouldStayOpenWhenAnswersArePrompt() {
        rig.end(End.ANSWERED, 1);
        rig.startAfter(100, 900);

        assertEquals(NONE, limit.get());
    }

    @Test
    void shouldStayOpenWhenAQuietClientGetsNoAnswer() {
        rig.startAfter(1_000, 2);

        assertEquals(NONE, limit.get());
    }

    @Test
    void shouldStayOpenWhenTheWindowIsFixed() {
        final LimitRig fixed = new LimitRig(SizeClass.SMALL, false);
        fixed.startAfter(1_000, 900);

        assertEquals(NONE, fixed.limit.get());
        assertFalse(fixed.limit.wantsEnd(fixed.nowNs));
    }

    @Test
    void shouldKeepItsLoadAsTheBoundWhenNoAnswerIsPrompt() {
        rig.startAfter(200, 100);

        assertEquals(101, limit.get());
        assertFalse(limit.isControlled());
    }

    @Test
    void shouldOpenItsBoundWhenAnAnswerIsPrompt() {
        rig.startAfter(200, 100);
        rig.end(End.ANSWERED, 10);

        assertEquals(NONE, limit.get());
    }

    @Test
    void shouldRaiseItsBoundWhenLateAnswersShowCapacity() {
        rig.startAfter(200, 100);
        rig.end(End.ANSWERED, 200);

        assertEquals(104, limit.get());
    }

    @Test
    void shouldStayOpenWhenTheRingRequestHasShownTheDistance() {
        limit.onRingAnswer(600 * MS, false);
        rig.startAfter(1_000, 1);
        rig.startAfter(700, 500);

        assertEquals(NONE, limit.get());
    }

    @Test
    void shouldKeepItsBaselineRttWhenTheRingRequestMayHaveWaitedBehindOtherCalls() {
        limit.onRingAnswer(10 * MS, false);
        limit.onRingAnswer(1_200 * MS, true);

        assertEquals(10 * MS, limit.baselineRttNs());
    }

    @Test
    void shouldRaiseItsBoundWhenAnOperationTimesOutBecauseItWaitedForTheBound() {
        limit.onRingAnswer(600 * MS, false);
        rig.startAfter(1_000, 100);
        rig.hasWaiters = true;

        rig.end(End.TIMED_OUT, 500);

        assertEquals(104, limit.get());
    }

    @Test
    void shouldNotCutSmallCallsWhenItsOwnLargeValuesCauseTheDelay() {
        assertTrue(limitAfterALateAnswerBesideLargeValuesOf(300) >= 6);
    }

    @Test
    void shouldCutSmallCallsWhenItsLargeValuesTakeNoTimeOnTheLink() {
        assertEquals(3, limitAfterALateAnswerBesideLargeValuesOf(1));
    }

    private int limitAfterALateAnswerBesideLargeValuesOf(final long quickestMs) {
        final LimitRig large = new LimitRig(SizeClass.LARGE, true);
        large.overloaded().inFlight = 1;
        large.end(End.ANSWERED, quickestMs);
        assertTrue(large.limit.isControlled());
        rig.overloaded().hasWaiters = true;
        limit.shareLinksWith(List.of(limit, large.limit));
        rig.pass(3_000);
        rig.end(End.ANSWERED, 600);
        return limit.get();
    }

    @Test
    void shouldCountTheNodesAsSlowWhenCallsWaitForTheBoundWhileAQueueDrains() {
        rig.startAfter(200, 100);
        rig.end(End.ANSWERED, 200);
        rig.pass(3_000);
        assertFalse(limit.isServedSlowly(rig.nowNs));

        rig.hasWaiters = true;

        assertTrue(limit.isServedSlowly(rig.nowNs));
    }

    @ParameterizedTest
    @CsvSource({"ANSWERED, 1400", "TIMED_OUT, 0"})
    void shouldTakeALevelDelayForDistanceOnlyWhenNoOperationTimesOut(final End ofSlowest, final long baselineMs) {
        for (int step = 0; step < 10; step++) {
            rig.pass(500);
            rig.end(End.ANSWERED, 1_400);
            rig.end(ofSlowest, ofSlowest == End.ANSWERED ? 1_400 : 2_000);
        }

        assertEquals(baselineMs * MS, limit.baselineRttNs());
    }

    @Test
    void shouldDoubleTheBoundOfSmallValuesWhenLargeOnesAreInFlight() {
        final LimitRig large = new LimitRig(SizeClass.LARGE, true);
        limit.shareLinksWith(List.of(limit, large.limit));
        rig.startAfter(200, 100);
        large.inFlight = 1;

        assertEquals(202, limit.get());
    }

    @Test
    void shouldShrinkWhenAnOperationTimesOutUnderLoad() {
        rig.overloaded();

        assertTrue(limit.isControlled());
        assertEquals(6, limit.get());
    }

    @Test
    void shouldShrinkWhenSlowAnswersKeepSlowing() {
        rig.startAfter(200, 100);
        for (final long rttMs : new long[] {600, 900, 1_200}) {
            assertFalse(limit.isControlled());
            rig.pass(400);
            rig.end(End.ANSWERED, rttMs);
        }

        assertTrue(limit.isControlled());
    }

    @Test
    void shouldNotShrinkWhenTheSlowAnswersAllBelongToOneBurst() {
        rig.startAfter(200, 100);
        rig.pass(300);
        for (final long rttMs : new long[] {600, 900, 1_200, 1_500}) {
            rig.pass(300);
            rig.end(End.ANSWERED, rttMs);
            assertFalse(limit.isControlled());
        }
    }

    @Test
    void shouldNotShrinkWhenAnswersQuickenAfterAPause() {
        rig.startAfter(200, 100);
        rig.pass(1_200);
        for (final long rttMs : new long[] {1_400, 1_200, 900, 600}) {
            rig.end(End.ANSWERED, rttMs);
            assertFalse(limit.isControlled());
        }
    }

    @Test
    void shouldNotShrinkWhenOtherOperationsAreAnsweredInTime() {
        rig.startAfter(200, 100);
        rig.pass(1_800);
        rig.end(End.ANSWERED, 300);
        rig.end(End.TIMED_OUT, 2_000);

        assertFalse(limit.isControlled());
    }

    @Test
    void shouldNotShrinkWhenTheNodesAreDown() {
        rig.startAfter(200, 100);
        rig.pass(1_800);
        rig.end(End.NO_QUORUM, 2_000);

        assertFalse(limit.isControlled());
    }

    @Test
    void shouldShrinkWhenNodesThatSeemDownHaveAnsweredAFirstPhaseSlowly() {
        rig.startAfter(200, 100);
        rig.pass(1_000);
        limit.onPhaseEnd(LimitRig.flight(rig.nowNs - 1_100 * MS, 100), rig.nowNs);
        rig.pass(800);
        rig.end(End.NO_QUORUM, 2_000);

        assertTrue(limit.isControlled());
    }

    @Test
    void shouldKeepItsBaselineRttWhenTheFullWindowKeepsTheDelayLevel() {
        rig.startAfter(200, 3_000);
        rig.inFlight = rig.capacity();
        rig.hasWaiters = true;
        for (int answer = 0; answer < 100; answer++) {
            rig.pass(100);
            rig.end(End.ANSWERED, 600);
        }

        assertEquals(0, limit.baselineRttNs());
    }

    @Test
    void shouldRefuseAWaiterWithTooLittleTimeOnlyWhenOperationsStayLong() {
        rig.startAfter(1_500, 100);
        rig.end(End.ANSWERED, 700);
        assertFalse(shedsAWaiterWith(600));

        for (int answer = 0; answer < 11; answer++) {
            rig.pass(100);
            rig.end(End.ANSWERED, 700);
        }
        assertTrue(shedsAWaiterWith(600));
        assertFalse(shedsAWaiterWith(800));

        rig.end(End.ANSWERED, 300);
        assertFalse(shedsAWaiterWith(600));
    }

    @Test
    void shouldLowerItsBaselineRttWhenAQueueDrainsSlowly() {
        limit.onRingAnswer(400 * MS, false);
        for (int rttMs = 390; rttMs >= 150; rttMs -= 10) {
            rig.end(End.ANSWERED, rttMs);
        }

        assertEquals(150 * MS, limit.baselineRttNs());
    }

    private boolean shedsAWaiterWith(final long leftMs) {
        return limit.shedding().sheds(rig.nowNs, rig.nowNs + leftMs * MS, LimitRig.TIMEOUT_NS, null);
    }

    @Test
    void shouldNotCutWhenALaterOperationHasOvertakenATimeout() {
        rig.overloaded().hasWaiters = true;
        rig.pass(4_000);
        rig.end(End.ANSWERED, 1);
        final int before = limit.get();
        rig.end(End.TIMED_OUT, 2_000);

        assertEquals(before, limit.get());
    }

    @Test
    void shouldOpenOnlyWhenNoCallWaitsAndNoneHasRunOutOfTimeLately() {
        rig.overloaded().pass(1_900);
        limit.tick(rig.nowNs);
        assertTrue(limit.isControlled());

        rig.hasWaiters = true;
        rig.pass(2_200);
        limit.tick(rig.nowNs);
        assertTrue(limit.isControlled());

        rig.hasWaiters = false;
        limit.tick(rig.nowNs);
        assertEquals(NONE, limit.get());
    }

    @Test
    void shouldMakeSpaceWhenCallsWithALongTimeoutHoldAllPermits() {
        rig.overloaded().hasWaiters = true;
        rig.pass(2_100);
        limit.tick(rig.nowNs);

        assertEquals(101, limit.get());
    }
}
