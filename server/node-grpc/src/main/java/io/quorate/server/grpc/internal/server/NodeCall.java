package io.quorate.server.grpc.internal.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.limits.MessageBudget;
import io.quorate.serving.internal.requests.Share;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.serving.internal.traffic.SeenRequest;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;
import io.quorate.transport.grpc.internal.wire.WireFailure;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One unary call on the server: passes the complete request to the node, and sends the node's answer.
 *
 * <p>Requests arrive on the event loop. The answer comes there too, or later on a thread of the storage engine.
 */
final class NodeCall<Q, M> extends ServerCall.Listener<Q> implements ReplySink {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCall.class);
    /** With a smaller value, most of a call's cost lies in gRPC, and is paid before the call could be deferred. */
    private static final int MIN_COSTLY_BYTES = 4 << 10;

    private final ServerCall<Q, M> call;
    private final NodeMethod<Q, M> method;
    private final NodeHandler node;
    private final Share share;
    private final ClientConnection traffic;
    private final MessageMemory.@Nullable Use memory = MessageMemory.current();
    private @Nullable Q message;
    private boolean ended;

    /** Null unless the loop was sampling when the request came. */
    private @Nullable SeenRequest seen;

    private NodeCall(
            final ServerCall<Q, M> call,
            final Metadata headers,
            final NodeMethod<Q, M> method,
            final NodeHandler node) {
        this.call = call;
        this.method = method;
        this.node = node;
        this.share = ConnectionShares.of(call.getAttributes());
        this.traffic = ConnectionTraffic.of(call, headers, node);
    }

    static <Q, M> ServerCallHandler<Q, M> handler(final NodeMethod<Q, M> method, final NodeHandler node) {
        return (call, headers) -> {
            // Ask for two messages, although one is expected, to detect a second request, which is an error.
            call.request(2);
            return new NodeCall<>(call, headers, method, AccessInterceptor.nodeOf(call, node));
        };
    }

    @Override
    public void onMessage(final Q received) {
        if (message == null) {
            message = received;
        } else {
            ended = true;
            call.close(Status.INVALID_ARGUMENT.withDescription("a unary call with two requests"), new Metadata());
        }
    }

    @Override
    public void onHalfClose() {
        final Q received = message;
        if (ended || call.isCancelled()) {
            // The client no longer waits for the answer, so skip the work.
            return;
        }
        if (received == null) {
            call.close(Status.INVALID_ARGUMENT.withDescription("a unary call without request"), new Metadata());
            return;
        }
        if (share.isUsedUp()) {
            share.defer(this::onResume);
            return;
        }
        final NodeRequest request = method.request(received);
        spend(request.valueLength());
        countRequest(request);
        if (memory != null && request.kind() == ReplicaRequest.READ && !memory.mayAnswer()) {
            fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, MessageBudget.NO_MEMORY_FOR_ANSWER, 0);
            return;
        }
        node.handle(request, new NodeReply(), this);
    }

    @Override
    public void onReply(final NodeReply reply) {
        final Q received = message;
        if (received == null) {
            throw new IllegalStateException("a reply to a call without request");
        }
        spend(reply.valueLength());
        countEnd(reply, 0);
        if (call.isCancelled()) {
            return;
        }
        if (memory != null && !memory.takeForAnswer(reply.valueLength())) {
            // Clients that do not read their answers cannot make the node keep them all.
            fail(
                    reply.result() == ReplicaReply.VALUE ? ReplicaListener.OVERLOADED : ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_OVERLOADED,
                    MessageBudget.NO_MEMORY_FOR_ANSWER,
                    reply.ringEpoch());
            return;
        }
        try {
            final M response = method.response(received, reply);
            call.sendHeaders(new Metadata());
            call.sendMessage(response);
            call.close(Status.OK, new Metadata());
        } catch (final BadAnswerException e) {
            fail(e.failure().fate(), e.failure().code(), e.failure().detail(), reply.ringEpoch());
        } catch (final Throwable e) {
            // Catch everything, so that the client does not have to wait for its deadline.
            FaultLog.error(LOG, "a response could not be sent", e);
            fail(
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_NODE_FAULT,
                    "the response could not be sent",
                    reply.ringEpoch());
        }
    }

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
        fail(fate, code, detail, reply.ringEpoch());
    }

    /** gRPC is not there to end the call if this throws. */
    private void onResume() {
        try {
            onHalfClose();
        } catch (final Throwable e) {
            FaultLog.error(LOG, "a request could not be handled", e);
            fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the request could not be handled", 0);
        }
    }

    /** Members ask for each other's rings, and are no clients for that. */
    private void countRequest(final NodeRequest request) {
        if (request.kind() != ReplicaRequest.RING_STATE) {
            traffic.onRequests(1);
            traffic.onBytes(request.keyLength() + request.valueLength());
            seen = traffic.isSampled() ? new SeenRequest().copyOf(request) : null;
        }
    }

    /** Only a sample reads the counts, so only that is worth a task for the event loop. */
    private void countEnd(final @Nullable NodeReply reply, final int fate) {
        final SeenRequest request = seen;
        if (request == null) {
            return;
        }
        seen = null;
        final boolean isCall = request.end(reply);
        final int bytes = reply == null ? 0 : reply.valueLength();
        try {
            share.loop().executor().execute(() -> {
                traffic.onBytes(bytes);
                traffic.onFailure(fate);
                if (isCall) {
                    traffic.offer(request);
                }
            });
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void spend(final int valueBytes) {
        if (valueBytes >= MIN_COSTLY_BYTES && share.loop().executor().inEventLoop()) {
            share.spend(valueBytes);
        }
    }

    private void fail(final int fate, final int code, final @Nullable String detail, final long ringEpoch) {
        countEnd(null, fate);
        call.close(WireFailure.statusOf(fate, code, detail), WireFailure.trailersOf(fate, code, ringEpoch));
    }
}
