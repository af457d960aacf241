package io.quorate.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.transport.internal.SilenceWatch.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SilenceWatchTest {
    private final SilenceWatch.Alarm alarm = new SilenceWatch.Alarm();
    private final SilenceWatch watch = new SilenceWatch(alarm);
    private long nowNs;

    @Test
    void shouldGiveUpOnlyWhenTheOtherConnectionIsAnswered() {
        assertEquals(List.of(Step.PING, Step.COMPARE), steps(100));
        watch.onCompared(false);
        assertEquals(List.of(Step.COMPARE), steps(100));
        watch.onCompared(true);
        assertEquals(List.of(Step.GIVE_UP), steps(5));
    }

    @Test
    void shouldKeepTheConnectionWhenItIsAnsweredJustAfterTheOther() {
        steps(100);
        watch.onCompared(true);
        assertEquals(List.of(), steps(4));

        assertEquals(Step.NOTHING, watch.look(nowNs + SilenceWatch.LOOK_NS, nowNs, true));
        assertFalse(watch.isAlert());
    }

    @Test
    void shouldNotCountTheTimeWhenThisSideHasNotRun() {
        steps(100);
        watch.onCompared(true);

        assertEquals(Step.NOTHING, watch.look(nowNs + TimeUnit.HOURS.toNanos(1), 0, true));
    }

    @Test
    void shouldPingAnIdleConnectionWhenAnotherMissesItsPong() {
        final SilenceWatch idle = new SilenceWatch(alarm);
        steps(100);

        assertEquals(Step.PING, idle.look(nowNs, 0, false));
    }

    private List<Step> steps(final int looks) {
        final List<Step> steps = new ArrayList<>();
        for (int i = 0; i < looks; i++) {
            nowNs += SilenceWatch.LOOK_NS;
            steps.add(watch.look(nowNs, 0, true));
        }
        steps.removeIf(Step.NOTHING::equals);
        return steps;
    }
}
