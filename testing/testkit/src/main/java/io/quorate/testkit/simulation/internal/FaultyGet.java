package io.quorate.testkit.simulation.internal;

import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.GetMachine;
import io.quorate.quorum.internal.Held;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gets that miscount when they do not ask every replica for its value. Each is the real machine, told that a replica
 * agrees with the candidate although it has not said so. Values must not be empty.
 */
public enum FaultyGet implements QuorumMachine {
    /** A newer version that comes without its value is a vote for the older value. */
    VERSION_VOTES_WITHOUT_VALUE {
        @Override
        public void onReply(
                final OperationState op,
                final int replica,
                final int attempt,
                final ReplicaReply reply,
                final Effects out) {
            final boolean isVersion = reply.result() == ReplicaReply.VALUE && reply.valueLength() == 0;
            final boolean isMiscounted = isVersion
                    && op.candidate().isKnown()
                    && new Version(reply.timestamp(), reply.writerId()).compareTo(versionOf(op.candidate())) > 0;
            super.onReply(op, replica, attempt, isMiscounted ? candidateOf(op) : reply, out);
        }
    },

    /** A hedge counts the answer that the get has once more. */
    HEDGE_COUNTS_AN_ANSWER_TWICE {
        @Override
        public void onTick(final OperationState op, final Effects out) {
            assumeThatOthersAgree(op, out, spared -> super.onTick(op, spared));
        }
    },

    /** A replica that was not asked counts as one that holds the result, so that nothing is written back. */
    UNASKED_REPLICA_CONFIRMS {
        @Override
        public void onReply(
                final OperationState op,
                final int replica,
                final int attempt,
                final ReplicaReply reply,
                final Effects out) {
            assumeThatOthersAgree(op, out, spared -> super.onReply(op, replica, attempt, reply, spared));
        }
    };

    @Override
    public void begin(final OperationState op, final Effects out) {
        GetMachine.INSTANCE.begin(op, out);
    }

    @Override
    public void onRing(final OperationState op, final Effects out) {
        GetMachine.INSTANCE.onRing(op, out);
    }

    @Override
    public void onReply(
            final OperationState op,
            final int replica,
            final int attempt,
            final ReplicaReply reply,
            final Effects out) {
        GetMachine.INSTANCE.onReply(op, replica, attempt, reply, out);
    }

    @Override
    public void onFailure(
            final OperationState op, final int replica, final int attempt, final int fate, final Effects out) {
        GetMachine.INSTANCE.onFailure(op, replica, attempt, fate, out);
    }

    @Override
    public void onTick(final OperationState op, final Effects out) {
        GetMachine.INSTANCE.onTick(op, out);
    }

    /** Handles an event, and answers the first reads that come of it with the candidate instead of sending them. */
    private static void assumeThatOthersAgree(
            final OperationState op, final Effects out, final Consumer<Effects> event) {
        final WithoutFirstReads spared = new WithoutFirstReads(op, out);
        event.accept(spared);
        for (final Send read : spared.reads) {
            GetMachine.INSTANCE.onReply(op, read.replica(), read.attempt(), candidateOf(op), out);
        }
        for (final Send writeBack : spared.writeBacks) {
            GetMachine.INSTANCE.onFailure(op, writeBack.replica(), writeBack.attempt(), ReplicaListener.REFUSED, out);
        }
    }

    private static ReplicaReply candidateOf(final OperationState op) {
        return TestReply.of(
                op.candidate().result(),
                versionOf(op.candidate()),
                op.candidateValue().toByteArray());
    }

    private static Version versionOf(final Held held) {
        return new Version(held.timestamp(), held.writerId());
    }

    private record Send(int replica, int attempt) {}

    private static final class WithoutFirstReads extends ForwardingEffects {
        private final OperationState op;

        private final List<Send> reads = new ArrayList<>();
        /** Those that the made-up answers make needless. */
        private final List<Send> writeBacks = new ArrayList<>();

        WithoutFirstReads(final OperationState op, final Effects out) {
            super(out);
            this.op = op;
        }

        @Override
        public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
            final boolean isFirstRead = kind != ReplicaRequest.REPAIR
                    && op.sends(replica) == 1
                    && !op.held(replica).isKnown();
            if (op.isPlanned() && isFirstRead && op.candidate().isKnown()) {
                reads.add(new Send(replica, attempt));
            } else if (kind == ReplicaRequest.REPAIR && !reads.isEmpty()) {
                writeBacks.add(new Send(replica, attempt));
            } else {
                super.send(replica, attempt, kind, deadlineNs);
            }
        }
    }
}
