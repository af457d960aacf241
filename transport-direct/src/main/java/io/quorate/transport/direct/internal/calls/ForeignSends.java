package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The sends of threads that do not own a connection's event loop, until the loop takes them. The engine's operations
 * come this way only while their own loop has no connection to the node.
 *
 * <p><b>Threads.</b> Thread-safe. No callback runs under the lock. <b>Allocation.</b> None in steady state.
 */
public final class ForeignSends {
    /** Sends as the owner; as {@link ReplicaConnection#send}. */
    public interface Sink {
        int send(long correlationId, ReplicaRequest request, long deadlineNs);
    }

    private static final Failure FULL = new Failure(
            ReplicaListener.NOT_SENT, ReplicaListener.CODE_OVERLOADED, "the connection or the heap is full");

    private static final Failure STUCK = new Failure(
            ReplicaListener.NOT_SENT, ReplicaListener.CODE_OVERLOADED, "the event loop of the connection is blocked");

    private static final long MAX_KEPT_BYTES = 8 << 20;

    private final Calls calls;
    private final Sink sink;
    private final ReplicaListener listener;
    private final List<RequestCopy> copies = new ArrayList<>();
    private final EndedCalls declined = new EndedCalls();
    private volatile int count;
    private long smallBytes;
    private long largeBytes;
    private boolean isAccepting = true;

    /** The highest count since the last trim. */
    private int peak;

    public ForeignSends(final Calls calls, final Sink sink, final ReplicaListener listener) {
        this.calls = calls;
        this.sink = sink;
        this.listener = listener;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** As {@link ReplicaConnection#send}. The caller must then make the loop {@link #drain}. */
    public synchronized int add(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final long length = RequestFrameWriter.entryLength(request);
        // The loop refuses what no frame can carry.
        final long bytes = length == Long.MAX_VALUE ? 0 : length;
        final int position = count;
        if (!isAccepting) {
            return ReplicaConnection.NOT_CONNECTED;
        }
        if (!calls.hasCapacity(bytes, position, smallBytes, largeBytes)) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        if (position == copies.size()) {
            copies.add(new RequestCopy());
        }
        final RequestCopy copy = copies.get(position);
        copy.copy(request);
        copy.correlationId = correlationId;
        copy.deadlineNs = deadlineNs;
        if (bytes <= FrameFormat.MAX_ENTRY_BYTES) {
            hold(smallBytes + bytes, largeBytes);
        } else {
            hold(smallBytes, largeBytes + FrameFormat.REQUEST_FRAME_HEADER_BYTES + bytes);
        }
        count = position + 1;
        return ReplicaConnection.ACCEPTED;
    }

    /** For the loop: passes all to the sink, and fails those that it declines. If this throws, it has done nothing. */
    public void drain() {
        synchronized (this) {
            declined.makeSpace(count);
            hold(0, 0);
            long keptBytes = 0;
            for (int i = 0; i < count; i++) {
                final RequestCopy copy = copies.get(i);
                if (!trySend(copy)) {
                    declined.add(copy.correlationId, FULL);
                }
                keptBytes += copy.bytes().capacity();
            }
            if (keptBytes > MAX_KEPT_BYTES) {
                copies.clear();
            }
            peak = Math.max(peak, count);
            count = 0;
        }
        declined.tell(listener);
    }

    /** For another loop, while this one is stuck: fails all that it has not taken, so that they can go another way. */
    public void takeBack() {
        if (isEmpty()) {
            return;
        }
        final EndedCalls taken = new EndedCalls();
        synchronized (this) {
            taken.makeSpace(count);
            hold(0, 0);
            for (int i = 0; i < count; i++) {
                taken.add(copies.get(i).correlationId, STUCK);
            }
            copies.clear();
            count = 0;
        }
        taken.tell(listener);
    }

    private void hold(final long small, final long large) {
        calls.queued()
                .addForeign(QueuedBytes.wholeChunks(small) - QueuedBytes.wholeChunks(smallBytes) + large - largeBytes);
        smallBytes = small;
        largeBytes = large;
    }

    private boolean trySend(final RequestCopy copy) {
        try {
            return sink.send(copy.correlationId, copy, copy.deadlineNs) == ReplicaConnection.ACCEPTED;
        } catch (final OutOfMemoryError e) {
            return false;
        }
    }

    /** For the loop: drains for the last time. */
    public void close() {
        synchronized (this) {
            isAccepting = false;
        }
        drain();
    }

    /** Gives up its memory if that was not needed since the last call. */
    public synchronized void trim() {
        if (peak == 0 && count == 0) {
            copies.clear();
        }
        peak = 0;
    }
}
