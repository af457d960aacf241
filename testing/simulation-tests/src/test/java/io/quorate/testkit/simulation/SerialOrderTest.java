package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.SerialOrder.ABSENT;
import static io.quorate.testkit.simulation.SerialOrder.NEVER;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.simulation.SerialOrder.Call;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SerialOrderTest {
    private static final Map<String, String> NOTHING = Map.of();
    private static final Map<String, String> BOTH = Map.of("a", "1", "b", "2");

    @Test
    void shouldAcceptEitherOrderWhenCallsOverlap() {
        assertTrue(SerialOrder.exists(List.of(
                new Call(0, 9, NOTHING, BOTH),
                new Call(1, 2, Map.of("a", ABSENT), NOTHING),
                new Call(3, 4, BOTH, NOTHING))));
    }

    @Test
    void shouldRefuseItWhenAReadIsStaleOrSeesHalfOfAWrite() {
        assertFalse(SerialOrder.exists(
                List.of(new Call(0, 1, NOTHING, BOTH), new Call(2, 3, Map.of("a", ABSENT), NOTHING))));
        assertFalse(SerialOrder.exists(
                List.of(new Call(0, 9, NOTHING, BOTH), new Call(1, 2, Map.of("a", "1", "b", ABSENT), NOTHING))));
    }

    @Test
    void shouldRefuseItWhenEachOfTwoWritesWhatTheOtherHasRead() {
        assertFalse(SerialOrder.exists(List.of(
                new Call(0, 9, Map.of("a", ABSENT), Map.of("b", "1")),
                new Call(0, 9, Map.of("b", ABSENT), Map.of("a", "2")))));
    }

    @Test
    void shouldLetACallApplyOnceOrNeverWhenItIsInDoubt() {
        final Call open = new Call(0, NEVER, NOTHING, BOTH);
        final Call seen = new Call(3, 4, BOTH, NOTHING);

        assertTrue(SerialOrder.exists(List.of(open, new Call(1, 2, Map.of("a", ABSENT), NOTHING))));
        assertTrue(SerialOrder.exists(List.of(open, new Call(1, 2, Map.of("a", ABSENT), NOTHING), seen)));
        assertFalse(SerialOrder.exists(
                List.of(open, seen, new Call(5, 6, NOTHING, Map.of("a", "3")), new Call(7, 8, BOTH, NOTHING))));
    }
}
