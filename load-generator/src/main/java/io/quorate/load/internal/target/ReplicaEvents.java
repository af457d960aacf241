package io.quorate.load.internal.target;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.load.internal.record.ReplicaRecorder;
import io.quorate.load.internal.record.ReplicaRequestType;
import io.quorate.load.internal.record.ReplicaSummary;
import io.quorate.load.internal.record.ReplicaTraffic;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ReplyListener;
import io.quorate.target.TargetEvents;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hears from a client how its replicas answer, and has it recorded; to be given to the client as its listener.
 *
 * <p>Events have the kinds {@code connected}, {@code disconnected}, {@code sick}, {@code recovered}, {@code ring-changed}, {@code ring-problem},
 * {@code client-warning} and {@code client-fault}.
 *
 * <p><b>Threads.</b> The listener's methods on any; {@link #startMeasuring} and {@link #summary} on one, which also ends the recorder's intervals.
 *
 * <p><b>Allocation.</b> None once a node and its kind of request have been seen.
 */
public final class ReplicaEvents implements ReplyListener {

    private final ReplicaRecorder recorder;
    private final TargetEvents events;
    private ReplicaTraffic before = ReplicaTraffic.NONE;

    /**
     * Creates a listener that passes the replies of a client to the recorder. Give it to the client when that is built.
     *
     * @param events takes everything else that a report should know of
     */
    public ReplicaEvents(final ReplicaRecorder recorder, final TargetEvents events) {
        this.recorder = recorder;
        this.events = events;
    }

    /**
     * The warm-up is over: what happens counts from now on. What began in the warm-up and ends from now on counts too.
     *
     * @param clients whose listener this is, connected
     * @param lateNs for how long the warm-up has been over
     */
    public void startMeasuring(final List<QuorateClient> clients, final long lateNs) {
        for (final NodeStatus node : clients.get(0).nodes()) {
            recorder.seen(node.name(), node.connected(), node.lastProblem());
        }
        before = traffic(clients);
        recorder.startMeasuring(lateNs);
    }

    /**
     * Sums up what has happened since {@link #startMeasuring}, as far as the recorder's intervals have ended.
     *
     * @param clients whose listener this is
     */
    public ReplicaSummary summary(final List<QuorateClient> clients) {
        return recorder.summary(traffic(clients).since(before));
    }

    static long sum(final List<QuorateClient> clients, final Counter counter) {
        return clients.stream()
                .mapToLong(client -> client.metrics().value(counter))
                .sum();
    }

    private static ReplicaTraffic traffic(final List<QuorateClient> clients) {
        return new ReplicaTraffic(
                sum(clients, Counter.SENDS),
                sum(clients, Counter.RETRIES),
                sum(clients, Counter.WRITE_BACKS),
                sum(clients, Counter.REPLIES),
                sum(clients, Counter.LATE_REPLIES),
                sum(clients, Counter.SEND_FAILURES),
                sum(clients, Counter.DISOWNED),
                sum(clients, Counter.REPAIRS_SENT),
                sum(clients, Counter.REPAIRS_DROPPED),
                sum(clients, Counter.REPAIRS_FAILED));
    }

    // ---- of replies

    @Override
    public boolean hearsAtomicKeys() {
        return true;
    }

    @Override
    public void onReply(final String node, final OperationKind operation, final byte request, final long latencyNs) {
        recorder.reply(node, requestType(operation, request), latencyNs);
    }

    @Override
    public void onNoReply(final String node, final OperationKind operation, final byte request, final int code) {
        recorder.failure(node, code == ReplicaListener.CODE_DEADLINE);
    }

    @Override
    public void onReplies(
            final OperationKind operation,
            final String decider,
            final long decidedNs,
            final String last,
            final long lastNs,
            final boolean complete) {
        final OperationType type = type(operation);
        if (type != null) {
            recorder.replies(type, decider, decidedNs, last, lastNs, complete);
        }
    }

    @Override
    public void onLateReply(final String node, final long latencyNs) {
        recorder.lateReply(node);
    }

    @Override
    public void onRepairSent(final String node, final byte[] key, final int keyOffset, final int keyLength) {
        recorder.repair(node);
    }

    static ReplicaRequestType requestType(final OperationKind operation, final byte request) {
        return switch (request) {
            case ReplicaRequest.READ -> ReplicaRequestType.GET;
            case ReplicaRequest.READ_VERSION -> ReplicaRequestType.VERSION;
            case ReplicaRequest.READ_PAIR -> ReplicaRequestType.ATOMIC_GET;
            case ReplicaRequest.PREPARE -> ReplicaRequestType.PREPARE;
            case ReplicaRequest.QUEUED_PREPARE, ReplicaRequest.WITHDRAW -> ReplicaRequestType.QUEUED;
            case ReplicaRequest.ACCEPT -> ReplicaRequestType.ACCEPT;
            case ReplicaRequest.REPAIR -> ReplicaRequestType.WRITE_BACK;
            default -> operation == OperationKind.DELETE ? ReplicaRequestType.DELETE : ReplicaRequestType.PUT;
        };
    }

    /** Null for atomic keys, whose rounds have no single deciding reply. */
    private static @Nullable OperationType type(final OperationKind operation) {
        return switch (operation) {
            case GET -> OperationType.GET;
            case PUT -> OperationType.PUT;
            case DELETE -> OperationType.DELETE;
            case ATOMIC_GET, ATOMIC_WRITE -> null;
        };
    }

    // ---- of everything else

    @Override
    public void onConnected(final String node) {
        recorder.connected(node);
        events.event("connected", node, null);
    }

    @Override
    public void onDisconnected(final String node, final @Nullable String cause) {
        recorder.disconnected(node, cause);
        events.event("disconnected", node, cause);
    }

    @Override
    public void onSick(final String node, final int failuresInRow, final @Nullable String cause) {
        events.event("sick", node, failuresInRow + " failures in a row" + (cause == null ? "" : ": " + cause));
    }

    @Override
    public void onRecovered(final String node) {
        events.event("recovered", node, null);
    }

    @Override
    public void onRingChanged(final long previousEpoch, final long epoch, final List<String> members) {
        events.event(
                "ring-changed", null, "epoch " + previousEpoch + " to " + epoch + ": " + String.join(", ", members));
    }

    @Override
    public void onRingProblem(final String problem) {
        events.event("ring-problem", null, problem);
    }

    @Override
    public void onConfigurationWarning(final String warning) {
        events.event("client-warning", null, warning);
    }

    @Override
    public void onFault(final String where, final Throwable fault) {
        events.event("client-fault", null, where + ": " + fault);
    }
}
