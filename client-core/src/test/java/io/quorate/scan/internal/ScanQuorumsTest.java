package io.quorate.scan.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.FakeMembers;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every key has three replicas. */
class ScanQuorumsTest {

    @ParameterizedTest
    @CsvSource({
        // R, W, consistency, readers, holders of a plain version, whether gets may miss a write
        "2, 2, QUORUM, 2, 2, false",
        "1, 3, QUORUM, 3, 3, false",
        "3, 1, QUORUM, 3, 3, false",
        "1, 3, EVENTUAL, 1, 1, false",
        "1, 2, EVENTUAL, 2, 1, true",
        "1, 1, EVENTUAL, 3, 1, true"
    })
    void shouldMeetEveryWriteAndConfirmAsAGetWhenKeysArePlain(
            final int r,
            final int w,
            final Consistency consistency,
            final int readers,
            final int holders,
            final boolean mayGetsMiss) {
        try (FakeMembers members = new FakeMembers(3)) {
            final ScanQuorums quorums = quorumsOf(members.topology(), r, w, consistency, PageTerms.PLAIN);

            assertEquals(readers, quorums.readers());
            assertEquals(mayGetsMiss, quorums.mayGetsMiss());
            assertTrue(quorums.confirm(0, (1 << holders) - 1, false));
            assertFalse(quorums.confirm(0, (1 << (holders - 1)) - 1, false));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "1, 1"})
    void shouldNeedAMajorityWhateverTheQuorumsWhenKeysAreAtomic(final int r, final int w) {
        try (FakeMembers members = new FakeMembers(3)) {
            final ScanQuorums quorums = quorumsOf(members.topology(), r, w, Consistency.EVENTUAL, PageTerms.ATOMIC);

            assertEquals(2, quorums.readers());
            assertTrue(quorums.confirm(0, 0b101, true));
            assertFalse(quorums.confirm(0, 0b100, true));
        }
    }

    @Test
    void shouldMeetTheWritesOfOtherClientsWhenTheClusterDeclaresALowerWriteQuorum() {
        try (FakeMembers members = new FakeMembers(3, 1)) {
            final ScanQuorums quorums = usualQuorumsOf(members.topology());

            assertEquals(3, quorums.readers());
            assertTrue(quorums.mayGetsMiss());
        }
    }

    @Test
    void shouldNeedHoldersInBothPlacementsWhenAKeyMoves() {
        try (FakeMembers members = new FakeMembers(4)) {
            final Topology topology = members.topologyWhileTheLastJoins();
            final RingSnapshot ring = topology.ring();
            final int slot = IntStream.range(0, ring.tokenCount())
                    .filter(each -> ring.replicaCount(each) == 4)
                    .findFirst()
                    .orElseThrow();
            final int leaves = 0b1000;
            final int joins = 0b0111 & ~ring.formerReplicas(slot);
            final int stays = Integer.lowestOneBit(ring.formerReplicas(slot));
            final ScanQuorums quorums = usualQuorumsOf(topology);

            assertFalse(quorums.confirm(slot, stays | joins, false));
            assertFalse(quorums.confirm(slot, stays | leaves, false));
            assertTrue(quorums.confirm(slot, stays | joins | leaves, false));
        }
    }

    @Test
    void shouldCoverTheWholeSpanWhenOneMemberIsMissing() {
        try (FakeMembers members = new FakeMembers(5)) {
            final ScanQuorums quorums = usualQuorumsOf(members.topology());

            assertEquals(
                    OptionalLong.of(PageTerms.LAST_TOKEN),
                    quorums.coveredUpTo(0, PageTerms.LAST_TOKEN, member -> member != 0));
            assertEquals(OptionalLong.of(9), quorums.coveredUpTo(0, 9, member -> member != 0));
        }
    }

    @Test
    void shouldEndBeforeTheFirstTokenWithoutAQuorumWhenTwoMembersAreMissing() {
        try (FakeMembers members = new FakeMembers(5)) {
            final RingSnapshot ring = members.topology().ring();
            final ScanQuorums quorums = usualQuorumsOf(members.topology());
            final IntPredicate hasAnswered = member -> ring.rankOf(0, member) >= 0;
            final int lacking = IntStream.range(0, ring.tokenCount())
                    .filter(slot -> IntStream.range(0, 3)
                                    .map(rank -> ring.replica(slot, rank))
                                    .filter(hasAnswered)
                                    .count()
                            < 2)
                    .findFirst()
                    .orElseThrow();
            final long end = ring.token(lacking - 1);

            assertEquals(OptionalLong.of(end), quorums.coveredUpTo(0, PageTerms.LAST_TOKEN, hasAnswered));
            assertEquals(OptionalLong.empty(), quorums.coveredUpTo(end + 1, PageTerms.LAST_TOKEN, hasAnswered));
        }
    }

    static ScanQuorums usualQuorumsOf(final Topology topology) {
        return quorumsOf(topology, 2, 2, Consistency.QUORUM, PageTerms.PLAIN | PageTerms.ATOMIC);
    }

    static ScanQuorums quorumsOf(
            final Topology topology, final int r, final int w, final Consistency consistency, final int wants) {
        return new ScanQuorums(topology, new Replication(topology.ring().config(), r, w, consistency), wants);
    }
}
