package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.OperationState;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives an operation its quorums, limits, request id and version: at its start, and when it moves to another ring.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only in {@link #canMove}.
 */
public final class OperationSetup {

    /** A slot takes so many request ids at a time, which spares its operations an atomic step. */
    private static final int IDS_PER_BLOCK = 1 << 10;

    private final EngineConfig config;
    private final CurrentReplication replication;
    private final Protocol protocol;
    private final Env env;
    private final Admission admission;
    private final Stamps stamps;
    private final CallOrder versions;
    private final OperationAccounting accounting;
    private final AtomicLong requestIds;

    public OperationSetup(
            final EngineConfig config,
            final CurrentReplication replication,
            final Protocol protocol,
            final Env env,
            final Admission admission,
            final Stamps stamps,
            final OperationAccounting accounting) {
        this.config = config;
        this.replication = replication;
        this.protocol = protocol;
        this.env = env;
        this.admission = admission;
        this.stamps = stamps;
        this.versions = new CallOrder(stamps);
        this.accounting = accounting;
        this.requestIds = new AtomicLong(env.random() & -IDS_PER_BLOCK);
    }

    /** Prepares a slot's state and request for an operation. */
    void prepare(
            final OperationState state,
            final OutgoingRequest request,
            final int n,
            final int required,
            final int confirm,
            final long deadlineNs) {
        final EngineConfig.Timing timing = config.timing();
        state.reset(n, required, confirm, replication.get().consistency() == Consistency.EVENTUAL, env.random());
        state.limits(
                deadlineNs,
                timing.attemptTimeoutNs(),
                timing.maxRetries() + 1,
                timing.backoffBaseNs(),
                timing.backoffCapNs(),
                accounting.medianReplyNs());
        request.limits(timing.attemptTimeoutNs(), deadlineNs);
    }

    int largestQuorum() {
        return Math.max(replication.get().readQuorum(), replication.get().writeQuorum());
    }

    int smallestQuorum() {
        return Math.min(replication.get().readQuorum(), replication.get().writeQuorum());
    }

    long attemptTimeoutNs() {
        return config.timing().attemptTimeoutNs();
    }

    /** Sets the request fields that identify the operation and its sender. */
    void identify(final OutgoingRequest request, final long ringEpoch) {
        final long next = request.nextOwnId();
        final long id = (next & (IDS_PER_BLOCK - 1)) == 0 ? requestIds.getAndAdd(IDS_PER_BLOCK) : next;
        request.identity(ringEpoch, id, stamps.clock().writerId());
    }

    /** The number of replies or acks that the operation's next phase needs. */
    int required(final OperationType operation, final boolean hasVersion, final RingSnapshot ring) {
        if (operation.isPlainWrite()) {
            return hasVersion ? replication.get().writeQuorum() : versionQuorum(ring);
        }
        return operation == OperationType.GET || !hasVersion
                ? replication.get().readQuorum()
                : replication.get().writeQuorum();
    }

    int versionQuorum(final RingSnapshot ring) {
        return replication.versionQuorum(ring);
    }

    CallOrder versions() {
        return versions;
    }

    /** The number of replicas that must hold a get's result, or of acks that a put or a phase finally needs. */
    int confirmCount(final OperationType operation, final RingSnapshot ring) {
        final int n = Math.max(ring.replicaCount(), ring.formerReplicaCount());
        if (operation.isPhase()) {
            return n / 2 + 1;
        }
        final int readers = replication.get().readQuorum();
        return operation == OperationType.GET
                ? protocol.confirmCount().applyAsInt(n, readers)
                : replication.get().writeQuorum();
    }

    /** Whether an operation from an older ring can continue on this one. */
    boolean canMove(
            final OperationType operation,
            final OutgoingRequest request,
            final byte[] key,
            final Topology current,
            final int ringSlot) {
        final byte[] value = request.copyOfValue();
        return admission.tooFewMembers(operation, current.ring(), key, 0, key.length) == null
                && admission.incapable(operation, current, ringSlot, key, 0, key.length, value, 0, value.length)
                        == null;
    }
}
