package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.RingConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NodeWarmupTest {

    /** Ten rounds of all bursts. */
    private static final int REQUESTS = 430;

    @Test
    void shouldHaveEveryRequestAnsweredOverBothTransports() throws Exception {
        assertEquals(
                new NodeWarmup.Answered(REQUESTS, REQUESTS),
                NodeWarmup.run(RingConfig.DEFAULT, Duration.ofSeconds(60), REQUESTS));
    }

    @Test
    void shouldEndWhenItsTimeIsOver() throws Exception {
        assertEquals(
                0,
                NodeWarmup.run(RingConfig.DEFAULT, Duration.ofNanos(1), Integer.MAX_VALUE)
                        .grpc());
    }

    @Test
    void shouldNameTheLimitsWhenTheTimeIsOutOfRange() {
        for (final Duration wrong : new Duration[] {Duration.ofSeconds(-1), Duration.ofMinutes(2)}) {
            final String message = assertThrows(
                            IllegalArgumentException.class,
                            () -> NodeServer.builder().warmup(wrong).start())
                    .getMessage();
            assertTrue(message.contains("must be 0s, for none, to 60s"), message);
        }
    }
}
