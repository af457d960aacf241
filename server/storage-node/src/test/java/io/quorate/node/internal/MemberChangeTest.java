package io.quorate.node.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MemberChangeTest {

    private static final NodeDescriptor A = NodeDescriptor.of("a:1");
    private static final NodeDescriptor B = NodeDescriptor.of("b:1");
    private static final NodeDescriptor C = NodeDescriptor.of("c:1");
    private static final NodeDescriptor D = NodeDescriptor.of("d:1");
    private static final RingState FIRST =
            NodeConfig.of("a:1", List.of(A, B, C)).ringState(0).reportedBy(null);

    private final RingState changing = MemberChange.begin(FIRST, List.of(B, C, D), 1);
    private final Map<String, RingState> served = new TreeMap<>();

    @Test
    void shouldKeepOldMembersUntilTheChangeEnds() {
        assertEquals(2, changing.epoch());
        assertEquals(FIRST.nodes(), changing.former());

        final RingState last = MemberChange.finish(changing, 2);
        assertEquals(3, last.epoch());
        assertEquals(List.of(B, C, D), last.nodes());
        assertEquals(List.of(), last.former());

        final RingState undone = MemberChange.undo(changing, 2);
        assertEquals(3, undone.epoch());
        assertEquals(FIRST.nodes(), undone.nodes());
        assertEquals(FIRST.fingerprintText(), undone.fingerprintText());
    }

    @Test
    void shouldRefuseASecondChangeWhenOneIsUnderWay() {
        assertThrows(IllegalArgumentException.class, () -> MemberChange.begin(changing, List.of(A), 1));
        assertThrows(IllegalArgumentException.class, () -> MemberChange.finish(FIRST, 1));
        assertThrows(IllegalArgumentException.class, () -> MemberChange.undo(FIRST, 1));
    }

    @Test
    void shouldRefuseWhenMoreMembersChangeThanAnOperationCanAsk() {
        final List<NodeDescriptor> many = new ArrayList<>(FIRST.nodes());
        for (int i = 0; i < 6; i++) {
            many.add(NodeDescriptor.of("new-" + i + ":1"));
        }

        assertThrows(IllegalArgumentException.class, () -> MemberChange.begin(FIRST, many, 1));
        assertThrows(IllegalArgumentException.class, () -> MemberChange.begin(FIRST, List.of(), 1));
    }

    @Test
    void shouldTakeNewMembersOneAfterTheOtherSoThatGetsFindAQuorumWithData() {
        final NodeDescriptor e = NodeDescriptor.of("e:1");

        assertEquals(List.of(A, B, C, D), MemberChange.step(FIRST, List.of(A, B, C, D, e)));
        assertEquals(List.of(B, D), MemberChange.step(FIRST, List.of(B, D, e)));
        assertThrows(IllegalArgumentException.class, () -> MemberChange.begin(FIRST, List.of(A, B, C, D, e), 1));
    }

    @Test
    void shouldRefuseWhenTooFewMembersForAQuorumWouldBeLeft() {
        final IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> MemberChange.begin(FIRST, List.of(A), 1));

        assertTrue(refusal.getMessage().contains("it takes 2 to read and write"), refusal.getMessage());
    }

    @Test
    void shouldWaitUntilEveryMemberHasItsKeysAndKnowsTheOthers() {
        serve(A, 2, 0, "");
        serve(B, 2, 2, "", B, C, D);
        serve(C, 2, 2, "", B, C, D);
        assertEquals(List.of("d:1 does not answer"), waitsFor(false));

        serve(D, 2, 0, "has pulled 5 %", B, C, D);
        assertEquals(List.of("d:1 has pulled 5 %"), waitsFor(false));

        serve(D, 2, 2, "", C, D);
        assertEquals(List.of("b:1 is not known to d:1 yet"), waitsFor(false));

        serve(D, 2, 2, "", B, C, D);
        assertEquals(List.of(), waitsFor(false));
    }

    @Test
    void shouldWaitForAMemberThatLeavesUnlessItIsStopped() {
        serve(B, 2, 2, "", B, C, D);
        serve(C, 2, 2, "", B, C, D);
        serve(D, 2, 2, "", B, C, D);
        assertEquals(List.of("a:1 does not answer"), waitsFor(false));
        assertEquals(List.of(), waitsFor(true));

        serve(A, 1, 1, "", A);
        assertEquals(List.of("a:1 has not taken over epoch 2 yet"), waitsFor(true));
    }

    private List<String> waitsFor(final boolean leavingAreStopped) {
        return MemberChange.waitsFor(changing, served, leavingAreStopped);
    }

    private void serve(
            final NodeDescriptor node,
            final long epoch,
            final long completeEpoch,
            final String progress,
            final NodeDescriptor... known) {
        final List<StoreRecord> stores = new ArrayList<>();
        for (final NodeDescriptor member : known) {
            stores.add(new StoreRecord(member.name(), member.name().charAt(0), 1, 1, 1, 1));
        }
        final RingState ring = epoch == 1 ? FIRST : changing;
        served.put(
                node.name(),
                ring.reportedBy(node.name())
                        .withRoster(new Roster(1, Standing.VOTES, progress, completeEpoch, stores)));
    }

    @Test
    void shouldTellWhatChanges() {
        assertEquals("adds d:1, removes a:1", MemberChange.describe(List.of(A, B, C), List.of(B, C, D)));
        assertEquals(
                "changes the weight of a:1 from 1 to 2", MemberChange.describe(List.of(A), List.of(A.withWeight(2))));
        assertEquals("changes nothing", MemberChange.describe(List.of(A), List.of(A)));
    }
}
