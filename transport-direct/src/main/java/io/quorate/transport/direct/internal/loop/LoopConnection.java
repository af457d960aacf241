package io.quorate.transport.direct.internal.loop;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.direct.internal.calls.RequestCopy;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One loop's connection among the {@link NodeConnections}. Finds out which store it leads to, and passes on the ends of
 * its requests.
 *
 * <p><b>Threads.</b> The owner of its loop, unless a method says otherwise.
 */
final class LoopConnection implements ReplicaListener, FrameListener, Role {
    private static final long RETRY_GAP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PROBE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** An arbitrary number, which no caller is likely to have in flight during a probe. */
    private static final long PROBE_ID = 0xD1C3_7A55_0B5E_91F7L;

    private static final String STUCK = "the event loop of the connection was blocked";

    final EventLoop loop;
    final DirectConnection connection;

    /** The other connection through which this loop has sent since its last flush. */
    @Nullable
    LoopConnection unflushed;

    private final NodeConnections all;
    private final ReplicaListener listener;
    private final OpenRingRequests ringRequests = new OpenRingRequests();
    private long nextDialNs = System.nanoTime();
    private boolean isProbing;

    /** Until then, silence and lost sockets are the fault of this loop, which was seen stuck. */
    private volatile long atFaultUntilNs = nextDialNs;

    LoopConnection(
            final NodeConnections all,
            final EventLoop loop,
            final ReplicaListener listener,
            final BiFunction<EventLoop, ReplicaListener, DirectConnection> open) {
        this.all = all;
        this.loop = loop;
        this.listener = listener;
        this.connection = open.apply(loop, this);
    }

    /** On any thread. */
    boolean isStuck() {
        return loop.ownership().isStuck();
    }

    /** Whether it leads to the store of the primary link. If not, this takes the next step towards that. */
    boolean isReadyBeside(final @Nullable Link primary) {
        final UUID wanted = primary == null ? null : primary.store();
        if (primary == null || wanted == null) {
            return false;
        }
        final UUID found = connection.store();
        if (wanted.equals(found)) {
            return true;
        }
        if (found != null) {
            if (takeRetry()) {
                connection.disconnect();
            }
        } else if (connection.link() != null) {
            probe();
        } else if (primary.hasRoom() && takeRetry()) {
            connection.connect();
        }
        return false;
    }

    private boolean takeRetry() {
        final long nowNs = System.nanoTime();
        if (nowNs - nextDialNs < 0) {
            return false;
        }
        nextDialNs = nowNs + RETRY_GAP_NS;
        return true;
    }

    /** Asks for any answer, since each names its store. */
    void probe() {
        if (!isProbing) {
            isProbing = connection.send(PROBE_ID, new RequestCopy(), System.nanoTime() + PROBE_TIMEOUT_NS)
                    == ReplicaConnection.ACCEPTED;
            connection.flush();
        }
    }

    /** On any thread. */
    int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        if (request.kind() != ReplicaRequest.RING_STATE) {
            return connection.send(correlationId, request, deadlineNs);
        }
        ringRequests.add(correlationId);
        final int result = connection.send(correlationId, request, deadlineNs);
        // If another loop has told its end meanwhile, it counts as accepted.
        return result == ReplicaConnection.ACCEPTED || ringRequests.end(correlationId)
                ? result
                : ReplicaConnection.ACCEPTED;
    }

    /** On another loop, while this one is stuck: ends the requests that others wait for, as far as it can. */
    void relieve() {
        atFaultUntilNs = System.nanoTime() + 2 * EventLoop.TICK_NS;
        final Link link = connection.link();
        if (link != null) {
            link.takeBack();
        }
        for (final long correlationId : ringRequests.takeAll()) {
            new SafeListener(listener).onFailure(correlationId, MAYBE_APPLIED, CODE_OVERLOADED, STUCK);
        }
    }

    /** After it has lost the primary role: keeps its connection only if the node has room for optional ones. */
    void stepDown() {
        all.takeRoleBack(this);
        final Link link = connection.link();
        connection.tellRole();
        if (isOptional() && link != null && !link.hasRoom()) {
            connection.disconnect();
        }
    }

    @Override
    public boolean isOptional() {
        return all.primary() != this;
    }

    @Override
    public void pingPrimary() {
        final LoopConnection primary = all.primary();
        final Link link = primary.connection.link();
        if (link != null) {
            primary.loop.offer(link::ping);
        }
    }

    @Override
    public @Nullable Link primaryLink() {
        return all.primary().connection.link();
    }

    @Override
    public void onSweep() {
        all.avoidStuckLoops(this);
    }

    @Override
    public @Nullable Replies onFrame(final ReplyFrameReader frame) {
        return !isProbing && listener instanceof FrameListener whole ? whole.onFrame(frame) : null;
    }

    private boolean endsProbe(final long correlationId) {
        if (correlationId != PROBE_ID || !isProbing) {
            return false;
        }
        isProbing = false;
        return true;
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        if (endsProbe(correlationId)) {
            all.takeOver(this);
        } else if (ringRequests.end(correlationId)) {
            listener.onReply(correlationId, reply);
        }
    }

    /** Also on the loop that calls {@link #relieve}. */
    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        if (endsProbe(correlationId)) {
            connection.disconnect();
        } else if (ringRequests.end(correlationId)) {
            final boolean isOwnFault =
                    (code == CODE_DEADLINE || code == CODE_DISCONNECTED) && System.nanoTime() - atFaultUntilNs < 0;
            listener.onFailure(correlationId, fate, isOwnFault ? CODE_OVERLOADED : code, isOwnFault ? STUCK : detail);
        }
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        if (state == DISCONNECTED) {
            // A node that has become full takes up to a second to say so on the primary connection.
            nextDialNs = System.nanoTime() + 2 * RETRY_GAP_NS;
        }
        all.onState(this, state, detail);
    }
}
