package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class NodeFrameBenchmarkTest {
    @Test
    void shouldPackEveryValueWhenRequestsShareAFrameOrNot() {
        for (final boolean stores : new boolean[] {false, true}) {
            final NodeFrameBenchmark bench = new NodeFrameBenchmark();
            bench.stores = stores;
            bench.fill();
            final int bytes = bench.baselineOneByOne();
            assertTrue(bytes > 100 * NodeFrame.MAX_ANNOUNCED);
            assertEquals(bytes, bench.inFrame());
        }
    }
}
