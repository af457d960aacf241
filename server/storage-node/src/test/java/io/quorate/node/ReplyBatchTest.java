package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.internal.ReplyBatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ReplyBatchTest {
    private final AtomicInteger woken = new AtomicInteger();

    @Test
    void shouldHoldAWakeUpBackOnlyWhenABatchIsOpen() {
        final ReplyBatch batch = ReplyBatch.forThisThread();
        batch.begin();
        ReplyBatch.wake(woken::incrementAndGet);
        assertEquals(0, woken.get());

        batch.end();
        assertEquals(1, woken.get());

        ReplyBatch.wake(woken::incrementAndGet);
        assertEquals(2, woken.get());
    }

    @Test
    void shouldWakeEachReceiverOnceWhenThereAreManyAndOneThrows() {
        final ReplyBatch batch = ReplyBatch.forThisThread();
        batch.begin();
        ReplyBatch.wake(() -> {
            throw new IllegalStateException("planted");
        });
        for (int i = 0; i < 1_000; i++) {
            ReplyBatch.wake(woken::incrementAndGet);
        }
        batch.end();

        assertEquals(1_000, woken.get());
    }
}
