package io.quorate.load.internal.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class SmallHeapTest {

    @Test
    void shouldKeepOnlyShortArraysAndPlanTheSameValuesWhenTheHeapIsSmall() {
        final Workload workload = Workload.builder()
                .mix(Mix.parse("put=1"))
                .valueSizes(ValueSizes.parse("lognormal:500,20000", 1 << 20))
                .build();
        final PlannedOperation ample = workload.newOperation(200, 1L << 30);
        final PlannedOperation tight = workload.newOperation(200, 200 * 64_000);
        int allocated = 0;
        for (int index = 0; index < 1_000; index++) {
            workload.plan(index, ample);
            workload.plan(index, tight);
            assertEquals(1 << 20, ample.value().length);
            assertEquals(Math.max(4_000, tight.valueLength()), tight.value().length);
            assertEquals(
                    ByteBuffer.wrap(ample.value(), 0, ample.valueLength()),
                    ByteBuffer.wrap(tight.value(), 0, tight.valueLength()));
            allocated += tight.valueLength() > 4_000 ? 1 : 0;
        }
        assertTrue(allocated > 0);
    }
}
