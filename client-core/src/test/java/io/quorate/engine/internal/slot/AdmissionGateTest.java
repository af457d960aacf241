package io.quorate.engine.internal.slot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.time.SystemEnv;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class AdmissionGateTest {

    @Test
    void shouldAdmitAsManyOperationsAsTheLimitAndNoMore() {
        final AdmissionGate gate = new AdmissionGate(2, 100, new SystemEnv("not started"));
        assertTrue(gate.enter(1));
        assertTrue(gate.enter(1));
        assertFalse(gate.enter(1));
        assertEquals(2, gate.operations());
        gate.leave(1);
        assertTrue(gate.enter(1));
    }

    @Test
    void shouldAdmitAsManyBytesAsTheLimitAndNoMore() {
        final AdmissionGate gate = new AdmissionGate(10, 100, new SystemEnv("not started"));
        assertTrue(gate.enter(60));
        assertFalse(gate.enter(41));
        assertEquals(60, gate.bytes());
        assertEquals(1, gate.operations());
        assertTrue(gate.enter(40));
        assertEquals(100, gate.bytes());
    }

    @Test
    void shouldNameTheLimitThatWasHitWhenTheCountsHaveFallenSince() {
        final AdmissionGate gate = new AdmissionGate(2, 100, new SystemEnv("not started"));
        gate.enter(33);
        assertFalse(gate.enter(70));
        gate.leave(33);
        assertEquals(
                "the client is full: keys and values in flight would have 103 bytes, above the limit of"
                        + " maxInFlightBytes=100; slow down, or raise the limit",
                gate.refusal(null, true).getMessage());

        gate.enter(1);
        gate.enter(1);
        assertFalse(gate.enter(1));
        gate.leave(1);
        assertTrue(gate.refusal(null, true).getMessage().contains("have reached the limit of maxInFlight=2;"));
    }

    @Test
    void shouldNameNoLimitWhenACallerWasOnlyLate() {
        final AdmissionGate gate = new AdmissionGate(1, 100, new SystemEnv("not started"));
        assertFalse(gate.enter(101));
        final WaitingCaller caller = new WaitingCaller();

        final String message =
                gate.retry(caller, 1, 0, leftNs -> gate.refusal(caller, true).getMessage());

        assertTrue(message.contains("its timeout had passed") && !message.contains("maxInFlight"), message);
        assertEquals(0, gate.operations());
    }

    /** A positive number enters with so many bytes, 0 lets the oldest leave. */
    @Property
    void shouldCountWhatIsThereWhateverEntersAndLeaves(
            @ForAll @Size(max = 60) final List<@IntRange(max = 40) Integer> steps) {
        final AdmissionGate gate = new AdmissionGate(5, 100, new SystemEnv("not started"));
        final Deque<Integer> inside = new ArrayDeque<>();
        int bytes = 0;
        for (final int step : steps) {
            if (step > 0) {
                final boolean fits = inside.size() < 5 && bytes + step <= 100;
                assertEquals(fits, gate.enter(step));
                if (fits) {
                    inside.add(step);
                    bytes += step;
                }
            } else if (!inside.isEmpty()) {
                final int left = inside.remove();
                gate.leave(left);
                bytes -= left;
            }
            assertEquals(inside.size(), gate.operations());
            assertEquals(bytes, gate.bytes());
        }
    }
}
