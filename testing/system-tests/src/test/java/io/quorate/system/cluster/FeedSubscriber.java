package io.quorate.system.cluster;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.fields.FeedFields;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One subscription on a connection of its own, which shows what a node really answers. Its transport closes it. */
final class FeedSubscriber implements ReplicaListener {
    private static final AtomicLong IDS = new AtomicLong();
    private static final long PATIENCE_S = 60;

    private final long id = IDS.incrementAndGet();
    private final Map<Long, CompletableFuture<Answer>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final byte[] prefix;
    private final ReplicaConnection connection;
    private volatile long position;

    record Answer(
            int notices,
            boolean isGap,
            long position,
            int code,
            @Nullable String failure) {
        boolean isDenied() {
            return code == CODE_PERMISSION_DENIED;
        }
    }

    FeedSubscriber(final Transport transport, final String address, final String prefix) {
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
        this.connection = transport.open(NodeDescriptor.of(address), this);
        connection.connect();
        connected.orTimeout(PATIENCE_S, TimeUnit.SECONDS).join();
    }

    /** Asks what has changed since the last answer. */
    CompletableFuture<Answer> ask() {
        final byte[] terms = new FeedFields.Terms(FeedFields.LONGEST_HOLD_MS, FeedFields.WHOLE_PREFIX, new long[0])
                .after(new byte[0])
                .array();
        return send(TestRequest.of(ReplicaRequest.CHANGES, prefix, terms, new Version(position, id)))
                .thenApply(answer -> {
                    if (answer.failure() == null) {
                        position = answer.position();
                    }
                    return answer;
                });
    }

    /** By its answer, the node has also taken all earlier questions. */
    boolean mayRead() {
        return !send(TestRequest.read(prefix)).join().isDenied();
    }

    private CompletableFuture<Answer> send(final ReplicaRequest request) {
        final long call = IDS.incrementAndGet();
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        open.put(call, answer);
        final int sent = connection.send(call, request, System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S));
        if (sent != ReplicaConnection.ACCEPTED) {
            onFailure(call, NOT_SENT, CODE_DISCONNECTED, "not sent: " + sent);
        }
        connection.flush();
        return answer;
    }

    @Override
    public void onReply(final long call, final ReplicaReply reply) {
        Objects.requireNonNull(open.remove(call))
                .complete(new Answer(
                        reply.valueLength() / FeedFields.NOTICE_BYTES,
                        FeedFields.isGap(reply),
                        reply.timestamp(),
                        CODE_UNKNOWN,
                        null));
    }

    @Override
    public void onFailure(final long call, final int fate, final int code, final @Nullable String detail) {
        Objects.requireNonNull(open.remove(call)).complete(new Answer(0, false, 0, code, String.valueOf(detail)));
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        if (state == CONNECTED) {
            connected.complete(true);
        } else {
            connected.completeExceptionally(new IOException(detail));
        }
    }
}
