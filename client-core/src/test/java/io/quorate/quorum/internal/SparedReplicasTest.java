package io.quorate.quorum.internal;

import static io.quorate.transport.FakeReply.stored;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.ReplicaListener;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A put of a large value, whose first phase has found the version {@link #SEEN}. */
final class SparedReplicasTest {
    private static final long SEEN = 40;
    private static final long RIVAL = 0x11;

    @ParameterizedTest
    @CsvSource({"1,1,1,0", "3,2,2,1", "3,1,3,0", "3,3,1,0", "3,1,1,0", "5,3,3,2", "5,2,4,0", "5,4,2,1"})
    void shouldSpareReplicasOnlyWhenEveryQuorumStillSendsTheValue(
            final int n, final int r, final int w, final int sparedCount) {
        final MachineRun run = storing(MachineRun.linearizablePut(n, r, w), r);

        assertEquals(
                sparedCount,
                IntStream.range(0, n).filter(run.op.write()::spares).count());
    }

    @ParameterizedTest
    @CsvSource({"2,0", "1,2", "0,1"})
    void shouldReturnThePreviousValueWhenAnyQuorumAnswers(final int first, final int second) {
        final MachineRun run = storing();

        acknowledge(run, first, RIVAL).undecided();
        acknowledge(run, second, RIVAL).decided(Decision.OK);

        assertTrue(run.op.write().previousKnown());
        assertEquals("of " + RIVAL, run.valueAtDecision);
    }

    @ParameterizedTest
    @ValueSource(longs = {RIVAL, RIVAL + 1})
    void shouldWaitForTheOthersWhenOnlyTheSparedReplicaHasMetAConcurrentWrite(final long writerAtTheLast) {
        final MachineRun run = raced();

        acknowledge(run, 1, writerAtTheLast).decided(Decision.OK);

        assertTrue(run.op.write().previousKnown());
        assertEquals("of " + writerAtTheLast, run.valueAtDecision);
        assertEquals(writerAtTheLast, run.writerIdAtDecision);
    }

    @Test
    void shouldSucceedWithoutThePreviousValueWhenTheAwaitedReplicaFailsOrIsSilent() {
        assertFalse(raced().fail(1, ReplicaListener.MAYBE_APPLIED)
                .decided(Decision.OK)
                .op
                .write()
                .previousKnown());
        assertFalse(raced().pass(MachineRun.ATTEMPT_NS)
                .decided(Decision.OK)
                .op
                .write()
                .previousKnown());
    }

    @Test
    void shouldSucceedWhenItsDeadlineEndsTheWait() {
        final MachineRun run = raced();
        run.isSilent = false;

        run.pass(MachineRun.TIMEOUT_NS).decided(Decision.OK);

        assertFalse(run.op.write().previousKnown());
    }

    @Test
    void shouldSpareNobodyWhenItHasMovedToAnotherRing() {
        assertFalse(storing().moveTo(3, 2, 2).op.write().spares(2));
    }

    @Test
    void shouldSpareNobodyWhenAReplicaOfTheFirstPhaseIsBehind() {
        final MachineRun run = MachineRun.linearizablePut(3, 2, 2);
        run.op.write().expectLargePrevious();

        run.begin().reply(0, value(SEEN, RIVAL, "")).reply(1, value(SEEN - 1, RIVAL, ""));

        assertFalse(run.op.write().spares(2));
    }

    @Test
    void shouldKeepItsQuorumWhenAnAwaitedReplicaHasANewerRing() {
        final MachineRun run = storing(MachineRun.linearizablePut(5, 3, 3), 3);
        acknowledge(run, 0, RIVAL);
        acknowledge(run, 3, RIVAL + 1);
        acknowledge(run, 4, RIVAL).undecided();

        run.fail(1, ReplicaListener.STALE_EPOCH).decided(Decision.OK);
    }

    private static MachineRun raced() {
        final MachineRun run = storing();
        acknowledge(run, 2, RIVAL + 1);
        return acknowledge(run, 0, RIVAL).undecided();
    }

    private static MachineRun storing() {
        return storing(MachineRun.linearizablePut(3, 2, 2), 2);
    }

    private static MachineRun storing(final MachineRun run, final int answerCount) {
        run.op.write().expectLargePrevious();
        run.begin();
        for (int replica = 0; replica < answerCount; replica++) {
            run.reply(replica, value(SEEN, RIVAL, ""));
        }
        run.outstanding.stream()
                .filter(send -> send.toString().startsWith("READ"))
                .toList()
                .forEach(late -> run.reply(late, value(SEEN, RIVAL, "")));
        return run;
    }

    private static MachineRun acknowledge(final MachineRun run, final int replica, final long previousWriter) {
        final String sent = run.op.write().spares(replica) ? "" : "of " + previousWriter;
        return run.reply(replica, stored(SEEN + 1, MachineRun.WRITER).overValue(SEEN, previousWriter, sent));
    }
}
