package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/**
 * The waiting requests that share frames. Their entries lie one behind the other, so that one copy makes a frame.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once its buffer has grown.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class SmallRequests {

    private static final int INITIAL_BYTES = 4 << 10;
    private static final int MAX_BYTES = 1 << 30;
    private static final int MAX_ENTRIES_BYTES = FrameFormat.MAX_FRAME_BYTES - FrameFormat.REQUEST_FRAME_HEADER_BYTES;

    private final CallTable table;
    private final CallQueue queue;
    private ByteBuffer entries = ByteBuffer.allocate(INITIAL_BYTES);
    private byte[] array = entries.array();
    private int head;
    private int tail;
    /** The highest tail at a write since the last trim. */
    private int peak;

    SmallRequests(final CallTable table) {
        this.table = table;
        this.queue = new CallQueue(table);
    }

    /** Copies a request; false if there can be no space for it. {@link #add} must follow, or the copy is void. */
    boolean encode(final int call, final ReplicaRequest request, final int length) {
        if (length > array.length - tail && !makeSpace(length)) {
            return false;
        }
        if (request instanceof RequestFrameWriter.Encoded encoded) {
            encoded.copyTo(table.id(call), array, tail);
        } else {
            RequestFrameWriter.entry(request, table.id(call), entries, tail);
        }
        return true;
    }

    void add(final int call, final int length) {
        queue.add(call, length);
        tail += length;
    }

    private boolean makeSpace(final int bytes) {
        final int kept = tail - head;
        if (kept + bytes > MAX_BYTES / 2) {
            return false;
        }
        // Half stays free, so that a long queue is not moved for each request.
        final int wanted = 2 * (kept + bytes);
        final ByteBuffer target = wanted <= entries.capacity() ? entries : ByteBuffer.allocate(wanted);
        System.arraycopy(entries.array(), head, target.array(), 0, kept);
        use(target);
        head = 0;
        tail = kept;
        return true;
    }

    /**
     * Puts up to so many requests into one frame, and returns their number. Stops at one whose deadline has passed: it
     * will end as not sent.
     */
    int writeFrame(final Outgoing out, final int maxCount, final long nowNs) {
        peak = Math.max(peak, tail);
        int count = 0;
        int end = head;
        final int most = Math.min(maxCount, queue.count());
        int call = queue.first();
        while (count < most) {
            final int length = table.length(call);
            final long timeoutUs = table.timeoutUs(call, nowNs);
            if (timeoutUs <= 0 || end - head + length > MAX_ENTRIES_BYTES) {
                break;
            }
            RequestFrameWriter.timeout(entries, end, timeoutUs);
            table.markSent(call);
            call = table.next(call);
            end += length;
            count++;
        }
        if (count > 0) {
            queue.removeUpTo(call, count, end - head);
            final ByteBuffer frame = out.begin(Packets.FRAME, FrameFormat.REQUEST_FRAME_HEADER_BYTES + end - head);
            RequestFrameWriter.header(frame, frame.position(), count);
            frame.position(frame.position() + FrameFormat.REQUEST_FRAME_HEADER_BYTES)
                    .put(entries.array(), head, end - head);
            head = queue.isEmpty() ? 0 : end;
            tail = queue.isEmpty() ? 0 : tail;
        }
        return count;
    }

    /** Removes the queued calls for which {@code ends} returns true. The others keep their order. */
    void removeIf(final IntPredicate ends) {
        int from = head;
        int to = head;
        for (int left = queue.count(); left > 0; left--) {
            final int call = queue.removeFirst();
            final int length = table.length(call);
            if (!ends.test(call)) {
                if (to != from) {
                    System.arraycopy(entries.array(), from, entries.array(), to, length);
                }
                queue.add(call, length);
                to += length;
            }
            from += length;
        }
        tail = to;
    }

    /** Gives up the memory that only a past backlog has needed. */
    void trim() {
        if (queue.isEmpty() && entries.capacity() > FrameFormat.MAX_FRAME_BYTES && peak < entries.capacity() / 16) {
            use(ByteBuffer.allocate(Math.max(INITIAL_BYTES, 2 * peak)));
            head = 0;
            tail = 0;
        }
        peak = 0;
    }

    private void use(final ByteBuffer buffer) {
        entries = buffer;
        array = buffer.array();
    }

    CallQueue queue() {
        return queue;
    }
}
