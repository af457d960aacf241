package io.quorate.quorum.internal;

import static io.quorate.quorum.internal.MachineRun.ATTEMPT_NS;
import static io.quorate.quorum.internal.MachineRun.HEDGE_NS;
import static io.quorate.quorum.internal.MachineRun.MS;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.stored;
import static io.quorate.transport.FakeReply.tombstone;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.internal.ReadPlan.Values;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import org.junit.jupiter.api.Test;

/** Gets that ask for less than every replica's value. Replica 0 is the cheapest. */
class ReadPlanTest {

    private static MachineRun oneValue() {
        return MachineRun.get(3, 2)
                .planned(ReadFanOut.ALL, Values.FROM_ONE)
                .begin()
                .sent("READ 0", "READ_VERSION 1", "READ_VERSION 2");
    }

    private static MachineRun quorum() {
        return MachineRun.get(3, 2)
                .planned(ReadFanOut.QUORUM, Values.FROM_EACH)
                .begin()
                .sent("READ 0", "READ 1");
    }

    private static ReplicaReply version(final long timestamp) {
        return value(timestamp, 1, "");
    }

    @Test
    void shouldWaitForTheValueWhenAQuorumHasSentOnlyVersions() {
        oneValue()
                .reply(1, version(5))
                .reply(2, version(5))
                .undecided()
                .reply(0, value(5, 1, "five"))
                .decided(Decision.OK)
                .holds(ReplicaReply.VALUE, 5, 1, "five")
                .sent()
                .retired(true);
    }

    @Test
    void shouldFetchTheNewestValueWhenTheOneThatCameIsStale() {
        final MachineRun run = oneValue()
                .reply(1, version(5))
                .reply(2, version(6))
                .reply(0, value(4, 1, "four"))
                .undecided()
                .sent("READ 2")
                .reply(2, value(6, 1, "six"))
                .sent("REPAIR 0", "REPAIR 1")
                .reply(1, stored(6, 1))
                .decided(Decision.OK);
        assertEquals("six", run.valueAtDecision);
        assertEquals("six", run.writtenBack);
    }

    @Test
    void shouldNeedNoValueWhenAQuorumHasNone() {
        oneValue().reply(1, tombstone(5, 1)).reply(2, tombstone(5, 1)).decided(Decision.OK);
        oneValue().reply(1, absent()).reply(2, absent()).decided(Decision.OK);
    }

    @Test
    void shouldFetchAtOnceWhenTheReplicaWithTheValueFails() {
        oneValue()
                .reply(2, version(5))
                .fail(0, ReplicaListener.NOT_SENT)
                .sent("READ 2")
                .reply(1, version(5))
                .sent()
                .reply(2, value(5, 1, "five"))
                .decided(Decision.OK);
    }

    @Test
    void shouldFetchFromTheOthersWhenTheReplicaWithTheValueIsLate() {
        oneValue()
                .reply(1, version(5))
                .reply(2, version(5))
                .pass(HEDGE_NS - 1)
                .sent()
                .pass(1)
                .sent("READ 1", "READ 2")
                .reply(2, value(5, 1, "five"))
                .decided(Decision.OK);
    }

    @Test
    void shouldFailWithoutVotesWhenNoReplicaSendsTheValue() {
        final MachineRun run = oneValue()
                .reply(1, version(5))
                .reply(2, version(5))
                .fail(0, ReplicaListener.REFUSED)
                .fail(1, ReplicaListener.REFUSED)
                .undecided()
                .fail(2, ReplicaListener.REFUSED)
                .decided(Decision.REPLICAS);
        assertEquals(0, run.op.got());
    }

    @Test
    void shouldCountWhatAReplicaHoldsByThenWhenItsVersionIsGoneAtTheFetch() {
        oneValue()
                .reply(0, absent())
                .reply(1, version(5))
                .sent("READ 1")
                .reply(1, absent())
                .decided(Decision.OK)
                .holds(ReplicaReply.ABSENT, 0, 0, "");
    }

    @Test
    void shouldRepairOnlyWithAValueThatItHasWhenALateVersionIsNewer() {
        final MachineRun run = oneValue()
                .reply(0, value(5, 1, "five"))
                .reply(1, version(5))
                .reply(2, version(6))
                .retired(true)
                .holds(ReplicaReply.VALUE, 5, 1, "five");
        assertEquals(0, run.op.staleReplicas());
        assertEquals(0b100, run.op.replicasAhead());
    }

    @Test
    void shouldAskNobodyElseWhenTheQuorumAgrees() {
        quorum().reply(0, value(5, 1, "v"))
                .reply(1, value(5, 1, "v"))
                .decided(Decision.OK)
                .sent()
                .retired(true);
    }

    @Test
    void shouldAskAsManyAsMustHoldTheResultWhenRIsSmall() {
        MachineRun.get(5, 2)
                .planned(ReadFanOut.QUORUM, Values.FROM_EACH)
                .begin()
                .sent("READ 0", "READ 1", "READ 2", "READ 3");
        MachineRun.eventualGet(5, 2)
                .planned(ReadFanOut.QUORUM, Values.FROM_EACH)
                .begin()
                .sent("READ 0", "READ 1");
    }

    @Test
    void shouldAskOnlyTheNextAtOnceWhenOneFails() {
        final MachineRun run = MachineRun.get(5, 3).planned(ReadFanOut.QUORUM, Values.FROM_EACH);
        run.mayHedge = false;
        run.begin().sentAnything().fail(1, QuorumMachine.NOT_YET).sent("READ 3");
    }

    @Test
    void shouldConfirmByTheSparedReplicaWhenTheClientMayNotWrite() {
        quorum().reply(0, value(5, 1, "five"))
                .reply(1, value(4, 1, "four"))
                .sent("READ 2", "REPAIR 1")
                .fail(1, ReplicaListener.REFUSED)
                .undecided()
                .reply(2, value(5, 1, "five"))
                .decided(Decision.OK);
    }

    @Test
    void shouldAskForTheValueAtOnceWhenItHedges() {
        MachineRun.get(3, 2)
                .planned(ReadFanOut.QUORUM, Values.FROM_ONE)
                .begin()
                .sent("READ 0", "READ_VERSION 1")
                .reply(0, value(4, 1, "four"))
                .pass(HEDGE_NS)
                .sent("READ 2");
    }

    @Test
    void shouldHedgeLaterWhenTheBudgetAllowsItAgain() {
        final MachineRun run = quorum();
        run.mayHedge = false;
        run.pass(HEDGE_NS).sent();
        run.mayHedge = true;
        run.pass(MS).sent("READ 2");
    }

    @Test
    void shouldHedgeWithoutBudgetWhenHalfOfTheTimeIsOver() {
        final MachineRun run = quorum();
        run.mayHedge = false;
        run.pass(ATTEMPT_NS / 2 - 1).sent().pass(1).sent("READ 2");

        MachineRun.get(3, 2)
                .planned(ReadFanOut.QUORUM, Values.FROM_EACH)
                .timeoutNs(2 * MS)
                .begin()
                .sentAnything()
                .pass(MS)
                .sent("READ 2");
    }

    @Test
    void shouldAskAllForValuesAndForgetVersionsWhenTheRingChanges() {
        final MachineRun run = oneValue().reply(1, version(5)).fail(0, ReplicaListener.STALE_EPOCH);
        run.sentAnything().moveTo(3, 2, 2).sent("READ 0", "READ 1", "READ 2");
        // The answer to the request from before the move.
        run.reply(2, version(6)).reply(0, value(4, 1, "four")).undecided();
        run.reply(2, value(4, 1, "four")).decided(Decision.OK).holds(ReplicaReply.VALUE, 4, 1, "four");
    }
}
