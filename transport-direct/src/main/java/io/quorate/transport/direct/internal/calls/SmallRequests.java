package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/**
 * The waiting requests that share frames. Their entries lie one behind the other, so that one copy makes a frame.
 * Each entry has its length and its call's id, so the entries are also the queue.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once its buffer has grown.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class SmallRequests {

    private static final int INITIAL_BYTES = 4 << 10;
    private static final int MAX_BYTES = 1 << 30;
    private static final int MAX_ENTRIES_BYTES = FrameFormat.MAX_FRAME_BYTES - FrameFormat.REQUEST_FRAME_HEADER_BYTES;

    private final CallTable table;
    private ByteBuffer entries = ByteBuffer.allocate(INITIAL_BYTES);
    private byte[] array = entries.array();
    private int head;
    private int bytes;
    private int count;
    /** The highest tail at a write since the last trim. */
    private int peak;

    SmallRequests(final CallTable table) {
        this.table = table;
    }

    /** Copies and queues a request; false if there can be no space for it. */
    boolean add(final long correlationId, final ReplicaRequest request, final long deadlineNs, final int length) {
        if (length > array.length - tail() && !makeSpace(length)) {
            return false;
        }
        final long id = table.nextId();
        if (request instanceof RequestFrameWriter.Encoded encoded) {
            encoded.copyTo(id, array, tail());
        } else {
            RequestFrameWriter.entry(request, id, entries, tail());
        }
        table.open(id, CallTable.QUEUED, correlationId, request, deadlineNs);
        count++;
        bytes += length;
        return true;
    }

    private boolean makeSpace(final int moreBytes) {
        if (bytes + moreBytes > MAX_BYTES / 2) {
            return false;
        }
        // Half stays free, so that a long queue is not moved for each request.
        final int wanted = 2 * (bytes + moreBytes);
        final ByteBuffer target = wanted <= entries.capacity() ? entries : ByteBuffer.allocate(wanted);
        System.arraycopy(entries.array(), head, target.array(), 0, bytes);
        use(target);
        head = 0;
        return true;
    }

    /**
     * Puts up to so many requests into one frame, and returns their number. Stops at one whose deadline has passed: it
     * will end as not sent.
     */
    int writeFrame(final Outgoing out, final int maxCount, final long nowNs) {
        peak = Math.max(peak, tail());
        int taken = 0;
        int end = head;
        final int most = Math.min(maxCount, count);
        while (taken < most) {
            final int call = callAt(end);
            final int length = RequestFrameWriter.lengthAt(array, end);
            final long timeoutUs = table.timeoutUs(call, nowNs);
            if (timeoutUs <= 0 || end - head + length > MAX_ENTRIES_BYTES) {
                break;
            }
            RequestFrameWriter.timeout(entries, end, timeoutUs);
            table.markSent(call);
            end += length;
            taken++;
        }
        if (taken > 0) {
            // They leave the queue first: if memory runs out below, they must not be both sent and queued.
            final int start = head;
            count -= taken;
            bytes -= end - start;
            head = isEmpty() ? 0 : end;
            final ByteBuffer frame = out.begin(Packets.FRAME, FrameFormat.REQUEST_FRAME_HEADER_BYTES + end - start);
            RequestFrameWriter.header(frame, frame.position(), taken);
            frame.position(frame.position() + FrameFormat.REQUEST_FRAME_HEADER_BYTES)
                    .put(array, start, end - start);
        }
        return taken;
    }

    /** Removes the queued calls for which {@code ends} returns true. The others keep their order. */
    void removeIf(final IntPredicate ends) {
        int from = head;
        int to = head;
        for (int left = count; left > 0; left--) {
            final int length = RequestFrameWriter.lengthAt(array, from);
            if (ends.test(callAt(from))) {
                count--;
            } else {
                if (to != from) {
                    System.arraycopy(array, from, array, to, length);
                }
                to += length;
            }
            from += length;
        }
        bytes = to - head;
    }

    /** Gives up the memory that only a past backlog has needed. */
    void trim() {
        if (isEmpty() && entries.capacity() > FrameFormat.MAX_FRAME_BYTES && peak < entries.capacity() / 16) {
            use(ByteBuffer.allocate(Math.max(INITIAL_BYTES, 2 * peak)));
            head = 0;
        }
        peak = 0;
    }

    private void use(final ByteBuffer buffer) {
        entries = buffer;
        array = buffer.array();
    }

    private int tail() {
        return head + bytes;
    }

    private int callAt(final int at) {
        return CallTable.callOf(RequestFrameWriter.callIdAt(array, at));
    }

    boolean isEmpty() {
        return count == 0;
    }

    int count() {
        return count;
    }

    int bytes() {
        return bytes;
    }
}
