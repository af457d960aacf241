package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.metrics.Counter;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client of far more members than a refresh asks. */
class SpaceWarningTest {
    private static final List<String> MEMBERS =
            IntStream.rangeClosed('a', 't').mapToObj(c -> (char) c + ":1").toList();

    private final Rig rig = new Rig();

    @BeforeEach
    void start() {
        rig.start();
        rig.transport.setUp = peer -> peer.ring = filledTo(10);
        rig.transport.opened.forEach(rig.transport.setUp);
        passAMinute();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void shouldWarnWithinAMinuteWhenAnyMemberIsNearlyFull() {
        for (final String member : MEMBERS) {
            rig.peer(member).ring = filledTo(80);
            passAMinute();
            assertEquals(
                    "node " + member
                            + ": its store is nearly full at 80.0 MiB of 100.0 MiB (80%): see docs/capacity.md",
                    rig.engine().ringHealth().warning());
            assertTrue(rig.engine().ringHealth().healthy());

            rig.peer(member).ring = filledTo(79);
            passAMinute();
            assertNull(rig.engine().ringHealth().warning());
        }
        assertEquals(2, rig.count(Counter.RING_CHANGES));
        assertEquals(0, rig.count(Counter.RING_CONFLICTS));
    }

    @Test
    void shouldForgetTheFiguresWhenAMemberIsDown() {
        rig.peer("t:1").ring = filledTo(100);
        passAMinute();
        assertNotNull(rig.status("t:1").space());

        rig.peer("t:1").breakDown("killed");

        assertNull(rig.status("t:1").space());
        assertNull(rig.engine().ringHealth().warning());
    }

    private RingState filledTo(final long percent) {
        return rig.state(2, MEMBERS).withSpace(new NodeSpace(percent << 20, 100 << 20, 1, 0, null));
    }

    private void passAMinute() {
        for (int second = 0; second < 60; second++) {
            rig.env.advance(1_000 * Rig.MS);
        }
    }
}
