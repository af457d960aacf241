package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RedisBurstBenchmarkTest {

    @Test
    void shouldAnswerEveryStoreWhenBurstsAreRepeated() throws RespException {
        for (final int stores : new int[] {2, 64}) {
            final RedisBurstBenchmark bench = new RedisBurstBenchmark();
            bench.stores = stores;
            bench.prepare();
            for (int i = 0; i < 1_000; i++) {
                assertEquals(stores, bench.burst());
                assertEquals(stores, bench.baselineCommandEach());
            }
        }
    }
}
