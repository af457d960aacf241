package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.LargeBuffers;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.PieceWindow;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/**
 * The waiting requests that are too large to share a frame. They leave one after the other, in pieces, and small ones
 * pass between those. A request counts as sent with its last piece: the node can do nothing with less.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None in steady state.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class LargeRequests {

    private final CallTable table;
    private final CallQueue queue;
    private final LargeBuffers buffers;
    private final PieceWindow window = new PieceWindow();
    /** How much of the first request has left. */
    private int sentBytes;
    /** Whether the node has a part of a request that has ended, and should free its memory. */
    private boolean mustDrop;

    LargeRequests(final CallTable table, final int loops) {
        this.buffers = new LargeBuffers(loops);
        this.table = table;
        this.queue = new CallQueue(table);
    }

    /** Copies a request into a frame of its own, and queues it. */
    void add(final long correlationId, final ReplicaRequest request, final long deadlineNs, final int entryBytes) {
        final long id = table.nextId();
        final int length = FrameFormat.REQUEST_FRAME_HEADER_BYTES + entryBytes;
        final ByteBuffer frame = buffers.take(length);
        RequestFrameWriter.header(frame, 0, 1);
        RequestFrameWriter.entry(request, id, frame, FrameFormat.REQUEST_FRAME_HEADER_BYTES);
        final int call = table.open(id, CallTable.QUEUED, correlationId, request, deadlineNs);
        table.attach(call, frame);
        table.length(call, length);
        queue.add(call, length);
    }

    boolean canWrite() {
        return !queue.isEmpty() && window.isOpen();
    }

    boolean mustDrop() {
        return mustDrop;
    }

    void writeDrop(final Outgoing out) {
        if (mustDrop) {
            out.begin(Packets.LARGE, Packets.LARGE_BYTES).putInt(0).putLong(0);
            mustDrop = false;
        }
    }

    /** Writes pieces, as far as the window allows. Returns how many requests it has completed, at most so many. */
    int writePieces(final Outgoing out, final int maxCount, final long nowNs) {
        int count = 0;
        while (count < maxCount && canWrite() && !out.isFull() && table.timeoutUs(queue.first(), nowNs) > 0) {
            final int call = queue.first();
            final ByteBuffer frame = table.largeFrame(call);
            if (sentBytes == 0) {
                RequestFrameWriter.timeout(frame, FrameFormat.REQUEST_FRAME_HEADER_BYTES, table.timeoutUs(call, nowNs));
                out.begin(Packets.LARGE, Packets.LARGE_BYTES)
                        .putInt(table.length(call))
                        .putLong(table.id(call));
            }
            final int bytes = window.take(table.length(call) - sentBytes, nowNs);
            out.begin(Packets.PIECE, bytes).put(frame.array(), sentBytes, bytes);
            sentBytes += bytes;
            if (sentBytes == table.length(call)) {
                sentBytes = 0;
                table.markSent(queue.removeFirst());
                release(call);
                count++;
            }
        }
        return count;
    }

    void onCredit(final PacketReader packet) {
        window.onCredit(packet.intAt(0), System.nanoTime());
    }

    /** Offers each call to {@code ends}, and keeps those that it declines, in their order. */
    void removeIf(final IntPredicate ends) {
        final int count = queue.count();
        for (int i = 0; i < count; i++) {
            final int call = queue.removeFirst();
            if (!ends.test(call)) {
                queue.add(call, table.length(call));
                continue;
            }
            if (i == 0 && sentBytes > 0) {
                sentBytes = 0;
                mustDrop = true;
            }
            release(call);
        }
    }

    private void release(final int call) {
        final ByteBuffer frame = table.largeFrame(call);
        table.attach(call, null);
        buffers.give(frame);
    }

    void trim() {
        buffers.trim();
    }

    CallQueue queue() {
        return queue;
    }
}
