package io.quorate.node.internal.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.RingPlace;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PullPlanTest {
    private static final int KEYS = 5_000;

    @Test
    void shouldFindExactlyTheKeysThatTwoMembersShare() {
        for (final int members : new int[] {2, 3, 4, 9}) {
            final RingSnapshot ring = ring(members);
            final PullPlan plan = PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(0, 0));
            for (int other = 1; other < members; other++) {
                final List<Range> ranges = plan.sharedWith("node-" + other + ":1");
                for (int i = 0; i < KEYS; i++) {
                    final byte[] key = ("key-" + i).getBytes(StandardCharsets.US_ASCII);
                    final long hash = ring.hash(key, 0, key.length);
                    final byte[] place = RingPlace.of(hash, key, key.length);

                    assertEquals(
                            holds(ring, hash, 0) && holds(ring, hash, other) ? 1 : 0,
                            covers(ranges, place),
                            "key-" + i);
                }
            }
        }
    }

    @Test
    void shouldKnowHowMuchOfARangeIsLeft() {
        final byte[] middle = RingPlace.of(1L << 63);
        final Range all = new Range(RingPlace.of(0), new byte[0]);
        final Range first = new Range(RingPlace.of(0), middle);

        assertEquals(0x1.0p64, all.tokenCount());
        assertEquals(0x1.0p63, first.tokenCount());
        assertEquals(
                List.of(0L, 1L << 63),
                all.halves().stream().map(Range::firstToken).toList());
        assertEquals(
                List.of(Long.MAX_VALUE, -1L),
                all.halves().stream().map(Range::lastToken).toList());
        assertEquals(1, Range.of(-1, -1).halves().size());
    }

    @Test
    void shouldNeedEnoughReplicasToMeetEachAcknowledgedWrite() {
        final RingSnapshot ring = ring(3);

        assertFalse(
                PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(2, 0)).isCoveredBy(Set.of("node-1:1")));
        assertTrue(PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(2, 0))
                .isCoveredBy(Set.of("node-1:1", "node-2:1")));
        assertTrue(PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(3, 0))
                .isCoveredBy(Set.of("node-1:1", "node-2:1")));
    }

    @Test
    void shouldNeedHalfOfTheReplicasWhenClientsReadFromFewer() {
        final RingSnapshot ring = ring(3);

        assertFalse(
                PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(1, 0)).isCoveredBy(Set.of("node-1:1")));
        assertTrue(PullPlan.forAllKeys(ring, "node-0:1", new ClientQuorums(1, 0))
                .isCoveredBy(Set.of("node-1:1", "node-2:1")));
        assertTrue(PullPlan.forAllKeys(ring(2), "node-0:1", new ClientQuorums(1, 0))
                .isCoveredBy(Set.of("node-1:1")));
    }

    @Test
    void shouldSuspectAHiddenStoreUntilAReplicaHasSpokenThatMustHaveMetIt() {
        final PullPlan plan = PullPlan.forAllKeys(ring(3), "node-0:1", new ClientQuorums(0, 0));

        assertTrue(plan.couldHideLaterStore(Set.of("node-1:1", "node-2:1")));
        assertFalse(plan.couldHideLaterStore(Set.of("node-1:1")));
    }

    @Test
    void shouldFindExactlyTheKeysThatAChangeGives() {
        for (final int[] change : new int[][] {{5, 4}, {4, 5}, {3, 4}, {2, 3}}) {
            final RingSnapshot former = ring(change[0]);
            final RingSnapshot present = ring(change[1]);
            final RingSnapshot ring = RingSnapshot.of(
                    new RingState(
                            false,
                            1,
                            null,
                            present.nodes().stream()
                                    .map(node -> new RingMember(node, true))
                                    .toList(),
                            former.nodes(),
                            null,
                            0,
                            null),
                    present.config());
            for (int self = 0; self < change[1]; self++) {
                final PullPlan plan = PullPlan.forNewKeys(ring, "node-" + self + ":1", new ClientQuorums(0, 0));
                for (int other = 0; other < change[0]; other++) {
                    final List<Range> ranges = plan.sharedWith("node-" + other + ":1");
                    for (int i = 0; i < KEYS; i++) {
                        final byte[] key = ("key-" + i).getBytes(StandardCharsets.US_ASCII);
                        final long hash = ring.hash(key, 0, key.length);
                        final boolean gives = holds(present, hash, self)
                                && (self >= change[0] || !holds(former, hash, self))
                                && holds(former, hash, other);

                        assertEquals(gives ? 1 : 0, covers(ranges, RingPlace.of(hash, key, key.length)), "key-" + i);
                    }
                }
            }
        }
    }

    private static long covers(final List<Range> ranges, final byte[] place) {
        return ranges.stream()
                .filter(range -> Arrays.compareUnsigned(range.start(), place) <= 0
                        && (range.end().length == 0 || Arrays.compareUnsigned(place, range.end()) < 0))
                .count();
    }

    private static boolean holds(final RingSnapshot ring, final long hash, final int node) {
        final int slot = ring.slotOf(hash);
        for (int i = 0; i < ring.replicaCount(); i++) {
            if (ring.replica(slot, i) == node) {
                return true;
            }
        }
        return false;
    }

    private static RingSnapshot ring(final int members) {
        final List<NodeDescriptor> nodes = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            nodes.add(NodeDescriptor.of("node-" + i + ":1"));
        }
        return RingSnapshot.build(nodes, new RingConfig(KeyHash.XXH3_64, 16, 3), 1);
    }
}
