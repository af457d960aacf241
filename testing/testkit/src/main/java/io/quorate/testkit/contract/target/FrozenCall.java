package io.quorate.testkit.contract.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One get that begins while the server is frozen. */
final class FrozenCall implements Target.Completion {

    private final Target.Call call;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long endNs;
    private volatile String end = "not ended";

    FrozenCall(final Target target) {
        this.call = target.newCall(this);
    }

    void begin(final byte[] key) {
        call.get(key);
    }

    void assertEndedAfter(final long resumedNs, final Duration timeout) throws InterruptedException {
        assertTrue(ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS), "an operation has not ended");
        assertEquals(Outcome.ABSENT.toString(), end);
        assertTrue(endNs - resumedNs >= 0, "an operation has ended while the server was frozen");
        assertTrue(
                endNs - resumedNs < TargetCaller.MARGIN.toNanos(),
                () -> "an operation has ended only " + TimeUnit.NANOSECONDS.toMillis(endNs - resumedNs)
                        + " ms after the server resumed");
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {}

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        endNs = System.nanoTime();
        end = message == null ? outcome.toString() : outcome + ": " + message;
        ended.countDown();
    }
}
