package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.feed.Copies;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.observe.ReplyMedian;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.slot.Traffic;
import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ClockSkewException;
import io.quorate.error.InDoubtException;
import io.quorate.error.NoNodesException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.metrics.internal.FlightEvents;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The side effects of operations: counters, latencies, node health, clock updates and listener events.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None, except for failure events to a user's listener.
 */
public final class OperationAccounting {

    private static final long INITIAL_MEDIAN_NS = 1_000_000;
    private static final long MIN_MEDIAN_NS = 50_000;

    private final Env env;
    private final Stamps stamps;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final CurrentTopology topology;
    private final Copies copies;
    private final Overload overload;
    private final SlowCalls slow;
    private final ReplyMedian median;

    public OperationAccounting(
            final Env env,
            final Stamps stamps,
            final long attemptTimeoutNs,
            final ClientMetrics metrics,
            final GuardedListener listener,
            final CurrentTopology topology,
            final Copies copies,
            final Overload overload,
            final SlowCalls slow) {
        this.slow = slow;
        this.overload = overload;
        this.env = env;
        this.stamps = stamps;
        this.metrics = metrics;
        this.listener = listener;
        this.topology = topology;
        this.copies = copies;
        this.median = new ReplyMedian(INITIAL_MEDIAN_NS, MIN_MEDIAN_NS, attemptTimeoutNs);
    }

    public SlowCalls slowCalls() {
        return slow;
    }

    /** The median reply time. */
    long medianReplyNs() {
        return median.medianNs();
    }

    /** Drops the local copies of a key if the operation writes it. Call it before the caller learns of its end. Never throws. */
    public void dropCopies(final OperationType operation, final byte[] key, final int offset, final int length) {
        if (copies.isUsed()
                && (operation == OperationType.PUT
                        || operation == OperationType.DELETE
                        || operation == OperationType.ATOMIC_WRITE)) {
            try {
                copies.onOwnWrite(key, offset, length, operation == OperationType.ATOMIC_WRITE);
            } catch (final Throwable fault) {
                listener.onFault(SendingSlot.EVENT, fault);
            }
        }
    }

    void begun(final OperationType operation, final int count) {
        metrics.add(
                operation == OperationType.GET
                        ? Counter.GETS
                        : operation == OperationType.PUT ? Counter.PUTS : Counter.DELETES,
                count);
    }

    public void refused(final OperationType operation, final QuorateException error, final @Nullable Object caller) {
        metrics.increment(failureCounter(error));
        if (error instanceof OverloadedException) {
            metrics.increment(Counter.OVERLOADED);
            FlightEvents.overload(operation.kind().code(), error);
        }
        if (!listener.isSilent()) {
            final OperationKind kind = operation.kind();
            final GuardedTrace follower = listener.onStart(kind, caller);
            if (follower != null) {
                follower.onEnd(error);
            }
            listener.onFailure(kind, 0, error);
        }
    }

    /** Counts an operation that has waited for the send window in vain. */
    public void notSent() {
        overload.noteNotSent();
    }

    /** Counts special kinds of sends. {@link Traffic} counts all of them. */
    void sent(
            final Node node,
            final byte kind,
            final OperationType operation,
            final boolean isRetry,
            final OutgoingRequest request) {
        if (operation == OperationType.REPAIR) {
            metrics.increment(Counter.REPAIRS_SENT);
            FlightEvents.repair(node.name(), null);
            if (!listener.isSilent()) {
                final byte[] key = request.copyOfKey();
                listener.onRepairSent(node.name(), key, 0, key.length);
            }
        } else if (operation == OperationType.GET && kind == ReplicaRequest.REPAIR) {
            metrics.increment(Counter.WRITE_BACKS);
        } else if (isRetry) {
            metrics.increment(Counter.RETRIES);
            FlightEvents.retry(operation.kind().code(), node.name());
        }
    }

    /**
     * Records what the replies of one frame share if their requests were sent together: the node is alive, the latency, its clock, and its ring epoch.
     */
    void heard(final Node node, final long nowNs, final long replyNs, final ReplicaReply reply) {
        node.answered(nowNs);
        node.clock().heard(reply.nodeWallMs(), nowNs, replyNs);
        median.record(replyNs);
        final Topology current = topology.get();
        if (current != null && reply.ringEpoch() > current.ring().epoch()) {
            metrics.increment(Counter.STALE_EPOCHS);
            node.knowsNewerRing();
        }
    }

    /** Times the replies to the sends that {@link #sent} counts. */
    void replied(final byte kind, final OperationType operation, final boolean isRetry, final long replyNs) {
        if (operation == OperationType.REPAIR) {
            metrics.recordRepair(replyNs);
        } else if (operation == OperationType.GET && kind == ReplicaRequest.REPAIR) {
            metrics.recordWriteBack(replyNs);
        } else if (isRetry) {
            metrics.recordRetry(replyNs);
        }
    }

    /** Lets the client's clock follow a version that a node holds. */
    void observe(final Node node, final ReplicaReply reply) {
        final long timestamp = reply.timestamp();
        final HybridLogicalClock clock = stamps.clock();
        if (Long.compareUnsigned(timestamp, clock.latest()) > 0
                && !node.stampsItself()
                && !clock.observe(timestamp, followFromMs(reply.nodeWallMs()))) {
            metrics.increment(Counter.CLOCK_DRIFTS);
        }
    }

    /**
     * The earlier of both wall clocks, since the node would refuse all writes behind a version that is too far ahead of its own. It is clamped to
     * the range of versions: a wrong clock must not lose a reply.
     */
    private long followFromMs(final long nodeWallMs) {
        final long wallMs = nodeWallMs == 0 ? env.wallMs() : Math.min(env.wallMs(), nodeWallMs);
        return Math.max(0, Math.min(wallMs, HybridLogicalClock.MAX_WALL_MS));
    }

    void failed(
            final Node node,
            final OperationType operation,
            final long sentNs,
            final long nowNs,
            final int fate,
            final int code,
            final @Nullable String detail) {
        metrics.increment(Counter.SEND_FAILURES);
        if (operation == OperationType.REPAIR) {
            if (fate == ReplicaListener.NOT_SENT || fate == QuorumMachine.NOT_YET) {
                repairDropped(node, detail == null ? "it could not be sent" : detail);
            } else {
                metrics.increment(Counter.REPAIRS_FAILED);
            }
        }
        if (fate == QuorumMachine.NOT_YET) {
            // The node has not been tried yet.
            return;
        }
        if (fate == ReplicaListener.OVERLOADED || fate == ReplicaListener.MAYBE_APPLIED) {
            node.recovery().failed(nowNs);
        }
        switch (code) {
            case ReplicaListener.CODE_DEADLINE -> node.unanswered(sentNs, nowNs);
            case ReplicaListener.CODE_DISCONNECTED,
                    ReplicaListener.CODE_NODE_FAULT,
                    ReplicaListener.CODE_PROTOCOL,
                    ReplicaListener.CODE_UNKNOWN -> node.failed(detail);
            case ReplicaListener.CODE_CLOCK_AHEAD -> metrics.increment(Counter.CLOCK_DRIFTS);
            case ReplicaListener.CODE_STALE_EPOCH -> {
                metrics.increment(Counter.STALE_EPOCHS);
                node.knowsNewerRing();
            }
            case ReplicaListener.CODE_STALE_ROSTER -> {
                metrics.increment(Counter.STALE_EPOCHS);
                node.askAtOnce();
            }
            default -> {
                // Refusals, overload and cancellation say nothing about the node's health.
            }
        }
    }

    /** Records that the repair of one replica was dropped before it was sent. */
    void repairDropped(final Node node, final String cause) {
        metrics.increment(Counter.REPAIRS_DROPPED);
        FlightEvents.repair(node.name(), cause);
        if (!listener.isSilent()) {
            listener.onRepairDropped(node.name(), cause);
        }
    }

    void decided(
            final OperationType operation,
            final OperationView view,
            final long latencyNs,
            final @Nullable SlowCall account) {
        final QuorateException error = view.error();
        if (error instanceof ClockSkewException) {
            stamps.refused();
        }
        if (operation.isPhase()) {
            return;
        }
        if (error == null) {
            countSuccess(operation, view);
        }
        countEnd(operation, error, latencyNs, account);
        tellEnd(operation, error, latencyNs);
    }

    private void countSuccess(final OperationType operation, final OperationView view) {
        if (operation == OperationType.GET && !view.confirmed()) {
            metrics.increment(Counter.UNCONFIRMED_GETS);
        } else if (operation != OperationType.GET && view.superseded()) {
            metrics.increment(Counter.SUPERSEDED_WRITES);
        }
    }

    /** Records the end of a call that was answered without its owner. The listener runs on the executor. */
    void failedFromOutside(
            final OperationType operation,
            final QuorateException error,
            final long latencyNs,
            final Executor executor) {
        countEnd(operation, error, latencyNs, null);
        if (!listener.isSilent()) {
            executor.execute(() -> tellEnd(operation, error, latencyNs));
        }
    }

    /** Records the end of a caller's operation. Runs no user code. */
    public void countEnd(
            final OperationType operation,
            final @Nullable QuorateException error,
            final long latencyNs,
            final @Nullable SlowCall account) {
        metrics.recordDecision(operation.kind().code(), error == null, latencyNs);
        FlightEvents.operation(operation.kind().code(), latencyNs, error, account);
        if (error != null) {
            metrics.increment(failureCounter(error));
        }
    }

    /** Tells the listener of the end of a caller's operation. */
    public void tellEnd(final OperationType operation, final @Nullable QuorateException error, final long latencyNs) {
        if (!listener.isSilent()) {
            if (error == null) {
                listener.onSuccess(operation.kind(), latencyNs);
            } else {
                listener.onFailure(operation.kind(), latencyNs, error);
            }
        }
    }

    /** Records that the last send of a get has ended. */
    void retired(final OutgoingRequest request, final OperationState state) {
        if (state.tied()) {
            metrics.increment(Counter.TIES);
            if (!listener.isSilent()) {
                final byte[] key = request.copyOfKey();
                listener.onTie(key, 0, key.length);
            }
        }
        if (state.wroteBack()) {
            metrics.increment(Counter.CONFIRMING_GETS);
        }
    }

    private static Counter failureCounter(final QuorateException error) {
        if (error instanceof final QuorumNotMetException notMet) {
            return switch (notMet.reason()) {
                case REPLICAS -> Counter.FAILED_REPLICAS;
                case DEADLINE -> Counter.FAILED_DEADLINE;
                case CONFIRM -> Counter.FAILED_CONFIRM;
            };
        }
        if (error instanceof InDoubtException) {
            return Counter.FAILED_IN_DOUBT;
        }
        if (error instanceof ValidationException) {
            return Counter.FAILED_VALIDATION;
        }
        if (error instanceof UnsupportedException) {
            return Counter.FAILED_UNSUPPORTED;
        }
        if (error instanceof OverloadedException) {
            return Counter.FAILED_OVERLOADED;
        }
        if (error instanceof NoNodesException) {
            return Counter.FAILED_NO_NODES;
        }
        if (error instanceof ClockSkewException) {
            return Counter.FAILED_CLOCK;
        }
        return error instanceof OperationCancelledException ? Counter.FAILED_CANCELLED : Counter.FAILED_CLOSED;
    }
}
