package io.quorate.quorum.internal;

import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.stored;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import org.junit.jupiter.api.Test;

/** Replica 3 is replaced by replica 2; 0 and 1 stay. N = 3, R = W = 2. */
class ChangingMembersTest {

    private static final int AFTER = 0b0111;
    private static final int BEFORE = 0b1011;
    private static final long T = 1_000;
    private static final long ME = 7;

    private static MachineRun put() {
        return MachineRun.put(4, 2, T, ME).changing(AFTER, BEFORE).maxSends(1).begin();
    }

    private static MachineRun get() {
        final MachineRun run = MachineRun.get(4, 2).changing(AFTER, BEFORE);
        run.op.confirmCount = 2;
        return run.begin().sentAnything();
    }

    @Test
    void shouldCountAReplicaThatStaysInBothQuorums() {
        put().reply(0, stored(T, ME)).undecided().reply(1, stored(T, ME)).decided(Decision.OK);
    }

    @Test
    void shouldNeedAcksOfOldAndNewReplicas() {
        put().reply(0, stored(T, ME))
                .reply(2, stored(T, ME))
                .undecided()
                .reply(3, stored(T, ME))
                .decided(Decision.OK);
        final MachineRun run =
                put().reply(2, stored(T, ME)).reply(3, stored(T, ME)).undecided();
        assertEquals(2, run.op.needed());
        assertEquals(1, run.op.got());
    }

    @Test
    void shouldFailAsSoonAsEitherQuorumIsImpossible() {
        put().reply(0, stored(T, ME))
                .reply(2, stored(T, ME))
                .fail(1, ReplicaListener.REFUSED)
                .undecided()
                .fail(3, ReplicaListener.REFUSED)
                .decided(Decision.REPLICAS);
    }

    @Test
    void shouldReadFromOldReplicasWhatTheNewOneLacks() {
        final MachineRun run = get();
        run.reply(1, absent()).reply(2, absent()).undecided();
        run.reply(3, value(T, ME, "old")).undecided();
        run.sent("REPAIR 1", "REPAIR 2");
        run.reply(run.sendOf(ReplicaRequest.REPAIR, 1), stored(T, ME));
        run.undecided();
        run.reply(run.sendOf(ReplicaRequest.REPAIR, 2), stored(T, ME));
        run.decided(Decision.OK);
        assertEquals("old", run.valueAtDecision);
    }

    @Test
    void shouldRetryASickReplicaThatOneQuorumCannotDoWithout() {
        final MachineRun run = MachineRun.put(4, 2, T, ME)
                .changing(AFTER, BEFORE)
                .sick(3)
                .begin()
                .sentAnything();
        run.fail(1, ReplicaListener.REFUSED).fail(3, ReplicaListener.OVERLOADED);
        run.reply(0, stored(T, ME)).reply(2, stored(T, ME)).undecided();
        run.pass(MachineRun.BACKOFF_CAP_NS).sent("STORE 3");
    }
}
