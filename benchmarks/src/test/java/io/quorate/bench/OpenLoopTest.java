package io.quorate.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.workload.Arrivals;
import io.quorate.load.internal.workload.Schedule;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 1, unit = TimeUnit.MINUTES)
class OpenLoopTest {

    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MEASURE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final double RATE = 2_000;

    @Test
    void shouldBeginEveryOperationWhenEachEndsAtOnce() {
        final OpenLoop.Result result =
                run(new Fake(4, Behaviour.WELL), Schedule.constant(RATE).arrivals());
        assertEquals(240, result.startedCount());
        assertEquals(0, result.failedCount() + result.unfinishedCount() + result.skippedCount());
        assertEquals(result.response().getTotalCount(), result.delay().getTotalCount());
        assertTrue(
                result.response().getTotalCount() >= 195,
                () -> "" + result.response().getTotalCount());
        assertNull(result.failure());
    }

    @Test
    void shouldCountTheWaitForALaneWhenNoneIsFree() {
        // Ends an operation only when the next one begins, so that each waits for a lane or for its successor.
        final OpenLoop.Result result =
                run(new Fake(2, Behaviour.ONE_BEHIND), Schedule.constant(RATE).arrivals());
        assertEquals(1, result.unfinishedCount());
        assertTrue(result.responseUs(50) >= 300, () -> "p50 " + result.responseUs(50));
    }

    @Test
    void shouldCountFailuresWhenOperationsFail() {
        final OpenLoop.Result result =
                run(new Fake(1_000, Behaviour.FAILS), Schedule.constant(RATE).arrivals());
        assertEquals(240, result.failedCount());
        assertEquals(0, result.unfinishedCount());
        assertNotNull(result.failure());
    }

    @Test
    void shouldGiveUpWhenNoLaneGetsFree() {
        final OpenLoop.Result result =
                run(new Fake(3, Behaviour.SILENT), Schedule.constant(RATE).arrivals());
        assertEquals(3, result.startedCount());
        assertEquals(3, result.unfinishedCount());
        assertEquals(237, result.skippedCount());
    }

    @Test
    void shouldRunClosedAgainWhenTheOpenRunIsOver() {
        final Fake loop = new Fake(1, Behaviour.WELL);
        run(loop, Schedule.constant(RATE).arrivals());
        assertEquals(0, loop.endedCount());
        loop.behaviour = Behaviour.SILENT;
        loop.start(1);
        loop.finishOne();
        assertEquals(1, loop.endedCount());
    }

    private static OpenLoop.Result run(final ClosedLoop loop, final Arrivals arrivals) {
        return new OpenLoop(loop, arrivals, MEASURE_NS).run(WARM_UP_NS, MEASURE_NS);
    }

    private enum Behaviour {
        WELL,
        ONE_BEHIND,
        FAILS,
        SILENT
    }

    /** Operations that end as told, on the thread that begins them. */
    private static final class Fake extends ClosedLoop {

        private final Queue<Integer> waiting = new ArrayDeque<>();
        private Behaviour behaviour;

        Fake(final int laneCount, final Behaviour behaviour) {
            super(laneCount);
            this.behaviour = behaviour;
        }

        @Override
        protected void begin(final int lane) {
            switch (behaviour) {
                case WELL -> ended(lane);
                case FAILS -> failed(new IllegalStateException("told to"));
                case SILENT -> waiting.add(lane);
                case ONE_BEHIND -> {
                    waiting.add(lane);
                    if (waiting.size() > 1) {
                        ended(waiting.remove());
                    }
                }
            }
        }

        void finishOne() {
            ended(waiting.remove());
        }

        @Override
        public void close() {
            // Nothing to give up.
        }
    }
}
