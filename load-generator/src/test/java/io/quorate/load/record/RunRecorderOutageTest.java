package io.quorate.load.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.workload.OperationType;
import io.quorate.target.Outcome;
import org.junit.jupiter.api.Test;

class RunRecorderOutageTest {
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
