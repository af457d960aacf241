package io.quorate.quorum.internal;

import static io.quorate.quorum.internal.MachineRun.ATTEMPT_NS;
import static io.quorate.quorum.internal.MachineRun.BACKOFF_BASE_NS;
import static io.quorate.quorum.internal.MachineRun.BACKOFF_CAP_NS;
import static io.quorate.quorum.internal.MachineRun.TIMEOUT_NS;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.stored;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.ReadFanOut;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Slow is not dead. */
class SilenceTest {

    private static MachineRun put(final int n, final int w) {
        return MachineRun.put(n, w, 100, 7);
    }

    private static MachineRun lossy(final MachineRun run) {
        run.mayLose = true;
        return run.begin().sentAnything();
    }

    @Test
    void shouldOnlyMarkTheNodeWhenAReliableConnectionIsSilent() {
        final MachineRun run = put(1, 1).begin().sentAnything();

        run.pass(TIMEOUT_NS - 1).sent().undecided();

        assertEquals(List.of(0, 0, 0), run.silent);
        run.reply(0, stored(100, 7)).decided(Decision.OK).retired(true);
    }

    @Test
    void shouldNeitherMarkNorRepeatWhenTheNodeIsBusy() {
        final MachineRun run = lossy(put(1, 1));
        run.isSilent = false;

        run.pass(TIMEOUT_NS - 1).sent().undecided();

        assertEquals(List.of(), run.silent);
    }

    @Test
    void shouldCountTheFirstAnswerWhenEveryRetryHasFailed() {
        final MachineRun run = lossy(put(1, 1).maxSends(2));
        run.pass(ATTEMPT_NS + BACKOFF_BASE_NS).sent("STORE 0");

        run.fail(run.outstanding.get(1), ReplicaListener.OVERLOADED).undecided();

        run.reply(0, stored(100, 7)).decided(Decision.OK).retired(true);
    }

    @Test
    void shouldCountOneVoteWhenBothCopiesAreAnswered() {
        final MachineRun run = lossy(MachineRun.get(3, 2)).pass(ATTEMPT_NS + BACKOFF_BASE_NS);

        run.reply(0, absent()).reply(0, absent()).undecided();

        run.reply(1, absent()).decided(Decision.OK);
    }

    @Test
    void shouldNotTakeAVersionForAValueWhenItsSecondCopyComesLate() {
        final MachineRun run = lossy(MachineRun.get(2, 2).planned(ReadFanOut.ALL, ReadPlan.Values.FROM_ONE));
        run.reply(0, value(1, 1, "old")).pass(ATTEMPT_NS + BACKOFF_BASE_NS).sent("READ_VERSION 1");
        run.reply(1, value(2, 1, "")).sent("READ 1");

        run.reply(run.sendOf(ReplicaRequest.READ_VERSION, 1), value(2, 1, "")).sent();

        run.reply(1, value(2, 1, "new")).sent("REPAIR 0");
        assertEquals("new", run.writtenBack);
    }

    @Test
    void shouldStayInDoubtWhenACopyIsRefusedAndTheOtherIsSilent() {
        final MachineRun run = lossy(put(1, 1)).pass(ATTEMPT_NS + BACKOFF_BASE_NS);

        run.fail(run.outstanding.get(1), ReplicaListener.REFUSED)
                .pass(ATTEMPT_NS)
                .decided(Decision.REPLICAS);

        assertTrue(run.mayHaveAppliedAtDecision);
    }

    @Test
    void shouldTakeALateRefusalWhenItsRetryWaitsForTheBudget() {
        final MachineRun run = lossy(put(1, 1));
        run.mayRepeat = false;

        run.pass(ATTEMPT_NS).fail(0, ReplicaListener.REFUSED).decided(Decision.REPLICAS);
    }

    @Test
    void shouldNotRepeatAPutWhenASilentServerStampsItself() {
        lossy(put(1, 1).stamping(0)).pass(TIMEOUT_NS - 1).sent().undecided();
    }

    @Test
    void shouldStopAwaitingASilentReplicaWhenTheOperationIsDecided() {
        final MachineRun run = put(2, 1).begin().reply(0, stored(100, 7));

        run.pass(ATTEMPT_NS);

        assertEquals(List.of(1), run.ended);
    }

    @Test
    void shouldNeedNoBudgetWhenTheRequestNeverLeft() {
        final MachineRun run = put(1, 1).begin().sentAnything();
        run.mayRepeat = false;

        run.fail(0, ReplicaListener.NOT_SENT).pass(BACKOFF_BASE_NS).sent("STORE 0");
    }

    @Test
    void shouldNeedNoBudgetWhenTheNodeHasRecovered() {
        final MachineRun run = put(1, 1).begin().sentAnything();
        run.mayRepeat = false;
        run.fail(0, ReplicaListener.OVERLOADED).pass(BACKOFF_CAP_NS).sent();

        run.hasRecovered = true;

        run.pass(BACKOFF_CAP_NS).sent("STORE 0");
    }
}
