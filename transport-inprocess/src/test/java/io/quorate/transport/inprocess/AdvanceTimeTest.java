package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.RateLimiter;
import io.quorate.testkit.FakeEnv;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AdvanceTimeTest {

    private static final Duration TTL = Duration.ofMinutes(10);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.client();

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void shouldExpireAKeyOnlyWhenItsTtlIsSkipped() {
        // Many times, since each skip also starts the client's timers and the nodes' clean-up.
        for (int i = 0; i < 300; i++) {
            client.atomic().set("code", "4711", TTL);
            cluster.advanceTime(TTL.minusMinutes(1));
            assertTrue(client.atomic().get("code").found());
            cluster.advanceTime(Duration.ofMinutes(2));
            assertFalse(client.atomic().get("code").found());
        }
    }

    @Test
    void shouldShareTheTimeWhenAClientConnectsLater() {
        client.put("name", "Ada");
        cluster.node(0).crash();
        cluster.advanceTime(Duration.ofDays(10_000));

        try (QuorateClient later = cluster.client()) {
            later.put("name", "Zoë");
            later.atomic().set("code", "4711", TTL);
        }

        assertEquals("Zoë", client.get("name").text());
        assertTrue(client.atomic().get("code").found());
    }

    @Test
    void shouldAllowCallsWhenTheWindowIsSkipped() {
        final RateLimiter calls = client.atomic().rateLimiter("calls", 1, TTL);
        assertTrue(calls.tryAcquire("ada").allowed());
        assertFalse(calls.tryAcquire("ada").allowed());

        cluster.advanceTime(TTL.plusMinutes(1));

        assertTrue(calls.tryAcquire("ada").allowed());
    }

    @Test
    void shouldLoseALeaseWhenItsTtlIsSkipped() throws Exception {
        final Lease lease = client.atomic().acquire("job", TTL, Duration.ZERO).orElseThrow();

        cluster.advanceTime(TTL.plusMinutes(1));

        assertFalse(lease.isHeld());
        lease.lost().get(30, TimeUnit.SECONDS);
        assertTrue(client.atomic().acquire("job", TTL, Duration.ZERO).isPresent());
    }

    @Test
    void shouldRefuseWhenTheTimeCannotMoveThere() {
        assertThrows(IllegalArgumentException.class, () -> cluster.advanceTime(TTL.negated()));
        assertThrows(IllegalArgumentException.class, () -> cluster.advanceTime(Duration.ofDays(10_001)));
        try (EmbeddedCluster own = EmbeddedCluster.builder().env(new FakeEnv()).start()) {
            assertThrows(IllegalStateException.class, () -> own.advanceTime(TTL));
        }
    }
}
