package io.quorate.engine.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.time.Env;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CallOrderTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long HOUR_MS = 3_600_000;

    /** The client's clock follows the first, but not the second. */
    private static final long NEAR = HybridLogicalClock.of(NOW_MS + 100, 0);

    private static final long FAR = HybridLogicalClock.of(NOW_MS + HOUR_MS, 0);
    private static final long NO_NODE_CLOCK = 0;

    private long wallMs = NOW_MS;
    private final CallOrder order = new CallOrder(new Stamps(new WallClock()));

    @Test
    void shouldKeepTheOrderOfCallsWhenTheLaterReadEndsFirst() {
        final PendingWrite first = enter("k");
        final PendingWrite second = enter("k");

        stamp(second, NEAR);
        final long given = first.timestamp();
        stamp(first, 0);

        assertEquals(given, first.timestamp(), "a version is given once");
        assertRising(NEAR, first.timestamp(), second.timestamp());
    }

    @Test
    void shouldLeaveAWriteAloneWhenItIsLaterOrItsKeyOnlySharesTheHash() {
        final PendingWrite other = enter("other");
        final PendingWrite first = enter("k");
        final PendingWrite later = enter("k");

        stamp(first, NEAR);

        assertEquals(0, other.timestamp());
        assertEquals(0, later.timestamp());
    }

    @Test
    void shouldGiveNoVersionToAWriteWhenItHasLeft() {
        final PendingWrite failed = enter("k");
        final PendingWrite next = enter("k");

        order.leave(failed);
        stamp(next, 0);

        assertEquals(0, failed.timestamp());
    }

    @Test
    void shouldStayAboveAnUndecidedWriteWhenTheClockHasNotFollowedIt() {
        final PendingWrite first = enter("k");
        stamp(first, FAR);
        final PendingWrite second = enter("k");
        final PendingWrite other = enter("other");

        stamp(second, 0);
        stamp(other, 0);

        assertRising(other.timestamp(), FAR, first.timestamp(), second.timestamp());
    }

    @Test
    void shouldPassAVersionThatTheClockHasNotFollowedOnWhenItsWriteIsDecided() {
        final PendingWrite first = enter("k");
        final PendingWrite other = enter("other");
        final PendingWrite failed = enter("k");
        final PendingWrite last = enter("k");
        stamp(first, FAR);

        order.leave(first);
        order.leave(failed);
        stamp(last, 0);
        stamp(other, 0);

        assertRising(other.timestamp(), FAR, first.timestamp(), last.timestamp());
    }

    @Test
    void shouldStampAboveItsReadWhenAWriteHasNotEntered() {
        final PendingWrite write = writeOf("k");

        stamp(write, NEAR);

        assertRising(NEAR, write.timestamp());
    }

    @Test
    void shouldStampNothingWhenTheNodesWouldRefuseTheVersion() {
        final PendingWrite first = enter("k");
        final PendingWrite second = enter("k");

        assertFalse(order.stamp(second, FAR, NOW_MS));

        assertEquals(0, first.timestamp());
        assertEquals(0, second.timestamp());
    }

    @Test
    void shouldStampAgainWhenAWallClockThatWasAheadHasBeenSetBack() {
        wallMs = NOW_MS + HOUR_MS;
        stamp(enter("k"), 0);
        wallMs = NOW_MS;
        final PendingWrite write = enter("k");
        assertFalse(order.stamp(write, 0, NOW_MS));

        order.resetClockIfAhead(NOW_MS);

        assertTrue(order.stamp(write, 0, NOW_MS));
        assertEquals(NOW_MS, HybridLogicalClock.wallMsOf(write.timestamp()));
    }

    /** All keys have one hash, and so one queue. */
    private static PendingWrite writeOf(final String key) {
        final PendingWrite write = new PendingWrite();
        write.key(7, key.getBytes(StandardCharsets.US_ASCII), 0, key.length());
        return write;
    }

    private PendingWrite enter(final String key) {
        final PendingWrite write = writeOf(key);
        order.enter(write);
        return write;
    }

    private void stamp(final PendingWrite write, final long readTimestamp) {
        assertTrue(order.stamp(write, readTimestamp, NO_NODE_CLOCK));
    }

    private static void assertRising(final long... timestamps) {
        for (int i = 1; i < timestamps.length; i++) {
            assertTrue(Long.compareUnsigned(timestamps[i - 1], timestamps[i]) < 0, "timestamp " + i + " is too low");
        }
    }

    private final class WallClock implements Env {
        private long drawn;

        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long wallMs() {
            return wallMs;
        }

        @Override
        public long random() {
            return ++drawn << Integer.SIZE;
        }

        @Override
        public void wakeAt(final long atNs) {}

        @Override
        public void start(final Runnable onWake) {}

        @Override
        public void close() {}
    }
}
