package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreCondition;
import io.quorate.testkit.ForwardingEngine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@code quorate ring} says of faults that the quorum hides, and whether a node may stop. */
@Timeout(180)
final class RingStopTest {

    private static TestNodes withFirstIn(final StoreCondition condition) throws IOException {
        final AtomicInteger count = new AtomicInteger();
        return TestNodes.faulty(
                3,
                engine -> count.getAndIncrement() > 0
                        ? engine
                        : new ForwardingEngine(engine) {
                            @Override
                            public StoreCondition condition() {
                                return condition;
                            }
                        });
    }

    private static Cli.Result ring(final TestNodes nodes, final String option) {
        return Cli.run("ring", "--dial-timeout=60s", "--target=quorate://" + nodes.target(), option);
    }

    private static RingSnapshot ringOf(final int members, final int replicas) {
        return RingSnapshot.build(
                IntStream.range(0, members)
                        .mapToObj(i -> NodeDescriptor.of("n:" + (i + 1)))
                        .toList(),
                new RingConfig(RingConfig.DEFAULT.hash(), 16, replicas),
                1);
    }

    @Test
    void shouldAllowAStopOnlyWhenAllThreeAreThere() throws IOException {
        try (TestNodes nodes = TestNodes.start(3)) {
            ring(nodes, "--wait-healthy=60s").expect(0, "\nstop     yes: ");
            ring(nodes, "--json")
                    .expect(0, "\"stalled\":false,\"damaged\":false,\"mayStop\":true.*\"mayStopNode\":true");

            nodes.stop(2);

            final String absent = nodes.address(2);
            ring(nodes, "key")
                    .expect(0, "\nstop     no: .*since " + absent + " is absent; you may stop only " + absent + "\n");
            ring(nodes, "--json").expect(0, "\"stalled\":null.*\"mayStopNode\":false,\"stopBlockedBy\":\"keys would");
        }
    }

    @Test
    void shouldHoldARolloutUpWhenAMemberIsStalled() throws IOException {
        try (TestNodes nodes = withFirstIn(new StoreCondition("it hangs\u001b[2J", null))) {
            final String stalled = nodes.address(0);

            ring(nodes, "--wait-healthy=1s").expect(1, "timed out: a member is stalled: " + stalled);
            ring(nodes, "key").expect(0, "\nstalled  " + stalled + "  it hangs\\?\\[2J\nstop     no: .* is stalled");
            ring(nodes, "--json").expect(0, "\"healthy\":false.*\"stalled\":true");
        }
    }

    @Test
    void shouldNameTheDamageAndKeepItsExitCodeWhenAMemberIsDamaged() throws IOException {
        try (TestNodes nodes = withFirstIn(new StoreCondition(null, "it rots"))) {
            final String damaged = nodes.address(0);

            ring(nodes, "--wait-healthy=60s")
                    .expect(
                            0,
                            "\ndamaged  " + damaged + "  it rots\nstop     no: .*you may stop only " + damaged + "\n");
            ring(nodes, "--json").expect(0, "\"healthy\":true.*\"damaged\":true");
        }
    }

    @Test
    void shouldLetOnlyThemStopWhenMembersHaveLowerLimits() throws IOException {
        try (TestNodes nodes = TestNodes.withMaxValueBytes(4_000, 4_000, 1_000)) {
            final String lower = nodes.address(2);

            ring(nodes, "--wait-healthy=60s")
                    .expect(
                            0,
                            "\nstop     no: .*since " + lower
                                    + " has --max-value-bytes 1000 instead of 4000; you may stop only " + lower + "\n");
            ring(nodes, "--json").expect(0, "\"maxValueBytes\":1000.*\"mayStopNode\":false");

            nodes.refuseAtomicKeys(0);

            ring(nodes, "key").expect(0, nodes.address(0) + " takes no atomic keys.*you may stop only \\S+ or \\S+\n");
        }
    }

    @Test
    void shouldSayYesWhenAllMembersHaveTheSameLowLimits() throws IOException {
        try (TestNodes nodes = TestNodes.withMaxValueBytes(1_000, 1_000, 1_000)) {
            IntStream.range(0, 3).forEach(nodes::refuseAtomicKeys);

            ring(nodes, "--wait-healthy=60s").expect(0, "\nstop     yes: [^;]*\n");
        }
    }

    @Test
    void shouldAllowASecondStopWhenKeysHaveFiveReplicas() {
        assertTrue(StopVerdict.of(ringOf(5, 5), Map.of("n:1", "is absent")).allowsAny());
        assertFalse(StopVerdict.of(ringOf(5, 3), Map.of("n:1", "is absent")).allowsAny());
        assertEquals(
                List.of("n:1", "n:2"),
                StopVerdict.of(ringOf(5, 5), Map.of("n:1", "has no vote", "n:2", "is stalled"))
                        .stoppable());
    }

    @Test
    void shouldAllowNoStopWhenAQuorumNeedsEveryReplica() {
        for (final RingSnapshot ring : List.of(ringOf(1, 1), ringOf(3, 2), ringOf(2, 3))) {
            assertEquals(
                    "no: keys would lose their quorum, since each has only "
                            + (ring.replicaCount() == 1 ? "1 replica" : "2 replicas"),
                    StopVerdict.of(ring, Map.of()).text());
        }
    }

    @Test
    @Timeout(60)
    void shouldTakeLinearTimeWhenARingHasManyMembers() {
        final RingSnapshot ring = ringOf(10_000, 3);

        assertTrue(StopVerdict.of(ring, Map.of()).allowsAny());
        assertTrue(StopVerdict.of(ring, Map.of("n:1", "is absent")).stoppable().contains("n:1"));
    }
}
