package io.quorate.engine.internal.scan;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.FeedReceiver;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.ring.NodeFeature;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.fields.PageTerms;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's requests for pages. They take no slot and no place in the send window, and say nothing of a node's health or speed.
 *
 * <p><b>Threads.</b> Thread-safe. Nothing is sent, and nobody is called back, under the lock.
 */
public final class PageRequests implements PageSource, FeedReceiver {
    /** Nobody waits for the slowest replica of a page, so its requests would pile up. */
    private static final int MAX_OPEN_PER_NODE = 32;

    /** Where a message can be lost, a request gets this share of the time, so that it can be repeated. */
    private static final int TRIES_IF_UNRELIABLE = 4;

    private record Request(
            long requestId,
            Node node,
            long ringEpoch,
            int roster,
            ByteBuffer bytes,
            int keyLength,
            PageTerms terms,
            Consumer<PageAnswer> onAnswer)
            implements ReplicaRequest {
        @Override
        public byte kind() {
            return SCAN;
        }

        @Override
        public int flags() {
            return 0;
        }

        @Override
        public long timestamp() {
            return 0;
        }

        @Override
        public long writerId() {
            return 0;
        }

        @Override
        public int keyOffset() {
            return 0;
        }

        @Override
        public int valueOffset() {
            return keyLength;
        }

        @Override
        public int valueLength() {
            return bytes.limit() - keyLength;
        }
    }

    private final Env env;
    private final GuardedListener listener;
    private final int maxBytes;
    private final Long2ObjectHashMap<Request> sent = new Long2ObjectHashMap<>();
    private long sequence;

    public PageRequests(final Env env, final Transport transport, final GuardedListener listener) {
        this.env = env;
        this.listener = listener;
        final PageTerms.Limit limit = transport.unwrap(PageTerms.Limit.class);
        this.maxBytes = limit == null ? PageTerms.USUAL_BYTES : limit.bytes();
    }

    @Override
    public int maxBytes() {
        return maxBytes;
    }

    @Override
    public void read(
            final Topology ring,
            final Node member,
            final byte[] prefix,
            final PageTerms terms,
            final long timeoutNs,
            final Consumer<PageAnswer> onAnswer) {
        if (member.isServing()
                && !(member.has(NodeFeature.SCANS) && member.connection().carriesHeld(ReplicaRequest.SCAN))) {
            onAnswer.accept(new PageAnswer.Failed(
                    ReplicaListener.REFUSED, ReplicaListener.CODE_UNSUPPORTED, "it or its transport has no scans"));
            return;
        }
        final Request request = open(ring, member, prefix, terms, onAnswer);
        if (request == null) {
            onAnswer.accept(new PageAnswer.Failed(
                    ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "too many pages are under way"));
            return;
        }
        try {
            final long deadlineNs = env.nowNs() + timeoutNs / (member.isReliable() ? 1 : TRIES_IF_UNRELIABLE);
            if (member.send(request.requestId, request, ring, deadlineNs) == ReplicaConnection.ACCEPTED) {
                member.connection().flush();
                return;
            }
        } catch (final Throwable fault) {
            listener.onTransportFault("a request for a page of a scan", fault);
        }
        onFailure(request.requestId, ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED, member.lastProblem());
    }

    private synchronized @Nullable Request open(
            final Topology ring,
            final Node member,
            final byte[] prefix,
            final PageTerms terms,
            final Consumer<PageAnswer> onAnswer) {
        if (sent.values().stream().filter(open -> open.node == member).count() >= MAX_OPEN_PER_NODE) {
            return null;
        }
        final Request request = new Request(
                Correlation.ofPage(++sequence),
                member,
                ring.ring().epoch(),
                member.roster(),
                terms.after(prefix),
                prefix.length,
                terms,
                onAnswer);
        sent.put(request.requestId, request);
        return request;
    }

    private synchronized @Nullable Request claim(final long correlationId) {
        return sent.remove(correlationId);
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        final Request request = claim(correlationId);
        if (request == null) {
            return;
        }
        if (reply.result() != ReplicaReply.VALUE
                || !request.node.isItsStore(reply.incarnationHigh(), reply.incarnationLow())) {
            request.onAnswer.accept(PageAnswer.Failed.unavailable("another store has answered"));
            return;
        }
        final byte[] records = new byte[reply.valueLength()];
        if (records.length > 0) {
            reply.bytes().get(reply.valueOffset(), records);
        }
        request.onAnswer.accept(new PageAnswer.Page(records, reply.timestamp(), reply.nodeWallMs(), reply.writerId()));
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final Request request = claim(correlationId);
        if (request == null) {
            return;
        }
        if (code == ReplicaListener.CODE_STALE_ROSTER) {
            request.node.askAtOnce();
        }
        request.node.failedInEpoch(request.ringEpoch, code);
        request.onAnswer.accept(new PageAnswer.Failed(fate, code, detail));
    }

    /** Returns a receiver that passes the answers for change feeds on, and keeps those for pages. */
    public FeedReceiver beside(final FeedReceiver feeds) {
        return new FeedReceiver() {
            @Override
            public void onReply(final long correlationId, final ReplicaReply reply) {
                (Correlation.isOfPage(correlationId) ? PageRequests.this : feeds).onReply(correlationId, reply);
            }

            @Override
            public void onFailure(
                    final long correlationId, final int fate, final int code, final @Nullable String detail) {
                (Correlation.isOfPage(correlationId) ? PageRequests.this : feeds)
                        .onFailure(correlationId, fate, code, detail);
            }
        };
    }
}
