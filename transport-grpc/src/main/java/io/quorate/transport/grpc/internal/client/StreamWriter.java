package io.quorate.transport.grpc.internal.client;

import io.grpc.ClientCall;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.FrameSizes;
import io.quorate.transport.grpc.internal.wire.FrameStream;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Packs waiting requests into frames and sends them.
 *
 * <p><b>Threads.</b> Confined to the event loop that drains the queue.
 */
final class StreamWriter {
    private static final Failure EXPIRED_UNSENT =
            Failure.notSent(ReplicaListener.CODE_DEADLINE, "the deadline passed before the request was sent");

    private final ClientCall<InputStream, InputStream> call;
    private final StreamCalls calls;
    private final OpenCalls openCalls;
    private final Traffic traffic;
    private final FrameStream outgoing = new FrameStream();
    private ByteBuffer frame = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);

    StreamWriter(
            final ClientCall<InputStream, InputStream> call,
            final StreamCalls calls,
            final OpenCalls openCalls,
            final Traffic traffic) {
        this.call = call;
        this.calls = calls;
        this.openCalls = openCalls;
        this.traffic = traffic;
    }

    /** Sends one frame with as many waiting requests as it can take; false if there are none. */
    boolean sendFrame(final long nowNs) {
        int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        int count = 0;
        StreamCall place = calls.peek();
        while (place != null) {
            final int length = place.entryBytes();
            final long state = place.state();
            if (StreamCall.stage(state) == StreamCall.ENDED_IN_QUEUE) {
                remove(place);
            } else if (at + length > FrameFormat.MAX_FRAME_BYTES
                    || (StreamCall.isOpen(state) && openCalls.isNodeFull())) {
                break;
            } else {
                if (at + length > frame.capacity()) {
                    frame = FrameSizes.grown(frame, at, at + length);
                }
                frame.put(at, place.bytes(), place.entryOffset(), length);
                if (entered(place, state, at, nowNs)) {
                    at += length;
                    count++;
                }
            }
            place = calls.peek();
        }
        if (count == 0) {
            return false;
        }
        RequestFrameWriter.header(frame, 0, count);
        traffic.sent(count, at);
        call.sendMessage(outgoing.of(frame, at));
        return true;
    }

    /**
     * Decides whether the entry, already copied into the frame, counts. The copy has to come first, because the bytes may be reused afterwards.
     */
    private boolean entered(final StreamCall place, final long state, final int at, final long nowNs) {
        if (StreamCall.stage(state) == StreamCall.CANCEL_IN_QUEUE) {
            remove(place);
            return true;
        }
        final long leftNs = place.finalDeadlineNs() - nowNs;
        if (leftNs <= 0) {
            openCalls.end(place, state, EXPIRED_UNSENT);
            return false;
        }
        RequestFrameWriter.timeout(frame, at, TimeUnit.NANOSECONDS.toMicros(leftNs));
        if (!openCalls.enterNode(place, state)) {
            return false;
        }
        calls.dequeue();
        return true;
    }

    /** Drops the queue, because nothing more will be sent. */
    void discardQueue() {
        for (StreamCall place = calls.peek(); place != null; place = calls.peek()) {
            final long state = place.state();
            if (StreamCall.isOpen(state)) {
                openCalls.end(place, state, OpenCalls.RETIRED);
            } else {
                remove(place);
            }
        }
    }

    private void remove(final StreamCall place) {
        calls.dequeue();
        openCalls.give(place);
    }
}
