package io.quorate.serving.internal.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionPaceTest {
    private static final InetSocketAddress ONE = new InetSocketAddress("10.0.0.1", 1);
    private static final InetSocketAddress OTHER = new InetSocketAddress("10.0.0.2", 1);
    private static final long GAP_NS = ConnectionPace.LONGEST_GAP_NS;

    private final ConnectionPace pace = new ConnectionPace(100);

    private void takeBurst(final InetSocketAddress address, final long nowNs) {
        for (int i = 0; i < ConnectionPace.BURST; i++) {
            assertEquals(0, pace.nextWaitNs(address, nowNs));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1_000_000_000, Long.MAX_VALUE - 1})
    void shouldDelayOnlyThatAddressWhenOneHasUsedItsBurst(final long nowNs) {
        takeBurst(ONE, nowNs);

        assertEquals(GAP_NS, pace.nextWaitNs(ONE, nowNs));
        assertEquals(2 * GAP_NS, pace.nextWaitNs(ONE, nowNs));
        takeBurst(OTHER, nowNs);
    }

    @Test
    void shouldGiveOneBurstWhenAnAddressHasRestedForLong() {
        takeBurst(ONE, 0);
        takeBurst(ONE, 1_000 * GAP_NS);

        assertEquals(GAP_NS, pace.nextWaitNs(ONE, 1_000 * GAP_NS));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 512, 100_000})
    void shouldBoundTheWaitWhenAnAddressOpensAllItsConnectionsAtOnce(final int maxConnections) {
        final ConnectionPace scaled = new ConnectionPace(maxConnections);
        for (int i = 0; i < maxConnections; i++) {
            assertTrue(scaled.nextWaitNs(ONE, 0) <= ConnectionPace.LONGEST_WAIT_NS);
        }
    }
}
