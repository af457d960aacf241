package io.quorate.transport.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Reports the states of one connection to its listener: in order, one at a time, and nothing after {@link ReplicaListener#CLOSED}.
 *
 * <p><b>Threads.</b> Call {@link #add} under the connection's lock, which orders the states, and {@link #tell} on any thread without it.
 */
public final class StateTeller {
    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final ArrayDeque<Change> waiting = new ArrayDeque<>();
    private boolean closed;
    private @Nullable Thread telling;

    private record Change(int state, @Nullable String detail) {}

    /**
     * Creates a teller without states.
     *
     * @param node the node of the connection
     * @param listener receives the states
     */
    public StateTeller(final NodeDescriptor node, final ReplicaListener listener) {
        this.node = node;
        this.listener = listener;
    }

    /**
     * Queues a state. It replaces an unreported entry with the same state, so that the queue stays short.
     *
     * @param state as in {@link ReplicaListener#onState}
     * @param detail as in {@link ReplicaListener#onState}
     */
    public void add(final int state, final @Nullable String detail) {
        synchronized (waiting) {
            if (closed) {
                return;
            }
            closed = state == ReplicaListener.CLOSED;
            final Change last = waiting.peekLast();
            if (last != null && last.state() == state) {
                waiting.pollLast();
            }
            waiting.addLast(new Change(state, detail));
        }
    }

    /** Reports all queued states, unless another thread already does. Inside its own callback, a thread reports the rest at once. */
    public void tell() {
        final Thread self = Thread.currentThread();
        final boolean nested;
        synchronized (waiting) {
            nested = telling == self;
            if (telling != null && !nested) {
                return;
            }
            telling = self;
        }
        Change change = next(nested);
        while (change != null) {
            listener.onState(node, change.state(), change.detail());
            change = next(nested);
        }
    }

    /** The next change, or null if there is none. Null also ends this thread's role as the reporter, atomically. */
    private @Nullable Change next(final boolean nested) {
        synchronized (waiting) {
            final Change change = waiting.pollFirst();
            if (change == null && !nested) {
                telling = null;
            }
            return change;
        }
    }
}
