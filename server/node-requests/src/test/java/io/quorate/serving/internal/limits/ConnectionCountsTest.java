package io.quorate.serving.internal.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionCountsTest {
    private final List<String> evicted = new ArrayList<>();

    @Test
    void shouldEvictAConnectionOfThePrincipalWhenThatIsAtItsLimit() {
        final ConnectionCounts counts =
                new ConnectionCounts(new ConnectionBudget(10, 1), new AddressLimits(1, () -> 0));
        int host = 0;
        for (final String principal : List.of("other", "app")) {
            final ConnectionCounts.Place place = counts.open(address(++host));
            assertTrue(counts.identify(place, principal));
            counts.markOptional(place, mayFinish -> evicted.add(principal));
        }

        assertTrue(counts.identify(counts.open(address(3)), "app"));
        assertFalse(counts.identify(counts.open(address(4)), "app"));
        assertNull(counts.open(address(3)));
        assertEquals(List.of("app"), evicted);
    }

    @Test
    void shouldKeepAConnectionWhenItHasBecomeNeeded() {
        final ConnectionCounts counts = new ConnectionCounts(new ConnectionBudget(1, 1), new AddressLimits(1, () -> 0));
        final ConnectionCounts.Place place = counts.open(address(1));
        counts.markOptional(place, mayFinish -> evicted.add("it"));
        counts.markNeeded(place);

        assertNull(counts.open(address(2)));
    }

    private static InetSocketAddress address(final int host) {
        return new InetSocketAddress("127.0.0." + host, 1);
    }
}
