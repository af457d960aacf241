package io.quorate.transport.inprocess;

import io.quorate.node.NodeReply;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.internal.StateTeller;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one node of an {@link EmbeddedCluster}.
 *
 * <p><b>Threads.</b> Thread-safe. A send takes no lock while the node has no faults and answers at once. The lock is held briefly, and never
 * while the node or the listener is called.
 */
final class InProcessConnection implements ReplicaConnection {
    private final InProcessTransport transport;
    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final StateTeller states;
    private final int maxInFlight;
    private final TrackedCalls tracked = new TrackedCalls();
    private final Object lock = tracked.lock();

    /** The connected node, or null. Written under the lock. */
    private volatile @Nullable RunningNode peer;

    private volatile boolean closed;
    private boolean dialling;
    private long dialCount;

    private final TimedTask dialTimeout = new TimedTask() {
        @Override
        void run() {
            giveUpDial();
        }
    };

    InProcessConnection(final InProcessTransport transport, final NodeDescriptor node, final ReplicaListener listener) {
        this.transport = transport;
        this.node = node;
        this.listener = new SafeListener(listener);
        this.states = new StateTeller(node, this.listener);
        this.maxInFlight = transport.cluster().maxInFlight();
    }

    ReplicaListener listener() {
        return listener;
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final RunningNode current = peer;
        if (current == null) {
            return closed ? CLOSED : NOT_CONNECTED;
        }
        final CallStack stack = transport.stack();
        if (!transport.guard().tryEnter(stack)) {
            return CLOSED;
        }
        try {
            if (tracked.count() >= maxInFlight) {
                return BACK_PRESSURED;
            }
            return current.port.isPlain() && !stack.isFull() && !ReplicaRequest.mayBeHeld(request.kind())
                    ? sendDirect(stack, current, correlationId, request, deadlineNs)
                    : sendQueued(current, correlationId, request, deadlineNs);
        } finally {
            transport.guard().exit(stack);
        }
    }

    /** Does nothing: sends are not batched. */
    @Override
    public void flush() {}

    @Override
    public void cancel(final long correlationId) {
        final Call found = tracked.find(correlationId);
        if (found != null) {
            end(found, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_CANCELLED, "cancelled by the caller");
        }
    }

    @Override
    public void connect() {
        final long dial;
        synchronized (lock) {
            if (closed || dialling || peer != null) {
                return;
            }
            dialling = true;
            dial = ++dialCount;
        }
        dialAgain();
        synchronized (lock) {
            // Most dials are answered by now, and the listener may already have dialled again.
            if (dialling && dial == dialCount) {
                transport
                        .scheduler()
                        .schedule(
                                dialTimeout,
                                transport.scheduler().nowNs()
                                        + transport.dialTimeout().ns());
            }
        }
    }

    @Override
    public long capabilities() {
        return peer == null ? 0 : Capabilities.QUORATE_NODE;
    }

    @Override
    public boolean mayHaveDuplicated() {
        final NodePort port = transport.cluster().port(node.address());
        return port == null || port.hasDuplicated();
    }

    @Override
    public boolean carriesHeld(final byte kind) {
        // Turns run update functions on the scheduler's one thread. Without planned faults, no call may depend on that.
        final NodePort port = transport.cluster().port(node.address());
        return kind != ReplicaRequest.QUEUED_PREPARE
                || (port != null && !port.faults().isNone());
    }

    @Override
    public void close() {
        final CallStack stack = transport.stack();
        // Otherwise the transport is closing, and closes this connection too.
        if (transport.guard().tryEnter(stack)) {
            try {
                closeQuietly();
                states.tell();
                transport.unregister(this);
            } finally {
                transport.guard().exit(stack);
            }
        }
    }

    /** Dials, for the first time or again after the node has changed. */
    void dialAgain() {
        final NodePort port = transport.cluster().port(node.address());
        final String cause =
                port == null ? "no node of the embedded cluster has the address " + node.address() : port.dial(this);
        if (cause != null) {
            failDial(cause);
        }
        tellStates();
    }

    /** Connects to the node that accepted the dial. Called under the port's lock; does not call the listener yet. */
    boolean attach(final RunningNode running) {
        synchronized (lock) {
            if (closed || !dialling) {
                return false;
            }
            endDial();
            peer = running;
            states.add(ReplicaListener.CONNECTED, null);
            return true;
        }
    }

    /** Breaks the connection because the node has crashed. */
    void breakFrom(final RunningNode crashed, final String cause) {
        final CallStack stack = transport.stack();
        if (!transport.guard().tryEnter(stack)) {
            return;
        }
        try {
            final Call broken;
            synchronized (lock) {
                if (peer != crashed) {
                    return;
                }
                peer = null;
                broken = tracked.removeAll();
                states.add(ReplicaListener.DISCONNECTED, cause);
            }
            endAll(stack, broken, ReplicaListener.CODE_DISCONNECTED, cause);
            states.tell();
        } finally {
            transport.guard().exit(stack);
        }
    }

    /** Closes, ends all calls, and queues the state for {@link #tellLastStates}. The caller must be inside the guard. */
    void closeQuietly() {
        final Call pending;
        synchronized (lock) {
            if (closed) {
                return;
            }
            closed = true;
            peer = null;
            endDial();
            pending = tracked.removeAll();
            states.add(ReplicaListener.CLOSED, null);
        }
        final NodePort port = transport.cluster().port(node.address());
        if (port != null) {
            port.unregister(this);
        }
        endAll(transport.stack(), pending, ReplicaListener.CODE_CLOSED, "the connection was closed");
    }

    /** Tells the listener the last states. For the thread that closes the transport, once no other thread can enter it. */
    void tellLastStates() {
        states.tell();
    }

    /** Ends a tracked call with the node's answer, unless it has ended. */
    void end(final Call call, final NodeReply reply) {
        end(call, reply, 0, ReplicaListener.CODE_UNKNOWN, null);
    }

    /** Ends a tracked call without an answer, unless it has ended. */
    void end(final Call call, final int fate, final int code, final @Nullable String detail) {
        end(call, null, fate, code, detail);
    }

    private void end(
            final Call call,
            final @Nullable NodeReply reply,
            final int fate,
            final int code,
            final @Nullable String detail) {
        final CallStack stack = transport.stack();
        // Otherwise the transport is closing, and ends this call.
        if (!transport.guard().tryEnter(stack)) {
            return;
        }
        stack.foreignCallbacks++;
        try {
            if (!call.tryEnd()) {
                return;
            }
            transport.scheduler().cancel(call);
            tracked.remove(call);
            if (reply != null) {
                listener.onReply(call.correlationId(), reply);
            } else {
                listener.onFailure(call.correlationId(), fate, code, detail);
            }
        } finally {
            stack.foreignCallbacks--;
            transport.guard().exit(stack);
        }
    }

    private int sendDirect(
            final CallStack stack,
            final RunningNode current,
            final long correlationId,
            final ReplicaRequest request,
            final long deadlineNs) {
        final Call call = stack.push();
        boolean ended = false;
        try {
            call.beginDirect(this, correlationId);
            if (deadlineNs - transport.scheduler().nowNs() <= 0) {
                call.onFailure(
                        call.reply,
                        ReplicaListener.NOT_SENT,
                        ReplicaListener.CODE_DEADLINE,
                        "the deadline was over before the send");
            } else {
                current.serving().handle(request, call.reply, call);
            }
            ended = call.leaveSend();
        } finally {
            stack.pop(ended);
        }
        if (ended) {
            call.reply.trim(InProcessTransport.LARGEST_KEPT_BYTES);
        } else {
            trackLate(call, current, deadlineNs);
        }
        return ACCEPTED;
    }

    private int sendQueued(
            final RunningNode current, final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final Delivery delivery = current.pool.take(request);
        if (delivery == null) {
            return BACK_PRESSURED;
        }
        final Call call = new Call().begin(this, correlationId);
        synchronized (lock) {
            if (peer != current || tracked.count() >= maxInFlight) {
                delivery.release();
                return peer == current ? BACK_PRESSURED : closed ? CLOSED : NOT_CONNECTED;
            }
            tracked.add(call);
        }
        transport.scheduler().schedule(call, deadlineNs);
        current.port.transmit(delivery, call);
        return ACCEPTED;
    }

    /** Tracks a call that the node will answer later. It can now also end by its deadline or with the connection. */
    private void trackLate(final Call call, final RunningNode current, final long deadlineNs) {
        final boolean connected;
        synchronized (lock) {
            if (call.hasEnded()) {
                return;
            }
            connected = peer == current;
            if (connected) {
                tracked.add(call);
            }
        }
        if (connected) {
            transport.scheduler().schedule(call, deadlineNs);
        } else if (call.tryEnd()) {
            listener.onFailure(
                    call.correlationId(),
                    ReplicaListener.MAYBE_APPLIED,
                    closed ? ReplicaListener.CODE_CLOSED : ReplicaListener.CODE_DISCONNECTED,
                    "the connection ended while the node had the request");
        }
    }

    private void tellStates() {
        final CallStack stack = transport.stack();
        if (transport.guard().tryEnter(stack)) {
            try {
                states.tell();
            } finally {
                transport.guard().exit(stack);
            }
        }
    }

    /** Fails the dial; false if it was already answered or ended. Does not call the listener yet. */
    boolean failDial(final String cause) {
        synchronized (lock) {
            if (closed || !dialling) {
                return false;
            }
            endDial();
            states.add(ReplicaListener.DISCONNECTED, cause);
            return true;
        }
    }

    /** Handles the dial timeout. Does nothing if the dial was answered just before. */
    void giveUpDial() {
        final String cause = "no answer from " + node.address() + " within the dial timeout";
        final NodePort port = transport.cluster().port(node.address());
        if (port == null) {
            failDial(cause);
        } else {
            port.giveUpDial(this, cause);
        }
        tellStates();
    }

    /** Call under the lock. */
    private void endDial() {
        dialling = false;
        transport.scheduler().cancel(dialTimeout);
    }

    /** The caller must be inside the guard. */
    private void endAll(final CallStack stack, final @Nullable Call head, final int code, final String cause) {
        stack.foreignCallbacks++;
        try {
            for (Call call = head; call != null; call = call.next) {
                if (call.tryEnd()) {
                    transport.scheduler().cancel(call);
                    listener.onFailure(call.correlationId(), ReplicaListener.MAYBE_APPLIED, code, cause);
                }
            }
        } finally {
            stack.foreignCallbacks--;
        }
    }
}
