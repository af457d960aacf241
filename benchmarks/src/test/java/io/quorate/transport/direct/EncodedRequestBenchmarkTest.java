package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class EncodedRequestBenchmarkTest {
    @Test
    void shouldWriteTheSameBytesWhenItEncodesOnce() {
        assertEquals(new EncodedRequestBenchmark().encodeForEach(), new EncodedRequestBenchmark().encodeOnce());
    }
}
