package io.quorate.serving.internal.access;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The node as one principal sees it: checks every request against the rights that the principal has at that moment.
 *
 * <p><b>Threads.</b> As thread-safe as the node. <b>Allocation.</b> None for a request that is allowed, except where a reader gets an atomic key.
 */
public final class GuardedNode implements NodeHandler {
    private static final int MAX_AUDITED_PREFIXES = 16;
    private static final long AUDIT_GAP_NS = TimeUnit.MINUTES.toNanos(1);

    private final NodeHandler node;
    private final Principal principal;
    private final String address;
    private final AccessLog log;
    private final Set<ByteBuffer> auditedPrefixes = new HashSet<>();
    private long auditedNs = System.nanoTime();

    /** The address is where the principal connects from. */
    public GuardedNode(final NodeHandler node, final Principal principal, final String address, final AccessLog log) {
        this.node = node;
        this.principal = principal;
        this.address = address;
        this.log = log;
    }

    public Principal principal() {
        return principal;
    }

    @Override
    public void handle(final ReplicaRequest request, final NodeReply reply, final ReplySink sink) {
        final Grant grant = principal.grant();
        if (request.kind() == ReplicaRequest.READ_PAIR
                && !grant.includes(Role.WRITE)
                && grant.includes(Role.READ)
                && grant.covers(request)) {
            // Without its ballot a conditional prepare is a read too, which answers a change that would change nothing.
            final NodeRequest read = new NodeRequest().copyOf(request).version(0, 0);
            node.handle(read.flags(request.flags() | StorageNode.FLAG_READ_ONLY_CLIENT), reply, sink);
        } else if (grant.allows(request)) {
            if (Grant.needed(request) == Role.ADMIN || (request.kind() == ReplicaRequest.SCAN && isNewScan(request))) {
                log.admin(principal.name(), address, actionOf(request, KeyText::withItsEnd));
            }
            node.handle(
                    request,
                    reply,
                    request.kind() == ReplicaRequest.CHANGES || request.kind() == ReplicaRequest.SCAN
                            ? checkedAtItsEnd(request, sink)
                            : sink);
        } else if (isWriteBack(request) && grant.includes(Role.READ) && grant.covers(request)) {
            askInstead(request, reply, sink);
        } else {
            sink.onFailure(reply, ReplicaListener.REFUSED, ReplicaListener.CODE_PERMISSION_DENIED, refusalOf(request));
        }
    }

    /** A scan has thousands of pages. So the audit has one line a minute for each prefix. */
    private synchronized boolean isNewScan(final ReplicaRequest request) {
        final long nowNs = System.nanoTime();
        if (nowNs - auditedNs >= AUDIT_GAP_NS || auditedPrefixes.size() == MAX_AUDITED_PREFIXES) {
            auditedPrefixes.clear();
            auditedNs = nowNs;
        }
        return auditedPrefixes.add(ByteBuffer.wrap(keyOf(request)));
    }

    /** A held question must tell of no change, and a page of no key, that came after its permission was revoked. */
    private ReplySink checkedAtItsEnd(final ReplicaRequest request, final ReplySink sink) {
        final ReplicaRequest asked = new NodeRequest().begin(request.kind()).key(keyOf(request));
        return new ReplySink() {
            @Override
            public void onReply(final NodeReply answer) {
                if (principal.grant().allows(asked)) {
                    sink.onReply(answer);
                } else {
                    onFailure(
                            answer, ReplicaListener.REFUSED, ReplicaListener.CODE_PERMISSION_DENIED, refusalOf(asked));
                }
            }

            @Override
            public void onFailure(
                    final NodeReply answer, final int fate, final int code, final @Nullable String detail) {
                sink.onFailure(answer, fate, code, detail);
            }
        };
    }

    private static boolean isWriteBack(final ReplicaRequest request) {
        return request.kind() == ReplicaRequest.REPAIR && (request.flags() & ReplicaRequest.FLAG_PURGE) == 0;
    }

    /**
     * Answers the write-back of a principal that only reads: the node stores nothing, but says whether it has that version by now. Usually the put
     * that the reader has met arrives a moment later, and the reader's next attempt succeeds.
     */
    private void askInstead(final ReplicaRequest request, final NodeReply reply, final ReplySink sink) {
        final byte[] key = keyOf(request);
        final long timestamp = request.timestamp();
        final long writerId = request.writerId();
        final NodeRequest question = new NodeRequest()
                .begin(ReplicaRequest.READ_VERSION)
                .version(0, writerId)
                .origin(request.requestId(), request.ringEpoch())
                .roster(request.roster())
                .key(key);
        node.handle(question, reply, new ReplySink() {
            @Override
            public void onReply(final NodeReply answer) {
                final int newer = answer.result() == ReplicaReply.ABSENT
                        ? -1
                        : Versions.compare(answer.timestamp(), answer.writerId(), timestamp, writerId);
                if (newer < 0) {
                    sink.onFailure(
                            answer,
                            ReplicaListener.OVERLOADED,
                            ReplicaListener.CODE_PERMISSION_DENIED,
                            principal.name() + " may not put, and this node does not have the newest version of key "
                                    + KeyText.of(key) + " yet");
                    return;
                }
                answer.setHeld(
                        newer == 0 ? ReplicaReply.EQUAL : ReplicaReply.KEPT_NEWER,
                        answer.timestamp(),
                        answer.writerId());
                sink.onReply(answer);
            }

            @Override
            public void onFailure(
                    final NodeReply answer, final int fate, final int code, final @Nullable String detail) {
                sink.onFailure(answer, fate, code, detail);
            }
        });
    }

    private String refusalOf(final ReplicaRequest request) {
        final String refusal = principal.name() + " may not " + actionOf(request, KeyText::of);
        log.denied(refusal);
        return refusal;
    }

    private static String actionOf(final ReplicaRequest request, final Function<byte[], String> keyText) {
        final String verb =
                switch (request.kind()) {
                    case ReplicaRequest.READ, ReplicaRequest.READ_VERSION -> "get";
                    case ReplicaRequest.STORE, ReplicaRequest.REPAIR ->
                        (request.flags() & ReplicaRequest.FLAG_PURGE) != 0
                                ? "purge"
                                : (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0 ? "delete" : "put";
                    case ReplicaRequest.READ_PAIR,
                            ReplicaRequest.PREPARE,
                            ReplicaRequest.ACCEPT,
                            ReplicaRequest.QUEUED_PREPARE,
                            ReplicaRequest.WITHDRAW -> ReplicaRequest.mayWrite(request) ? "write atomic" : "get atomic";
                    case ReplicaRequest.CHANGES ->
                        request.keyLength() == 0 ? "follow all keys" : "follow all that starts like";
                    case ReplicaRequest.SCAN ->
                        request.keyLength() == 0 ? "list all keys" : "list all that starts like";
                    case ReplicaRequest.RING_STATE -> "read the ring";
                    default -> "send requests of kind " + request.kind();
                };
        if (request.keyLength() == 0) {
            return verb;
        }
        return verb + " key " + keyText.apply(keyOf(request));
    }

    private static byte[] keyOf(final ReplicaRequest request) {
        final byte[] key = new byte[request.keyLength()];
        request.bytes().get(request.keyOffset(), key);
        return key;
    }
}
