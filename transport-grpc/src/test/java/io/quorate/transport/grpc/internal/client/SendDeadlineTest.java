package io.quorate.transport.grpc.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SendDeadlineTest {
    @Test
    void shouldEndAtItsDeadlineWhenThatIsFinal() {
        assertEquals(100, new SendDeadline(100, 0, 0).endNs(99));
        assertEquals(100, new SendDeadline(100, 0, 0).finalNs());
    }

    @Test
    void shouldGiveWayWhenTheNodeWasHeard() {
        final SendDeadline deadline = new SendDeadline(100, 50, 1_000);
        assertEquals(100, deadline.endNs(0), "silent from the beginning");
        assertEquals(100, deadline.endNs(50));
        assertEquals(140, deadline.endNs(90));
        assertEquals(999, deadline.endNs(949));
        assertEquals(1_000, deadline.endNs(990));
        assertEquals(1_000, deadline.finalNs());
    }

    @Test
    void shouldCompareInstantsByDifference() {
        final SendDeadline deadline = new SendDeadline(Long.MAX_VALUE - 10, 50, Long.MIN_VALUE + 1_000);
        assertEquals(Long.MIN_VALUE + 29, deadline.endNs(Long.MAX_VALUE - 20));
        assertEquals(Long.MIN_VALUE + 1_000, deadline.endNs(Long.MIN_VALUE + 990));
    }
}
