package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.Standing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator changes the list of members by hand. Each letter of a list is a member. */
class ChangedPeersTest extends SyncedNodes {
    private static final int KEYS = 200;

    private final Map<String, Disk> folders = new HashMap<>();

    @ParameterizedTest
    @CsvSource({
        "abc, 3, 16, abd, 3, 16",
        "abc, 3, 16, abcd, 3, 16",
        "abcd, 3, 16, abcde, 3, 16",
        "abc, 3, 16, ab, 3, 16",
        "ab, 3, 16, ac, 3, 16",
        "a, 3, 16, ab, 3, 16",
        "abc, 3, 16, abc, 3, 4",
        "abc, 3, 16, abc, 5, 16",
        "abcde, 3, 16, abcde, 3, 16"
    })
    void shouldFindEveryKeyWhenTheChangeHidesNothing(
            final String from, final int n, final int vnodes, final String to, final int nextN, final int nextVnodes) {
        found(from, n, vnodes);
        placement = new RingConfig(placement.hash(), nextVnodes, nextN);
        change(to);

        assertEveryQuorumHasEveryKey();
    }

    @ParameterizedTest
    @CsvSource({
        "abcde, 3, 16, abc, 3, 16",
        "abcd, 3, 16, abc, 3, 16",
        "abc, 3, 16, abcde, 3, 16",
        "abc, 3, 16, ade, 3, 16",
        "abc, 3, 16, a, 3, 16",
        "abcd, 3, 16, abce, 3, 16",
        "abc, 3, 16, abc, 1, 16",
        "abc, 1, 16, abc, 3, 16",
        "abc, 1, 16, abcd, 1, 16",
        "abcde, 3, 16, abcde, 5, 16",
        "abcde, 3, 16, abcde, 3, 4"
    })
    void shouldRefuseAndGoBackWhenTheChangeCouldHideKeys(
            final String from, final int n, final int vnodes, final String to, final int nextN, final int nextVnodes) {
        found(from, n, vnodes);
        final RingConfig before = placement;
        placement = new RingConfig(placement.hash(), nextVnodes, nextN);
        assertRefused(to);

        placement = before;
        epoch = 1;
        startList(from);
        assertEveryQuorumHasEveryKey();
    }

    @Test
    void shouldPermitOnlyTheNamedEpochWhenHiddenKeysAreAccepted() {
        found("abcde", 3, 16);
        uncheckedEpoch = 2;
        change("abcd");
        assertEquals(Standing.VOTES, node(0).standing());

        assertRefused("abc");
    }

    @Test
    void shouldFindEveryKeyWhenAllMembersAreReplacedOneByOne() {
        found("abc", 3, 16);
        List.of("abd", "ade", "def").forEach(this::change);

        assertEveryQuorumHasEveryKey();
    }

    @Test
    void shouldRefuseASecondStepWhenTheFirstHasLeftSingleCopies() {
        found("abc", 3, 16);
        change("ab");

        assertRefused("ad");
    }

    @Test
    void shouldRefuseASecondStepWhenTheNewMemberOfTheFirstHasNeverRun() {
        found("abc", 3, 16);
        epoch++;
        use("abd");
        startAgain(0);
        startAgain(1);
        settle();

        assertRefused("ad");
    }

    @Test
    void shouldRefuseToReplaceAMemberWhenItMayHaveTheOnlyCopies() {
        found("abc", 3, 16);
        start(0, disks[0], OPTIONS.withWriteQuorum(1));

        assertRefused("abd");
    }

    @Test
    void shouldRefuseAListWhenItDropsTheWeightsOfTheRingBefore() {
        found("abcd", 3, 16);
        members = new ArrayList<>(members);
        members.set(1, members.get(1).withWeight(8));
        uncheckedEpoch = 2;
        epoch = 2;
        IntStream.range(0, 4).forEach(this::startAgain);
        settle();

        assertRefused("abcd");
    }

    @Test
    void shouldCatchUpWhenAMemberReturnsAfterItWasLeftOut() {
        found("abc", 3, 16);
        change("abd");
        store(0, "while it was away", 1);
        store(2, "while it was away", 1);
        change("abc");

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(KEYS + 1, keyCount(2));
    }

    @Test
    void shouldWaitWhenAnEmptyNodeHasAListThatHidesTheKeysOfRunningMembers() {
        found("abcde", 3, 16);
        epoch++;
        members = members.subList(0, 3);
        start(0, OPTIONS);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        assertTrue(advice.stream().anyMatch(text -> text.endsWith("--accept-hidden-keys=2")), advice::toString);

        uncheckedEpoch = 2;
        start(0, OPTIONS);
        settle();
        assertEquals(Standing.VOTES, node(0).standing());
    }

    @Test
    void shouldKeepEveryKeyWhenNodesInMemoryReplaceAMemberInARollingRestart() {
        found("abc", 3, 16);
        epoch++;
        members = List.of(members.get(0), members.get(1), NodeDescriptor.of("d:1"));
        for (final int number : new int[] {2, 0, 1}) {
            start(number, OPTIONS);
            settle();
        }

        assertEveryQuorumHasEveryKey();
    }

    /** Each key is on a bare majority of its replicas. */
    private void found(final String list, final int replicationFactor, final int vnodes) {
        placement = new RingConfig(placement.hash(), vnodes, replicationFactor);
        startList(list);
        final RingSnapshot ring = RingSnapshot.build(members, placement, epoch);
        for (int key = 0; key < KEYS; key++) {
            for (int copy = 0; copy <= ring.replicaCount() / 2; copy++) {
                store(ring.replica(slotOf(ring, key), (key + copy) % ring.replicaCount()), "key-" + key, key + 1);
            }
        }
    }

    private void change(final String list) {
        epoch++;
        startList(list);
    }

    private void use(final String list) {
        Arrays.fill(nodes, null);
        members = list.chars()
                .mapToObj(letter -> NodeDescriptor.of((char) letter + ":1"))
                .toList();
        for (int number = 0; number < members.size(); number++) {
            disks[number] =
                    folders.computeIfAbsent(members.get(number).name(), name -> new Disk(new MemoryEngine(env)));
        }
    }

    private void startList(final String list) {
        use(list);
        IntStream.range(0, members.size()).forEach(this::startAgain);
        settle();
    }

    /** Shorter than the wait for the first comparison, which would mend what a change has hidden. */
    private void settle() {
        run(8 * SECOND_NS);
    }

    private void assertRefused(final String list) {
        final String served = disks[0].recall(ServedEpoch.FACT);
        epoch++;
        use(list);
        final String refusal =
                assertThrows(IllegalArgumentException.class, () -> restart(0)).getMessage();

        assertTrue(String.valueOf(refusal).endsWith("--accept-hidden-keys=" + epoch), refusal);
        assertEquals(served, disks[0].recall(ServedEpoch.FACT));
    }

    private void assertEveryQuorumHasEveryKey() {
        IntStream.range(0, members.size())
                .forEach(number -> assertEquals(
                        Standing.VOTES, node(number).standing(), roster(number).progress()));
        final RingSnapshot ring = RingSnapshot.build(members, placement, epoch);
        for (int key = 0; key < KEYS; key++) {
            final List<PeerEntry> asked = List.of(new PeerEntry(bytes("key-" + key), false, 0, 0, new byte[0]));
            final List<PeerEntry> copies = new ArrayList<>();
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                node(ring.replica(slotOf(ring, key), rank)).store().lookUp(asked, copies);
            }
            assertFalse(ring.replicaCount() - copies.size() > ring.replicaCount() / 2, "a majority lacks key-" + key);
        }
    }

    private static int slotOf(final RingSnapshot ring, final int key) {
        final byte[] name = bytes("key-" + key);
        return ring.slotOf(ring.hash(name, 0, name.length));
    }
}
