package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.engine.NodeStatus;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.calls.NodeReport;
import io.quorate.server.grpc.internal.calls.NodeReport.Limits;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The verdict for members that tell less than this release, or differ. */
final class StopCheckTest {
    private static final String YES = "yes: every key keeps its quorum without any one node";
    private static final RingSnapshot RING = RingSnapshot.build(
            Stream.of("a:1", "b:1", "c:1").map(NodeDescriptor::of).toList(), RingConfig.DEFAULT, 1);
    private static final List<NodeStatus> ALL = List.of(status("a:1", 10), status("b:1", 10), status("c:1", 10));
    private static final NodeReport HIGH = report(StoreCondition.SOUND, new Limits(512, 1_000, false));
    private static final NodeReport LOW = report(StoreCondition.SOUND, new Limits(256, 1_000, false));

    private static NodeStatus status(final String name, final int usedPercent) {
        final NodeSpace space = new NodeSpace(usedPercent * 1_000_000L, 100_000_000, 0, 0, null);
        return new NodeStatus(
                name, name, true, false, false, 0, 0, null, null, LatencySnapshot.empty(), space, OptionalLong.of(0));
    }

    private static NodeReport report(final StoreCondition condition, final Limits limits) {
        return new NodeReport(
                new NodeReport.Build(null, 9, false), 0, Long.MAX_VALUE, condition, null, List.of(), limits, false);
    }

    private static StopVerdict verdict(
            final List<NodeStatus> nodes, final NodeReport a, final NodeReport b, final NodeReport c) {
        return new StopCheck(new MemberView(nodes, Map.of("a:1", a, "b:1", b, "c:1", c), Map.of(), false), RING, true)
                .verdict();
    }

    @Test
    void shouldSayYesAndNameThemWhenLimitsAreUnknown() {
        assertEquals(
                YES + "; unknown: the limits of c:1",
                verdict(ALL, HIGH, HIGH, report(StoreCondition.SOUND, null)).text());
    }

    @Test
    void shouldSayYesAndNameWhatIsUnknownWhenMembersAreRedisServers() {
        assertEquals(
                YES + "; unknown: the condition and the limits of Redis servers",
                new StopCheck(new MemberView(ALL, Map.of(), Map.of(), true), RING, false)
                        .verdict()
                        .text());
    }

    @Test
    void shouldLetOnlyThatMemberStopWhenItsConditionIsUnknown() {
        assertEquals(
                List.of("c:1"), verdict(ALL, HIGH, HIGH, report(null, null)).stoppable());
        assertEquals(
                List.of("c:1"), verdict(ALL.subList(0, 2), HIGH, HIGH, HIGH).stoppable());
    }

    @Test
    void shouldLetOnlyThatMemberStopWhenItStillComparesItsKeys() {
        assertEquals(
                "no: a write could lose its last copy, since b:1 still compares its keys after a restart; you may stop only b:1",
                verdict(ALL, HIGH, comparingWith("c:1"), HIGH).text());
    }

    @Test
    void shouldNotWaitForAComparisonWhenThePeerIsAbsent() {
        assertEquals(
                List.of("c:1"),
                verdict(ALL.subList(0, 2), HIGH, comparingWith("c:1"), HIGH).stoppable());
    }

    private static NodeReport comparingWith(final String member) {
        return new NodeReport(
                HIGH.build(), 0, Long.MAX_VALUE, HIGH.condition(), null, List.of(member), HIGH.limits(), false);
    }

    @Test
    void shouldLetThemStopWhenMostMembersHaveLowerLimits() {
        assertEquals(
                "no: some writes could lose their quorum, since b:1 has --max-key-bytes 256 instead of 512,"
                        + " c:1 has --max-key-bytes 256 instead of 512; you may stop only b:1 or c:1",
                verdict(ALL, HIGH, LOW, LOW).text());
    }

    @Test
    void shouldLetOnlyTheDamagedMemberStopWhenAnotherHasLowerLimits() {
        final NodeReport damaged = report(new StoreCondition(null, "it rots"), HIGH.limits());

        assertEquals(List.of("a:1"), verdict(ALL, damaged, HIGH, LOW).stoppable());
    }

    @Test
    void shouldLetOnlyThatMemberStopWhenItAloneRefusesRateLimits() {
        final List<NodeStatus> nodes = List.of(status("a:1", 10), status("b:1", 10), status("c:1", 76));

        assertEquals(List.of("c:1"), verdict(nodes, HIGH, HIGH, HIGH).stoppable());
    }
}
