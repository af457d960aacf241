package io.quorate.transport.grpc.internal.client;

import java.util.concurrent.atomic.LongAdder;

/** Counts the frames, requests, replies and bytes on the streams of a transport. Thread-safe. */
public final class Traffic {
    private final LongAdder framesSent = new LongAdder();
    private final LongAdder requestsSent = new LongAdder();
    private final LongAdder bytesSent = new LongAdder();
    private final LongAdder framesReceived = new LongAdder();
    private final LongAdder repliesReceived = new LongAdder();
    private final LongAdder bytesReceived = new LongAdder();

    void sent(final int requests, final int bytes) {
        framesSent.increment();
        requestsSent.add(requests);
        bytesSent.add(bytes);
    }

    void received(final int replies, final int bytes) {
        framesReceived.increment();
        repliesReceived.add(replies);
        bytesReceived.add(bytes);
    }

    public Counts counts() {
        return new Counts(
                framesSent.sum(),
                requestsSent.sum(),
                bytesSent.sum(),
                framesReceived.sum(),
                repliesReceived.sum(),
                bytesReceived.sum());
    }

    /**
     * A snapshot of the totals. Counts of one direction are consistent with each other only while there is no traffic.
     *
     * @param framesSent frames to nodes
     * @param requestsSent requests in them
     * @param bytesSent their size
     * @param framesReceived frames from nodes
     * @param repliesReceived replies in them
     * @param bytesReceived their size
     */
    public record Counts(
            long framesSent,
            long requestsSent,
            long bytesSent,
            long framesReceived,
            long repliesReceived,
            long bytesReceived) {
        public Counts since(final Counts earlier) {
            return new Counts(
                    framesSent - earlier.framesSent,
                    requestsSent - earlier.requestsSent,
                    bytesSent - earlier.bytesSent,
                    framesReceived - earlier.framesReceived,
                    repliesReceived - earlier.repliesReceived,
                    bytesReceived - earlier.bytesReceived);
        }
    }
}
