package io.quorate.cli.support.internal.option;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataOptionsTest {

    @ParameterizedTest
    @CsvSource({"64, 1, 5", "128, 1, 24", "1024, 1, 409", "1024, 3, 136"})
    void shouldLeaveHeapForRequestsWhenTheRecordCacheIsSized(final long heapMib, final int nodes, final long cacheMib) {
        assertEquals(cacheMib, DataOptions.recordCacheBytes(heapMib << 20, nodes) >> 20);
    }
}
