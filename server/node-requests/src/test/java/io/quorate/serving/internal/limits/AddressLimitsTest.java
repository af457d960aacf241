package io.quorate.serving.internal.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.junit.jupiter.api.Test;

class AddressLimitsTest {
    private static final SocketAddress GUESSER = new InetSocketAddress("192.0.2.1", 1);
    private static final SocketAddress OTHER = new InetSocketAddress("192.0.2.2", 1);

    private long nowNs = Long.MAX_VALUE - 5;
    private final AddressLimits limits = new AddressLimits(2, () -> nowNs);

    private void fail(final int times) {
        for (int i = 0; i < times; i++) {
            limits.failed(GUESSER);
        }
    }

    @Test
    void shouldBlockAnAddressUntilTheWindowIsOverWhenItHasFailedTooOften() {
        fail(AddressLimits.MAX_FAILURES - 1);
        assertFalse(limits.isGuessing(GUESSER));
        fail(1);

        assertTrue(limits.isGuessing(GUESSER));
        assertFalse(limits.open(GUESSER));
        assertTrue(limits.open(OTHER));

        nowNs += AddressLimits.WINDOW_NS + 1;
        assertFalse(limits.isGuessing(GUESSER));
        assertTrue(limits.open(GUESSER));
    }

    @Test
    void shouldRefuseConnectionsWhenAnAddressHasTooMany() {
        assertTrue(limits.open(OTHER));
        assertTrue(limits.open(OTHER));
        assertFalse(limits.open(OTHER));
        assertTrue(limits.open(GUESSER));

        limits.closed(OTHER);
        assertTrue(limits.open(OTHER));
    }

    @Test
    void shouldCountANetworkAsOneAddressWhenItIsIpv6() {
        final SocketAddress one = new InetSocketAddress("2001:db8:0:1::1", 1);
        final SocketAddress neighbour = new InetSocketAddress("2001:db8:0:1:ffff::2", 1);
        final SocketAddress elsewhere = new InetSocketAddress("2001:db8:0:2::1", 1);
        assertTrue(limits.open(one));
        assertTrue(limits.open(elsewhere));

        assertSame(limits.loadOf(one), limits.loadOf(neighbour));
        assertNotSame(limits.loadOf(one), limits.loadOf(elsewhere));
    }

    @Test
    void shouldAllowLoginsOnOpenConnectionsWhenAnAddressIsBlockedForFloods() {
        limits.flooded(GUESSER, AddressLimits.MAX_FAILURES);

        assertFalse(limits.open(GUESSER));
        assertFalse(limits.isGuessing(GUESSER));
    }
}
