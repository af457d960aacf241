package io.quorate.node.internal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightTest {
    @Test
    void shouldWaitForAllEarlierWorkAndNoLaterWhenGroupsEndInAnyOrder() {
        final InFlight work = new InFlight();
        final List<Integer> ended = new ArrayList<>();
        work.afterCurrent(() -> ended.add(0));
        final InFlight.Group first = work.enter();
        work.afterCurrent(() -> ended.add(1));
        final InFlight.Group second = work.enter();
        work.afterCurrent(() -> ended.add(2));
        work.enter();

        second.leave();
        first.extend();
        first.leave();
        assertEquals(List.of(0), ended);

        first.leave();
        assertEquals(List.of(0, 1, 2), ended);
    }
}
