package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * Follows the sends of one operation, so that it can tell where its time went.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> Only in {@link #bookTo}.
 */
final class SlotTimes implements PhaseTimes.Replicas {
    final PhaseTimes phases = new PhaseTimes();

    private final OperationFacts facts;
    private final Sends sends;
    private int lastAnswered;
    private long heldNs;

    SlotTimes(final OperationFacts facts, final Sends sends) {
        this.facts = facts;
        this.sends = sends;
    }

    /** Before the machine takes the reply, since that may end a phase. */
    void onReply(final int send, final long newHeldNs) {
        lastAnswered = send;
        heldNs = newHeldNs;
    }

    /** The last reply has ended the first of two phases. */
    void endFirst(final byte kind, final long nowNs) {
        phases.endFirst(kind, decider(), silent(), sends.sentNs(lastAnswered), nowNs);
    }

    /** Books all time up to the decision. */
    void bookTo(final TimeAccount account, final boolean isOk, final long nowNs) {
        // A get may ask some replicas only for their version.
        final byte kind =
                facts.operation() == OperationType.GET && facts.request().kind() == ReplicaRequest.READ_VERSION
                        ? ReplicaRequest.READ
                        : facts.request().kind();
        if (isOk) {
            phases.endLast(kind, decider(), silent(), sends.sentNs(lastAnswered), heldNs, nowNs);
        } else {
            final int silent = silent();
            phases.endLast(kind, silent == 0 ? firstFailed() : PhaseTimes.NOBODY, silent, nowNs, 0, nowNs);
        }
        phases.bookTo(account, this);
    }

    private int decider() {
        final int replica = Sends.replicaOf(lastAnswered);
        return sends.isFormer(lastAnswered) || replica >= facts.replicaCount() ? PhaseTimes.NOBODY : replica;
    }

    /** The replicas that owe an answer, and have not merely been asked again after a failure. */
    private int silent() {
        int mask = 0;
        for (long rest = sends.expected(); rest != 0; rest &= rest - 1) {
            final int send = Long.numberOfTrailingZeros(rest);
            mask |= sends.isFormer(send) || failureOf(Sends.replicaOf(send)) != null ? 0 : 1 << Sends.replicaOf(send);
        }
        return mask;
    }

    private int firstFailed() {
        for (int replica = 0; replica < facts.replicaCount(); replica++) {
            if (failureOf(replica) != null) {
                return replica;
            }
        }
        return PhaseTimes.NOBODY;
    }

    @Override
    public String nameOf(final int replica) {
        return facts.node(replica).name();
    }

    @Override
    public @Nullable String failureOf(final int replica) {
        final LastFailures failures = facts.failures();
        if (failures.fate(replica) == 0 || failures.code(replica) == ReplicaListener.CODE_DEADLINE) {
            return null;
        }
        // A node's own words may name the key.
        return switch (failures.code(replica)) {
            case ReplicaListener.CODE_DISCONNECTED, ReplicaListener.CODE_CLOSED -> "not connected";
            case ReplicaListener.CODE_OVERLOADED -> "overloaded";
            case ReplicaListener.CODE_NO_VOTE -> "it had no vote";
            case ReplicaListener.CODE_STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER -> "the ring had changed";
            default -> failures.fate(replica) == ReplicaListener.REFUSED ? "refused" : "failed";
        };
    }
}
