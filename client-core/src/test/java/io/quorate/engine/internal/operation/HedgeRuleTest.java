package io.quorate.engine.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.FakeMembers;
import io.quorate.engine.internal.node.ReadSpeed;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Overload;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.GetMachine;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.ReadPlan;
import io.quorate.ring.RingConfig;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import io.quorate.validation.KeyValuePolicy;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A get has asked replica 0 for the value, and that is late. Unless a test says otherwise, all three links are equally busy. */
class HedgeRuleTest {
    private static final long MS = 1_000_000;
    private static final long TIMEOUT_NS = 2_000 * MS;
    private static final long WAITED_NS = 100 * MS;
    private static final int REPLICAS = 3;

    private final FakeMembers members = new FakeMembers(REPLICAS);
    private final long sentNs = members.env().nowNs();
    private final OperationState state = new OperationState();
    private final Replicas replicas = new Replicas();
    private final Permit permit = new Permit(
            new SendWindows(() -> 1_024, new AdaptiveLimit.Settings(TIMEOUT_NS, true), sentNs), () -> {}, () -> false);
    private final ReadPlanner reads = new ReadPlanner(
            new EngineConfig(
                    List.of("n0:1"),
                    RingConfig.DEFAULT,
                    2,
                    2,
                    Consistency.QUORUM,
                    KeyValuePolicy.original(),
                    EngineConfig.Timing.DEFAULT,
                    EngineConfig.Limits.DEFAULT),
            members.env(),
            members.metrics(),
            new Overload(members.env(), members.metrics()).pressure());
    private final HedgeRule rule = new HedgeRule(state, replicas, permit, reads);

    @AfterEach
    void closeMembers() {
        members.close();
    }

    @Test
    void shouldHedgeOnlyWithinTheBudgetForLargeValuesWhenAllLinksAreBusy() {
        awaitLargeValue();
        assertTrue(allows());

        spendBudgetForLargeValues();
        assertFalse(allows());
    }

    @Test
    void shouldUseTheOrdinaryBudgetWhenTheValueIsSmall() {
        await(ReadPlan.Values.FROM_EACH);
        spendBudgetForLargeValues();
        assertTrue(allows());

        assertTrue(IntStream.range(0, 1_000_000).anyMatch(i -> !reads.mayHedge(false)));
        assertFalse(allows());
    }

    @Test
    void shouldHedgeWhenAnotherReplicaIsIdle() {
        awaitLargeValueWithoutBudget();
        replicas.node(1).readSpeed().replied(WAITED_NS / 5);
        assertFalse(allows(), "it still owes a large value");

        largeValues(1).answered(sentNs, state.nowNs());

        assertTrue(allows());
    }

    @Test
    void shouldNotHedgeWhenAReplicaOwesNothingButWasSlowWithAVersion() {
        awaitLargeValueWithoutBudget();

        largeValues(1).answered(sentNs, state.nowNs());

        assertFalse(allows());
    }

    @Test
    void shouldHedgeWhenABusyReplicaIsFarFaster() {
        awaitLargeValueWithoutBudget();

        replicas.node(1).readSpeed().replied(WAITED_NS / 20);

        assertTrue(allows());
    }

    @Test
    void shouldHedgeOnlyWhileAnotherIsHeardWhenTheLateReplicaIsSilent() {
        awaitLargeValueWithoutBudget();

        members.silence(replicas.node(0));
        assertTrue(allows());

        members.silence(replicas.node(1));
        members.silence(replicas.node(2));
        assertFalse(allows());
    }

    @Test
    void shouldHedgeWhenTheLateLinkHasSentNoValueForAWholeAttempt() {
        awaitLargeValueWithoutBudget();

        state.nowNs(sentNs + EngineConfig.Timing.DEFAULT.attemptTimeoutNs() + 1);

        assertTrue(allows());
    }

    @Test
    void shouldHedgeAtTheLastChanceWhenNoTimeIsLeftToWait() {
        awaitLargeValueWithoutBudget();

        assertFalse(rule.allows(WAITED_NS, TIMEOUT_NS - WAITED_NS, true, true));
        assertTrue(rule.allows(WAITED_NS, TIMEOUT_NS - WAITED_NS, true, false));
    }

    @Test
    void shouldHedgeAtTheLastChanceWhenOnlyTheLateLinkIsStuck() {
        awaitLargeValueWithoutBudget();

        // The answer to an earlier get, so that the replica is not idle.
        largeValues(1).answered(sentNs - MS, state.nowNs());

        assertFalse(allows());
        assertTrue(rule.allows(WAITED_NS, TIMEOUT_NS - WAITED_NS, true, true));
    }

    @Test
    void shouldMarkOnlyTheReplicaWithTheValueWhenAGetBeginsAndIsLate() {
        permit.choose(0, 1 << 20);
        begin(ReadPlan.Values.FROM_ONE);
        assertEquals(List.of(0), replicasWhere(ReadSpeed::owesReply));

        assertTrue(allows());

        assertEquals(List.of(0), replicasWhere(ReadSpeed::isMissing));
    }

    private List<Integer> replicasWhere(final Predicate<ReadSpeed> condition) {
        return IntStream.range(0, REPLICAS)
                .filter(replica -> condition.test(largeValues(replica)))
                .boxed()
                .toList();
    }

    private boolean allows() {
        return rule.allows(WAITED_NS, TIMEOUT_NS - WAITED_NS, false, true);
    }

    private ReadSpeed largeValues(final int replica) {
        return replicas.node(replica).largeValueSpeed();
    }

    private void awaitLargeValueWithoutBudget() {
        awaitLargeValue();
        spendBudgetForLargeValues();
    }

    private void spendBudgetForLargeValues() {
        assertTrue(IntStream.range(0, 1_000_000).anyMatch(i -> !reads.mayHedgeLarge(false, permit.largeCount())));
    }

    private void awaitLargeValue() {
        permit.choose(0, 1 << 20);
        await(ReadPlan.Values.FROM_ONE);
    }

    private void await(final ReadPlan.Values values) {
        final Sends sends = begin(values);
        final ReplyFields version = new ReplyFields();
        version.setHeld(ReplicaReply.VALUE, 5, 1);
        for (int replica = 1; replica < REPLICAS; replica++) {
            GetMachine.INSTANCE.onReply(state, replica, sends.attempts[replica], version, sends);
            replicas.node(replica).readSpeed().replied(WAITED_NS / 2);
            largeValues(replica).asked(sentNs);
        }
        state.nowNs(sentNs + WAITED_NS);
    }

    private Sends begin(final ReadPlan.Values values) {
        replicas.place(members.topology(), 0, null);
        state.reset(REPLICAS, REPLICAS, 2, false, 1);
        state.limits(sentNs + TIMEOUT_NS, TIMEOUT_NS, 1, MS, MS, MS);
        state.nowNs(sentNs);
        final ReadPlan plan = state.planRead();
        plan.ask(ReadFanOut.ALL, values);
        plan.hedgeAt(sentNs + WAITED_NS, MS);
        for (int replica = 0; replica < REPLICAS; replica++) {
            plan.cost(replica, replica);
            state.replica(replica, replica, true, false, false);
        }
        final Sends sends = new Sends();
        GetMachine.INSTANCE.begin(state, sends);
        rule.onBegun();
        return sends;
    }

    private static final class Sends implements Effects {
        private final int[] attempts = new int[REPLICAS];

        @Override
        public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
            attempts[replica] = attempt;
        }

        @Override
        public void wakeAt(final long atNs) {}

        @Override
        public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
            throw new AssertionError("a get needs no version");
        }

        @Override
        public void decide(final int decision) {
            throw new AssertionError("the get must wait for replica 0");
        }
    }
}
