package io.quorate.server.grpc.internal.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.limits.AddressLimits;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionWatchTest {

    private static final long S = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_AGE_NS = 1_800 * S;
    private static final int ALLOWANCE = 3;

    private final ConnectionWatch watch =
            new ConnectionWatch(GrpcNodeServerOptions.builder().build(), MAX_AGE_NS, ALLOWANCE, 0);

    @Test
    void shouldCloseWhenBytesTrickleInButNoGreeting() {
        watch.onBytes(9 * S);

        assertEquals(ConnectionWatch.Step.NOTHING, watch.look(9 * S, 0));
        assertEquals(ConnectionWatch.Step.CLOSE, watch.look(10 * S, 0));
    }

    @Test
    void shouldCloseOnlyWhenAPingIsNotAnswered() {
        watch.onHandshakeDone();

        assertEquals(ConnectionWatch.Step.PING, watch.look(30 * S, 0));
        watch.onBytes(31 * S);
        assertEquals(ConnectionWatch.Step.NOTHING, watch.look(60 * S, 0));
        assertEquals(ConnectionWatch.Step.PING, watch.look(61 * S, 0));
        assertEquals(ConnectionWatch.Step.NOTHING, watch.look(70 * S, 0));
        assertEquals(ConnectionWatch.Step.CLOSE, watch.look(71 * S, 0));
    }

    @Test
    void shouldSayGoodbyeWhenIdle() {
        watch.onHandshakeDone();
        watch.onBytes(900 * S);

        assertEquals(ConnectionWatch.Step.GOODBYE_IDLE, watch.look(900 * S, 900 * S));
    }

    @Test
    void shouldCloseWhenABusyClientIgnoresThatItsLoginIsOld() {
        watch.onHandshakeDone();
        watch.onBytes(MAX_AGE_NS);
        assertEquals(ConnectionWatch.Step.GOODBYE_OLD, watch.look(MAX_AGE_NS, 0));
        assertTrue(watch.onGoodbye(MAX_AGE_NS));
        assertFalse(watch.onGoodbye(MAX_AGE_NS + S));
        assertEquals(ConnectionWatch.Step.NOTHING, watch.look(MAX_AGE_NS + S, 0));

        watch.onBytes(MAX_AGE_NS + ConnectionWatch.GRACE_NS);
        assertEquals(ConnectionWatch.Step.CLOSE, watch.look(MAX_AGE_NS + ConnectionWatch.GRACE_NS, 0));
    }

    @Test
    void shouldAdmitMoreEmptyPacketsOnlyWhenDataCameOrTimePassed() {
        for (int i = 0; i < ALLOWANCE; i++) {
            assertTrue(watch.admits(0));
        }
        assertTrue(watch.admits(1));
        assertTrue(watch.admits(0));
        assertFalse(watch.admits(0));

        watch.onBytes(AddressLimits.WINDOW_NS + 1);
        assertTrue(watch.admits(0));
    }
}
