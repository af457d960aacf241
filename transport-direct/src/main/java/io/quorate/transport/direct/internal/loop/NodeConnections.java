package io.quorate.transport.direct.internal.loop;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.direct.internal.calls.RequestCopy;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connections of several event loops to one node, so that a request is answered on the loop that has sent it.
 *
 * <p>The listener knows only the primary connection, and has checked the identity of its peer. An address may lead to
 * another node with each dial. So a loop uses its secondary connection only after the same store has answered on both.
 * Until then it sends through the primary one. It dials when it first sends.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NodeConnections implements ReplicaConnection {
    private static final long RETRY_GAP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PROBE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** An arbitrary number, which no caller is likely to have in flight during a probe. */
    private static final long PROBE_ID = 0xD1C3_7A55_0B5E_91F7L;

    private final DirectConnection primary;
    private final Secondary[] secondaries;
    private final ReplicaListener listener;

    public NodeConnections(
            final List<EventLoop> loops,
            final EventLoop home,
            final ReplicaListener listener,
            final BiFunction<EventLoop, ReplicaListener, DirectConnection> open) {
        this.listener = listener;
        this.primary = open.apply(home, listener);
        this.secondaries = loops.stream()
                .filter(loop -> loop != home)
                .map(loop -> new Secondary(loop, open))
                .toArray(Secondary[]::new);
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final Secondary own = own();
        if (own != null) {
            if (request.kind() != ReplicaRequest.RING_STATE && own.isReady()) {
                return own.connection.send(correlationId, request, deadlineNs);
            }
            own.hasUsedPrimary = true;
        }
        return primary.send(correlationId, request, deadlineNs);
    }

    @Override
    public void flush() {
        final Secondary own = own();
        if (own == null) {
            primary.flush();
            return;
        }
        own.connection.flush();
        if (own.hasUsedPrimary) {
            own.hasUsedPrimary = false;
            primary.flush();
        }
    }

    private @Nullable Secondary own() {
        for (final Secondary secondary : secondaries) {
            if (secondary.loop.ownership().isMine()) {
                return secondary;
            }
        }
        return null;
    }

    @Override
    public void cancel(final long correlationId) {}

    @Override
    public void connect() {
        primary.connect();
    }

    @Override
    public long capabilities() {
        return primary.capabilities();
    }

    @Override
    public boolean isReliable() {
        return true;
    }

    @Override
    public boolean wasHeardWithin(final long periodNs) {
        final Secondary own = own();
        return primary.wasHeardWithin(periodNs) || (own != null && own.connection.wasHeardWithin(periodNs));
    }

    @Override
    public void close() {
        for (final Secondary secondary : secondaries) {
            secondary.connection.close();
        }
        primary.close();
    }

    /** Only the owner of its loop uses its fields. */
    private final class Secondary implements ReplicaListener, FrameListener {
        private final EventLoop loop;
        private final DirectConnection connection;
        private long nextDialNs = System.nanoTime();
        private boolean isProbing;
        private boolean hasUsedPrimary;

        Secondary(final EventLoop loop, final BiFunction<EventLoop, ReplicaListener, DirectConnection> open) {
            this.loop = loop;
            this.connection = open.apply(loop, this);
        }

        /** If it is not, this takes the next step towards that. */
        boolean isReady() {
            final UUID wanted = primary.store();
            final UUID found = connection.store();
            if (wanted == null || wanted.equals(found)) {
                return wanted != null;
            }
            final long nowNs = System.nanoTime();
            if (found == null && connection.capabilities() != 0) {
                isProbing =
                        isProbing || connection.send(PROBE_ID, new RequestCopy(), nowNs + PROBE_TIMEOUT_NS) == ACCEPTED;
            } else if (nowNs - nextDialNs >= 0) {
                nextDialNs = nowNs + RETRY_GAP_NS;
                if (found == null) {
                    connection.connect();
                } else {
                    connection.disconnect();
                }
            }
            return false;
        }

        @Override
        public @Nullable Replies onFrame(final ReplyFrameReader frame) {
            return !isProbing && listener instanceof FrameListener whole ? whole.onFrame(frame) : null;
        }

        private boolean endsProbe(final long correlationId) {
            final boolean isProbe = isProbing && correlationId == PROBE_ID;
            isProbing &= !isProbe;
            return isProbe;
        }

        @Override
        public void onReply(final long correlationId, final ReplicaReply reply) {
            if (!endsProbe(correlationId)) {
                listener.onReply(correlationId, reply);
            }
        }

        @Override
        public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
            if (endsProbe(correlationId)) {
                connection.disconnect();
            } else {
                if (code == CODE_DEADLINE
                        && connection.store() != null
                        && !connection.wasHeardWithin(RETRY_GAP_NS)
                        && primary.wasHeardWithin(RETRY_GAP_NS)) {
                    // Only this socket is dead, and its keepalive would take long to say so.
                    connection.disconnect();
                }
                listener.onFailure(correlationId, fate, code, detail);
            }
        }

        @Override
        public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {}
    }
}
