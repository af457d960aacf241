package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.Slot;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/**
 * What the slot of one operation and that of a chunk do alike: hand requests to connections, and wait for late replies.
 *
 * <p><b>Threads.</b> The owner of its shard. <b>Allocation.</b> None in steady state.
 */
abstract class SendingSlot extends Slot {

    static final String SILENT = "no answer within the attempt timeout";
    static final String EVENT = "an event of an operation";

    /** Delay before an operation is checked again after an exception in the middle of its events. */
    static final long LOOK_AGAIN_NS = 10_000_000;

    private static final String STALE_ROSTER = "the replicas' stores have changed since the operation began";
    private static final String WITHDRAWN = "the client has replaced its ring since the operation began";
    private static final long LONGEST_EXTENSION_NS = 500_000_000;

    final Shards shards;
    final ClientMetrics metrics;
    final GuardedListener listener;

    @SuppressWarnings("NullAway.Init") // set at the start, before any other event
    Shard shard;

    SendingSlot(final int index, final Shards shards, final ClientMetrics metrics, final GuardedListener listener) {
        super(index);
        this.shards = shards;
        this.metrics = metrics;
        this.listener = listener;
    }

    final Permit newPermit(final SendWindows windows) {
        return new Permit(windows, () -> shards.tick(id()), () -> shards.stuck().isBetterOffElsewhere(id()));
    }

    /** What a callback starts waits for callbacks to return. A short such wait must not use up a short timeout. */
    static long extended(final long deadlineNs, final long waitedNs) {
        return deadlineNs + Math.min(waitedNs, LONGEST_EXTENSION_NS);
    }

    /** Hands a request to a node's connection. Returns whether that has accepted it; if not, a failure follows. */
    final boolean transmit(
            final long correlationId,
            final Topology placedBy,
            final int nodeIndex,
            final int roster,
            final OutgoingRequest request,
            final long nowNs,
            final long deadlineNs) {
        final Node node = placedBy.node(nodeIndex);
        try {
            if (roster != node.roster()) {
                fail(correlationId, ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER, STALE_ROSTER);
                return false;
            }
            request.roster(roster);
            final int result = node.send(correlationId, request, placedBy, request.deadlineOn(node, nowNs, deadlineNs));
            if (result == ReplicaConnection.ACCEPTED) {
                shard.traffic().sent(node);
                return true;
            }
            if (placedBy.isWithdrawn()) {
                fail(correlationId, ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER, WITHDRAWN);
            } else {
                notSent(correlationId, node, result);
            }
        } catch (final Throwable fault) {
            listener.onTransportFault("a send", fault);
            fail(correlationId, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, Failures.textOf(fault));
        }
        return false;
    }

    private void notSent(final long correlationId, final Node node, final int result) {
        switch (result) {
            case ReplicaConnection.BACK_PRESSURED -> {
                metrics.increment(Counter.BACK_PRESSURED);
                fail(correlationId, QuorumMachine.NOT_YET, ReplicaListener.CODE_OVERLOADED, "connection is full");
            }
            case ReplicaConnection.CLOSED ->
                fail(correlationId, ReplicaListener.NOT_SENT, ReplicaListener.CODE_CLOSED, "connection is closed");
            default -> {
                metrics.increment(Counter.NOT_CONNECTED);
                final int fate = node.mayTakeSoon() ? QuorumMachine.NOT_YET : ReplicaListener.NOT_SENT;
                fail(correlationId, fate, ReplicaListener.CODE_DISCONNECTED, node.lastProblem());
            }
        }
    }

    /** Ends a send after the present event, unless the transport has ended it already. */
    final void fail(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        if (claim(correlationId)) {
            shard.failLater(this, correlationId, fate, code, detail);
        }
    }

    final void takeLingeringPlace() {
        if (!shard.reserves().tryLinger(this)) {
            shards.linger(this);
        }
    }

    final void noteLateReply(final Node node, final long replyNs) {
        shard.traffic().repliedLate();
        if (!listener.isSilent()) {
            listener.onLateReply(node.name(), replyNs);
        }
    }

    /** Counts silence against a node's health now: at high rates, no operation lingers until its attempt timeout. */
    static void noteDisowned(final Node node, final long sentNs, final long nowNs) {
        if (node.isSilent(nowNs)) {
            node.unanswered(sentNs, nowNs);
        }
    }
}
