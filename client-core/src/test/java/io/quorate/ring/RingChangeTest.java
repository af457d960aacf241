package io.quorate.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AllocationMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RingChangeTest {

    private static final RingConfig CONFIG = RingConfig.DEFAULT;
    private static final int KEYS = 20_000;
    private static final long STEP = 0x9E3779B97F4A7C15L;

    @Test
    @Tag("slow")
    void shouldPlaceEachKeyWhereBothRingsPlaceIt() {
        final List<NodeDescriptor> five = members("a", "b", "c", "d", "e");
        assertBothPlacements(five, members("a", "b", "c", "d", "e", "f"));
        assertBothPlacements(five, members("a", "b", "d", "e"));
        assertBothPlacements(five, members("a", "b", "x", "d", "e"));
        assertBothPlacements(members("a"), members("a", "b"));
        assertBothPlacements(members("a", "b"), members("a", "b", "c"));
        assertBothPlacements(members("a", "b", "c"), members("a", "b"));
        final List<NodeDescriptor> heavier = new ArrayList<>(five);
        heavier.set(1, five.get(1).withWeight(3));
        assertBothPlacements(five, heavier);
        final List<NodeDescriptor> zoned = new ArrayList<>(members("a", "b", "c", "d", "e", "f"));
        zoned.replaceAll(node -> node.withZone(node.name().compareTo("c") < 0 ? "x" : "y"));
        assertBothPlacements(zoned, zoned.subList(0, 5));
        assertBothPlacements(zoned.subList(1, 6), zoned);
        for (final String zone : List.of("x", "y", "z", "")) {
            final List<NodeDescriptor> moved = new ArrayList<>(zoned);
            moved.set(3, zoned.get(3).withZone(zone));
            assertBothPlacements(zoned, moved);
        }
    }

    /** Changing one member changes at most one replica of a key, so that a joint quorum asks one replica more. */
    private static void assertBothPlacements(final List<NodeDescriptor> before, final List<NodeDescriptor> after) {
        final RingSnapshot former = RingSnapshot.build(before, CONFIG, 1);
        final RingSnapshot present = RingSnapshot.build(after, CONFIG, 2);
        final RingSnapshot changing = RingSnapshot.of(stateOf(2, after, before), CONFIG);
        assertEquals(present.replicaCount(), changing.replicaCount());
        assertEquals(former.replicaCount(), changing.formerReplicaCount());
        long hash = 0;
        for (int key = 0; key < KEYS; key++) {
            hash += STEP;
            final int slot = changing.slotOf(hash);
            final int count = changing.replicaCount(slot);
            final TreeSet<String> formerNames = new TreeSet<>();
            final List<String> presentNames = new ArrayList<>();
            final TreeSet<String> all = new TreeSet<>();
            for (int i = 0; i < count; i++) {
                final String name = changing.node(changing.replica(slot, i)).name();
                assertTrue(all.add(name), "twice: " + name);
                if (i < changing.replicaCount()) {
                    presentNames.add(name);
                }
                if ((changing.formerReplicas(slot) & 1 << i) != 0) {
                    formerNames.add(name);
                }
            }
            assertEquals(namesOf(present, hash), presentNames);
            assertEquals(new TreeSet<>(namesOf(former, hash)), formerNames);
            assertTrue(count <= Math.max(present.replicaCount(), former.replicaCount()) + 1, "replicas: " + all);
            assertThrows(IndexOutOfBoundsException.class, () -> changing.node(changing.replica(slot, count)));
        }
    }

    private static List<String> namesOf(final RingSnapshot ring, final long hash) {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < ring.replicaCount(); i++) {
            names.add(ring.node(ring.replica(ring.slotOf(hash), i)).name());
        }
        return names;
    }

    @Test
    void shouldTellAChangeFromARingWithoutOne() {
        final RingState changing = stateOf(2, members("a", "b"), members("a"));
        final RingState done = stateOf(2, members("a", "b"), List.of());
        final RingSnapshot ring = RingSnapshot.of(changing, CONFIG);
        assertTrue(ring.hasMembersOf(changing));
        assertFalse(ring.hasMembersOf(done));
        assertFalse(ring.hasMembersOf(stateOf(2, members("a", "b"), members("b"))));
        assertFalse(RingSnapshot.of(done, CONFIG).hasMembersOf(changing));
        assertEquals(0, RingSnapshot.of(done, CONFIG).formerReplicas(0));
        assertNotEquals(changing.fingerprintWith(CONFIG, false), done.fingerprintWith(CONFIG, false));
        assertEquals(RingFingerprint.of(CONFIG, members("b", "a"), false), done.fingerprintWith(CONFIG, false));
    }

    @Test
    void shouldRefuseAChangeThatGivesAKeyTooManyReplicas() {
        final String[] eight = {"a", "b", "c", "d", "e", "f", "g", "h"};
        final RingState state = stateOf(2, members(eight), members(Arrays.copyOf(eight, 7)));
        assertTrue(assertThrows(
                        IllegalArgumentException.class, () -> RingSnapshot.of(state, CONFIG.withReplicationFactor(7)))
                .getMessage()
                .contains("use a replication factor of at most 6"));
        assertEquals(6, RingSnapshot.of(state, CONFIG.withReplicationFactor(6)).replicaCount());
    }

    @Test
    void shouldAllocateNothingInLookups() {
        final RingSnapshot ring =
                RingSnapshot.of(stateOf(2, members("a", "b", "c", "d"), members("a", "b", "c")), CONFIG);
        assertEquals(0, AllocationMeter.bytesPerThousandCalls(i -> {
            final int slot = ring.slotOf(i * STEP);
            return (long) ring.replica(slot, ring.replicaCount(slot) - 1) + ring.formerReplicas(slot);
        }));
    }

    private static RingState stateOf(
            final long epoch, final List<NodeDescriptor> members, final List<NodeDescriptor> former) {
        return new RingState(
                false,
                epoch,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                former,
                null,
                0,
                null);
    }

    private static List<NodeDescriptor> members(final String... names) {
        return Arrays.stream(names).map(name -> NodeDescriptor.of(name + ":1")).toList();
    }
}
