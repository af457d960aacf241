package io.quorate.load.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import org.junit.jupiter.api.Test;

class RunRecorderOutageTest {
    @Test
    void shouldSeeAnOutageEndWhenAllOfItIsInTheWarmup() {
        final RunRecorder recorder = new RunRecorder();

        recorder.recordWarmup(OperationType.PUT, Outcome.TIMEOUT, 1);
        for (int i = 0; i < 20; i++) {
            recorder.recordWarmup(OperationType.PUT, Outcome.OK, 1);
        }

        assertEquals(1, recorder.failures());
        assertTrue(recorder.outages(0, System.nanoTime() + 1_000_000_000).get(0).isOver());
    }

    @Test
    void shouldCountAFailedReadWhenAMultiGetFails() {
        final RunRecorder recorder = new RunRecorder();
        final long startNs = System.nanoTime();

        recorder.record(OperationType.MGET, Outcome.TIMEOUT, 1, 1, true);

        final Outage outage = recorder.outages(startNs, System.nanoTime()).get(0);
        assertEquals(1, outage.reads().count());
        assertEquals(0, outage.writes().count());
    }
}
