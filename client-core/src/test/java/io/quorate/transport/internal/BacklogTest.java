package io.quorate.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final int MIB = 1 << 20;

    private long nowNs;
    private final Backlog backlog = new Backlog(64 * MIB, () -> nowNs);

    @Test
    void shouldLeaveAHealthyNodeItsLimitWhenManyAreSilent() {
        assertEquals(17, fill(backlog.newShare(), false));
        for (int i = 0; i < 10; i++) {
            assertEquals(2, fill(backlog.newShare(), false));
        }
        assertEquals(64, fill(backlog.newShare(), true));
    }

    @Test
    void shouldBoundAllNodesTogetherWhenTheyAreSlow() {
        final Backlog.Share first = backlog.newShare();
        assertEquals(64, fill(first, true));
        assertEquals(64, fill(backlog.newShare(), true));
        final Backlog.Share third = backlog.newShare();
        assertEquals(3, fill(third, true));

        first.add(-64 * MIB);

        assertEquals(61, fill(third, true));
    }

    private int fill(final Backlog.Share share, final boolean isHeard) {
        int count = 0;
        while (share.admits(MIB, isHeard ? nowNs : 0)) {
            share.add(MIB);
            nowNs += TimeUnit.SECONDS.toNanos(1);
            count++;
        }
        return count;
    }
}
