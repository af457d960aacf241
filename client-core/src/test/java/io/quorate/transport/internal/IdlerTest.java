package io.quorate.transport.internal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.IdleStrategy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdlerTest {

    private final AtomicLong nowNs = new AtomicLong(Long.MAX_VALUE - 10);

    @Test
    void shouldSleepAtOnceWhenTheStrategyIsSleep() {
        assertFalse(new Idler(IdleStrategy.SLEEP, nowNs::get).staysAwake());
    }

    @Test
    void shouldStayAwakeForEverWhenTheStrategyIsSpin() {
        final Idler idler = new Idler(IdleStrategy.SPIN, nowNs::get);
        assertTrue(idler.staysAwake());
        nowNs.addAndGet(TimeUnit.DAYS.toNanos(1));
        assertTrue(idler.staysAwake());
    }

    @Test
    void shouldPollOnlyBrieflyAfterEachWorkWhenTheStrategyIsPoll() {
        final Idler idler = new Idler(IdleStrategy.POLL, nowNs::get);
        for (int work = 0; work < 2; work++) {
            idler.reset();
            assertTrue(idler.staysAwake());
            nowNs.addAndGet(Idler.POLL_NS - 1);
            assertTrue(idler.staysAwake());
            nowNs.incrementAndGet();
            assertFalse(idler.staysAwake());
            assertFalse(idler.staysAwake());
        }
    }
}
