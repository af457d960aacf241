package io.quorate.transport.direct.internal.loop;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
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
 * Until then it sends through the primary one. It dials when it first sends, if the node has room.
 *
 * <p>If the loop of the primary connection is stuck, that of a free loop takes the role over, and sends wait for it. The
 * listener hears nothing of that if the same store answers. Otherwise it hears of a new connection, and checks its peer.
 *
 * <p><b>Threads.</b> Thread-safe. The lock guards changes of role and state; no callback runs under it.
 */
public final class NodeConnections implements ReplicaConnection {
    private static final String MOVED = "the connection was replaced because its event loop is blocked";

    /**
     * A listener that hears of a connection gets this long to check its peer. If the role moved before, it would hear of
     * another one, and a listener that is slow each time would never be done.
     */
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(5);

    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final LoopConnection[] byLoop;
    private volatile LoopConnection primary;

    /** Whether the primary connection has yet to show that it leads to {@link #knownStore}. */
    private volatile boolean isTakingOver;

    private volatile boolean isToldConnected;
    private volatile boolean isClosing;

    /** The loops may call before the constructor has ended; nothing is to be done for them until the first dial. */
    private volatile boolean wasDialled;

    private @Nullable UUID knownStore;

    /** Whether the listener waits for the end of a dial. */
    private boolean isDialling;

    private boolean isToldClosed;
    private long toldNs;
    private volatile boolean isTelling;

    public NodeConnections(
            final NodeDescriptor node,
            final List<EventLoop> loops,
            final EventLoop home,
            final ReplicaListener listener,
            final BiFunction<EventLoop, ReplicaListener, DirectConnection> open) {
        this.node = node;
        this.listener = new SafeListener(listener);
        this.byLoop = loops.stream()
                .map(loop -> new LoopConnection(this, loop, listener, open))
                .toArray(LoopConnection[]::new);
        this.primary = byLoop[loops.indexOf(home)];
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final LoopConnection first = freePrimary();
        if (isTakingOver || first != primary) {
            return isClosing || first.loop.isStopping() ? CLOSED : isToldConnected ? BACK_PRESSURED : NOT_CONNECTED;
        }
        final LoopConnection own = own();
        if (own != null && own != first) {
            if (request.kind() != ReplicaRequest.RING_STATE && own.isReadyBeside(first.connection.link())) {
                return own.connection.send(correlationId, request, deadlineNs);
            }
            own.unflushed = first;
        }
        return first.send(correlationId, request, deadlineNs);
    }

    @Override
    public void flush() {
        final LoopConnection own = own();
        if (own == null) {
            primary.connection.flush();
            return;
        }
        own.connection.flush();
        final LoopConnection other = own.unflushed;
        if (other != null) {
            own.unflushed = null;
            other.connection.flush();
        }
    }

    private @Nullable LoopConnection own() {
        for (final LoopConnection ofLoop : byLoop) {
            if (ofLoop.loop.ownership().isMine()) {
                return ofLoop;
            }
        }
        return null;
    }

    @Override
    public void cancel(final long correlationId) {}

    @Override
    public void connect() {
        synchronized (this) {
            wasDialled = true;
            isDialling = true;
        }
        freePrimary().connection.connect();
    }

    @Override
    public long capabilities() {
        return isToldConnected ? Capabilities.QUORATE_NODE : 0;
    }

    @Override
    public boolean isReliable() {
        return true;
    }

    @Override
    public boolean mayHaveDuplicated() {
        return false;
    }

    @Override
    public boolean carriesHeld(final byte kind) {
        return true;
    }

    @Override
    public boolean wasHeardWithin(final long periodNs) {
        final LoopConnection own = own();
        return primary.connection.wasHeardWithin(periodNs) || (own != null && own.connection.wasHeardWithin(periodNs));
    }

    @Override
    public void close() {
        final LoopConnection first = freePrimary();
        synchronized (this) {
            isClosing = true;
        }
        for (final LoopConnection ofLoop : byLoop) {
            if (ofLoop != first) {
                ofLoop.connection.close();
            }
        }
        first.connection.close();
    }

    // ---- the primary role

    LoopConnection primary() {
        return primary;
    }

    /** The primary connection, which is stuck only if all are. */
    private LoopConnection freePrimary() {
        final LoopConnection first = primary;
        return first.isStuck() ? moveFrom(first) : first;
    }

    private LoopConnection moveFrom(final LoopConnection stuck) {
        final LoopConnection next;
        synchronized (this) {
            next = successor();
            if (next == null || next == stuck || primary != stuck || isClosing || next.loop.isStopping()) {
                return primary;
            }
            if (isToldConnected
                    && System.nanoTime() - toldNs < CHECK_NS
                    && (isTelling || (!isTakingOver && stuck.connection.store() == null))) {
                return primary;
            }
            if (!isTakingOver) {
                knownStore = stuck.connection.store();
            }
            // Before the role moves: a sender reads the two in the opposite order.
            isTakingOver = !leadsToKnownStore(next);
            primary = next;
        }
        stuck.loop.offer(stuck::stepDown);
        next.loop.offer(() -> {
            next.connection.tellRole();
            avoidStuckLoops(next);
        });
        return next;
    }

    /** On a loop that has returned: its checked connection is better than one that is still being dialled. */
    void takeRoleBack(final LoopConnection ofLoop) {
        final LoopConnection other;
        synchronized (this) {
            if (!isTakingOver || isClosing || !leadsToKnownStore(ofLoop)) {
                return;
            }
            ofLoop.loop.ownership().markStuck(false);
            other = primary;
            primary = ofLoop;
            isTakingOver = false;
        }
        other.loop.offer(other::stepDown);
    }

    /** A free connection, if possible one that needs no dial. */
    private @Nullable LoopConnection successor() {
        LoopConnection best = null;
        for (final LoopConnection ofLoop : byLoop) {
            if (!ofLoop.isStuck() && (best == null || ofLoop.connection.store() != null)) {
                best = ofLoop;
            }
        }
        return best;
    }

    private boolean leadsToKnownStore(final LoopConnection ofLoop) {
        return isToldConnected && knownStore != null && knownStore.equals(ofLoop.connection.store());
    }

    /** On the loop of a connection. A listener that waits for a dial or a ring sends nothing, so sweeps have to look too. */
    void avoidStuckLoops(final LoopConnection caller) {
        if (!wasDialled || freePrimary() != caller) {
            return;
        }
        takeOver(caller);
        for (final LoopConnection ofLoop : byLoop) {
            if (ofLoop != caller && ofLoop.isStuck()) {
                ofLoop.relieve();
            }
        }
    }

    /** On the loop of a connection: if it is taking the primary role over, takes the next step. */
    void takeOver(final LoopConnection ofLoop) {
        if (isTakingOver) {
            nextStep(ofLoop).run();
        }
    }

    private synchronized Runnable nextStep(final LoopConnection ofLoop) {
        if (ofLoop != primary || !isTakingOver) {
            return () -> {};
        }
        if (leadsToKnownStore(ofLoop)) {
            isTakingOver = false;
            return () -> {};
        }
        if (ofLoop.connection.link() == null) {
            return isToldConnected || isDialling ? ofLoop.connection::connect : () -> {};
        }
        if (isToldConnected && knownStore != null && ofLoop.connection.store() == null) {
            return ofLoop::probe;
        }
        return () -> {
            if (isToldConnected) {
                tell(ofLoop, ReplicaListener.DISCONNECTED, MOVED);
            }
            tell(ofLoop, ReplicaListener.CONNECTED, null);
        };
    }

    /** On the loop of a connection. */
    void onState(final LoopConnection ofLoop, final int state, final @Nullable String detail) {
        synchronized (this) {
            // Under the lock, or a connection that is just getting the role could lose its link unnoticed.
            if (ofLoop != primary) {
                return;
            }
        }
        if (state == ReplicaListener.DISCONNECTED && isTakingOver) {
            hangUpStuckLinks();
        }
        if (state == ReplicaListener.CONNECTED && isTakingOver) {
            takeOver(ofLoop);
        } else {
            tell(ofLoop, state, detail);
        }
    }

    /** A full node may have no place for the primary connection but that of one which nobody reads. */
    private void hangUpStuckLinks() {
        for (final LoopConnection ofLoop : byLoop) {
            final Link link = ofLoop.connection.link();
            if (link != null && ofLoop.isStuck()) {
                link.hangUp();
            }
        }
    }

    private void tell(final LoopConnection ofLoop, final int state, final @Nullable String detail) {
        synchronized (this) {
            if (ofLoop != primary || isToldClosed) {
                return;
            }
            isToldConnected = state == ReplicaListener.CONNECTED;
            isToldClosed = state == ReplicaListener.CLOSED;
            isTakingOver = isTakingOver && !isToldConnected;
            isDialling = false;
            toldNs = System.nanoTime();
            isTelling = true;
        }
        listener.onState(node, state, detail);
        isTelling = false;
        if (ofLoop != primary) {
            tellAgain();
        }
    }

    /** The role has moved during a callback, so the listener may have taken an older state last. */
    private void tellAgain() {
        final LoopConnection first;
        synchronized (this) {
            first = primary;
            knownStore = null;
            isDialling = true;
            isTakingOver = true;
        }
        first.loop.offer(() -> takeOver(first));
    }
}
