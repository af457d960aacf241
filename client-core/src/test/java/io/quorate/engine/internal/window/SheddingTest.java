package io.quorate.engine.internal.window;

import static io.quorate.engine.internal.window.LimitRig.MS;
import static io.quorate.engine.internal.window.LimitRig.TIMEOUT_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.window.AdaptiveLimit.End;
import org.junit.jupiter.api.Test;

final class SheddingTest {
    private final LimitRig rig = new LimitRig();
    private final Shedding shedding = rig.limit.shedding();

    private boolean sheds(final long leftMs, final Progress progress) {
        return shedding.sheds(rig.nowNs, rig.nowNs + leftMs * MS, TIMEOUT_NS, progress);
    }

    @Test
    void shouldShedOnlyInTheLastQuarterWhenTheWindowIsOpen() {
        assertFalse(sheds(510, null));
        assertTrue(sheds(490, null));
    }

    @Test
    void shouldLetAWaiterBeginLaterWhenOnlyTheBoundHoldsItBack() {
        rig.startAfter(200, 100);

        assertFalse(sheds(260, null));
        assertTrue(sheds(240, null));
    }

    @Test
    void shouldLetWaitersTakeTheirChanceWhenOnlyTheRestOfABurstTimesOut() {
        rig.startAfter(500, 100);
        rig.pass(1_500);
        rig.end(End.ANSWERED, 1_900);

        rig.end(End.TIMED_OUT, 2_000);

        assertTrue(rig.limit.isControlled());
        assertFalse(sheds(510, null));
    }

    @Test
    void shouldDemandAmpleTimeWhenOperationsTimeOut() {
        rig.overloaded();

        assertFalse(sheds(1_510, null));
        assertTrue(sheds(1_490, null));
    }

    @Test
    void shouldPreferBegunWorkWhenABatchWaits() {
        final Progress begun = new Progress();
        begun.noteBegun();
        rig.overloaded();
        shedding.onWaiter(begun, false, rig.nowNs);

        assertFalse(sheds(1_400, begun));
        assertTrue(sheds(1_400, new Progress()));
    }

    @Test
    void shouldCountNoFailureWhenACallHasAFarShorterTimeout() {
        rig.overloaded().pass(1_000);
        shedding.onFailure(TIMEOUT_NS / 10, rig.nowNs);
        assertEquals(1_000 * MS, shedding.calmNs(rig.nowNs));

        shedding.onFailure(TIMEOUT_NS, rig.nowNs);
        assertEquals(0, shedding.calmNs(rig.nowNs));
    }
}
