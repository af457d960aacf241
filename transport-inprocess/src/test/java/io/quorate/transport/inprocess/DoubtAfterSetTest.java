package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.testkit.internal.Poll;
import org.junit.jupiter.api.Test;

/** A step that has lost to a set is repeated only with proof that no replica has stored it. */
final class DoubtAfterSetTest {

    @Test
    void shouldApplyOnceWhenEachReplicaGetsTheStepOnce() {
        assertEquals(101, incrementAfterSet(FaultPlan.NONE));
    }

    @Test
    void shouldStayInDoubtWhenAReplyMayBeThatOfADuplicate() {
        assertThrows(InDoubtException.class, () -> incrementAfterSet(FaultPlan.NONE.withDuplicate(1)));
    }

    private static long incrementAfterSet(final FaultPlan faults) {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient one = cluster.client();
                QuorateClient other = cluster.client()) {
            other.atomic().get("count");
            one.atomic().increment("count", 1);
            // A set in the same millisecond may have a lower ballot, and then takes another path.
            final long nowMs = System.currentTimeMillis();
            Poll.until("the clock has moved", () -> System.currentTimeMillis() > nowMs);
            other.atomic().set("count", "100");
            cluster.node(0).faults().requests(faults);
            return one.atomic().increment("count", 1).value().number();
        }
    }
}
